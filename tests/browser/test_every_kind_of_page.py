"""Checks that apply to every kind of page: its markup over plain HTTP, and its layout in Chromium."""

import re
from collections import defaultdict
from collections.abc import AsyncIterator
from uuid import uuid4

import httpx
import pytest
from playwright.async_api import Page, Request

from services.portal import main as portal
from shared.texts.languages import LANGUAGES, Language
from tests.browser.page_checks import FIND_OVERFLOW_JS, assert_page_is_small, find_accessibility_violations
from tests.browser.sample_pages import MARKUP_INPUT, SAMPLE_PAGES, SamplePage, prepare_sample_pages
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors, resize_screen
from tests.journeys.installation import Installation
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

KINDS = [page.name for page in SAMPLE_PAGES]
PICTURE_PATTERN = re.compile(r"/diagrams/(wide|narrow)\.svg|/help/\w+/[\w-]+\.webp")
READ_BROWSER_STORAGE_JS = (
    "() => JSON.stringify([location, document.cookie, {...localStorage}, {...sessionStorage}, history.state, name])"
)
SESSION_COOKIES = ("session", "renewal")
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


@pytest.fixture(scope="module")
async def installation(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Installation]:
    async with run_installation("embedded", None, tmp_path_factory.mktemp("samples")) as installation:
        yield installation


@pytest.fixture(scope="module")
def visitors(module_visitors: Visitors) -> Visitors:
    """These tests only read, so they share their sessions and leave the clock alone."""
    return module_visitors


@pytest.fixture(scope="module")
async def all_pages(installation: Installation, visitors: Visitors) -> dict[str, SamplePage]:
    return await prepare_sample_pages(installation, visitors.numbers, MARKUP_INPUT)


@pytest.fixture(scope="module", params=KINDS)
def sample(all_pages: dict[str, SamplePage], request: pytest.FixtureRequest) -> SamplePage:
    """The scope makes pytest run all checks of one page before it goes on to the next, in the order of the list."""
    return all_pages[request.param]


def rotate_languages(sample: SamplePage) -> list[Language]:
    """Return all languages. Which of them comes first varies from page to page."""
    return [LANGUAGES[(len(sample.name) + shift) % len(LANGUAGES)] for shift in range(len(LANGUAGES))]


async def test_markup_is_small_and_safe(visitors: Visitors, sample: SamplePage, exhaustive: bool) -> None:
    """`make test` reads the page in one language, and checks its layout in another."""
    for language in LANGUAGES if exhaustive else rotate_languages(sample)[-1:]:
        page = await visitors.open_plain(sample.visitor, sample.address, language, sample.status)
        assert not page.response.history
        assert page.root.get("lang") == language or sample.name == "help-guide"
        assert_page_is_small(page)
        assert page.select("#hurt") + page.select("[onerror]") == []
        if sample.name in PAGES_SHOWING_INPUT:
            assert MARKUP_INPUT in page.read()
        if sample.visitor:
            assert [name for name in SESSION_COOKIES if page.http.cookies[name] in page.response.text] == []


async def test_page_works_in_a_browser(visitors: Visitors, sample: SamplePage, exhaustive: bool) -> None:
    """The checks share one visit, because opening a page takes longer than checking it.

    The length of words matters on a phone, so only that width is repeated in other languages. `make test` checks every
    fifth page for accessibility.
    """
    language, *other_languages = rotate_languages(sample)
    place, widths = KINDS.index(sample.name), list(VIEWPORT_HEIGHT_BY_WIDTH)
    is_audited = exhaustive or place % 5 == 0
    async with visitors.page(sample.visitor, DisplaySettings(language, 360)) as page:
        await assert_only_style_and_script_are_loaded(page, sample)
        await assert_scripts_cannot_read_the_session(page, sample)
        for width in widths:
            await resize_screen(page, width)
            assert await page.evaluate(FIND_OVERFLOW_JS) == [], (language, width)
            if exhaustive or (is_audited and width == widths[place % 2]):
                assert await find_accessibility_violations(page) == [], (language, width)
    for language in other_languages if exhaustive else ():
        async with visitors.page(sample.visitor, DisplaySettings(language, 360)) as page:
            await page.goto(sample.address)
            assert await page.evaluate(LOAD_VISIBLE_DIAGRAMS_JS) == [], language
            assert await page.evaluate(FIND_OVERFLOW_JS) == [], language


async def assert_only_style_and_script_are_loaded(page: Page, sample: SamplePage) -> None:
    loaded: list[str] = []

    def record_request(request: Request) -> None:
        if request.resource_type not in ("eventsource", "fetch") and not PICTURE_PATTERN.search(request.url):
            loaded.append(request.resource_type)

    page.on("request", record_request)
    response = await page.goto(sample.address)
    page.remove_listener("request", record_request)
    assert response.status == sample.status
    assert page.url.endswith(sample.address)
    assert loaded == ["document", "stylesheet", "script"]
    assert await page.evaluate(LOAD_VISIBLE_DIAGRAMS_JS) == []


async def assert_scripts_cannot_read_the_session(page: Page, sample: SamplePage) -> None:
    cookies = [cookie for cookie in await page.context.cookies() if cookie["name"] in SESSION_COOKIES]
    assert [cookie["httpOnly"] for cookie in cookies] == ([True, True] if sample.visitor else [])
    readable = await page.evaluate(READ_BROWSER_STORAGE_JS)
    assert [cookie["name"] for cookie in cookies if cookie["value"] in readable] == []
