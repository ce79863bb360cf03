"""Checks that apply to every kind of page, in every language, on a phone and on a desktop."""

import re
from collections import defaultdict
from uuid import uuid4

import httpx
import pytest
from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Page, Request

from services.portal import main as portal
from shared.texts.languages import LANGUAGES
from tests.browser.sample_pages import MARKUP_INPUT, SAMPLE_PAGES, SamplePage
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors

AXE_OPTIONS = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "resultTypes": ["violations"],
}
FIND_OVERFLOW_JS = """() => {
  document.querySelectorAll('details').forEach(d => { d.open = true });
  const wide = [...document.querySelectorAll('body *')].filter(e => e.checkVisibility() && (
    e.tagName !== 'INPUT' && e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).display !== 'inline' && e.clientWidth
    || e.getBoundingClientRect().right > innerWidth + 1));
  return wide.map(e => `${e.tagName} ${e.className}: ${e.textContent.trim().slice(0, 60)}`);
}"""
"""A script that lists the elements that are wider than their box or than the screen. An input may scroll its value."""
LOAD_VISIBLE_DIAGRAMS_JS = """async () => {
  const images = [...document.querySelectorAll('.diagram img')].filter(image => image.checkVisibility());
  await Promise.all(images.map(image => { image.loading = 'eager'; return image.decode() }));
  return images.filter(image => image.naturalHeight !== +image.getAttribute('height')).map(image => image.alt);
}"""
"""A script that fails if a diagram does not load, and lists those whose height is not the one that the page reserved."""


PAGES_SHOWING_INPUT = {
    "work",
    "case",
    "command",
    "sitting",
    "sitting-vote",
    "application",
    "agencies",
    "agency",
    "hearing",
    "hearing-of-official",
    "complaint-of-official",
}
NON_PAGE_ROUTE_SUFFIXES = (
    *("/live", "/documents/{digest}", "/paper", "/papers/{paper:int}", "/file", "/password/code", "/login/resume"),
    *(".zip", ".xlsx", "/sheet.{kind}", ".{format}", ".css", ".js", ".webp", ".svg"),
    *("/help/", "/help/{language}", "/help/{language}/"),
)


def test_sample_pages_cover_every_portal_page() -> None:
    pages = [r for r in portal.create_portal_app(httpx.AsyncClient(), b"").routes if "GET" in r.methods]
    pages = [page for page in pages if not page.path.endswith(NON_PAGE_ROUTE_SUFFIXES)]
    placeholders = defaultdict(lambda: str(uuid4()), pay_list="1")
    visited = [place.address.partition("?")[0].format_map(placeholders) for place in SAMPLE_PAGES]
    seen = {next(page.path for page in pages if page.path_regex.fullmatch(address)) for address in visited}
    assert seen == {page.path for page in pages}


@pytest.fixture
def sample_page(all_pages: dict[str, SamplePage], kind: str) -> SamplePage:
    return all_pages[kind]


@pytest.mark.parametrize("kind", [place.name for place in SAMPLE_PAGES])
async def test_page_is_small_shows_markup_as_text_fits_the_screen_and_is_accessible(
    visitors: Visitors, sample_page: SamplePage, exhaustive: bool
) -> None:
    """`make test` checks each page in one language, and every fifth page's accessibility at one width.

    The checks share one visit, because opening a page takes longer than checking it.
    """
    audited_language = LANGUAGES[len(sample_page.name) % 3]
    audited_width = list(VIEWPORT_HEIGHT_BY_WIDTH)[len(sample_page.name) % len(VIEWPORT_HEIGHT_BY_WIDTH)]
    is_sampled = [page.name for page in SAMPLE_PAGES].index(sample_page.name) % 5 == 0
    for language in LANGUAGES if exhaustive else [audited_language]:
        async with visitors.page(sample_page.visitor, DisplaySettings(language, 360)) as page:
            await assert_page_is_small_and_loads_only_style_and_script(page, sample_page)
            await assert_typed_markup_is_text(page, sample_page)
            for width, height in VIEWPORT_HEIGHT_BY_WIDTH.items():
                await page.set_viewport_size({"width": width, "height": height})
                assert await page.evaluate(FIND_OVERFLOW_JS) == [], (language, width)
                if language == audited_language and (exhaustive or (is_sampled and width == audited_width)):
                    assert await find_accessibility_violations(page) == [], (language, width)


async def assert_page_is_small_and_loads_only_style_and_script(page: Page, sample_page: SamplePage) -> None:
    requests: list[Request] = []
    page.on("request", lambda request: requests.append(request))
    response = await page.goto(sample_page.address)
    assert response
    assert response.ok or sample_page.name in ("not-found", "no-such-case")
    assert page.url.endswith(sample_page.address)
    assert len(await response.body()) < 50_000
    is_picture = re.compile(r"/diagrams/(wide|narrow)\.svg|/help/\w+/[\w-]+\.webp").search
    resource_types = [request.resource_type for request in requests if not is_picture(request.url)]
    assert [kind for kind in resource_types if kind not in ("eventsource", "fetch")] == [
        "document",
        "stylesheet",
        "script",
    ]
    assert await page.evaluate(LOAD_VISIBLE_DIAGRAMS_JS) == []


async def assert_typed_markup_is_text(page: Page, sample_page: SamplePage) -> None:
    assert await page.locator("#hurt, [onerror]").count() == 0
    if sample_page.name in PAGES_SHOWING_INPUT:
        assert MARKUP_INPUT in await page.locator("main").inner_text()


async def find_accessibility_violations(page: Page) -> list[str]:
    """Return the violations of WCAG 2.2 AA that axe-core finds on the page."""
    violations = (await Axe().run(page, options=AXE_OPTIONS)).response["violations"]
    return [f"{v['id']}: {node['target']} {node['html'][:120]}" for v in violations for node in v["nodes"]]
