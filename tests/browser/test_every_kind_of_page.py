"""What holds for each kind of page, in every language, on a phone and on a desk."""

import re
from uuid import uuid4

import httpx
import pytest
from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Page

from services.portal import main as portal
from shared.texts.languages import LANGUAGES
from tests.browser.scene import PLACES, Place
from tests.browser.visitors import HEIGHTS, Look, Visitors

WCAG = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "resultTypes": ["violations"],
}
OVERFLOWING = """() => {
  document.querySelectorAll('details').forEach(d => { d.open = true });
  const wide = [...document.querySelectorAll('body *')].filter(e => e.checkVisibility() && (
    e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).display !== 'inline' && e.clientWidth
    || e.getBoundingClientRect().right > innerWidth + 1));
  return wide.map(e => `${e.tagName} ${e.className}: ${e.textContent.trim().slice(0, 60)}`);
}"""
"""What is wider than its box or than the screen."""


NO_PAGES = (
    *("/live", "/documents/{digest}", "/paper", "/papers/{paper:int}", "/file", "/password/code"),
    *(".zip", ".xlsx", "/sheet.{kind}"),
)


def test_no_page_is_left_out() -> None:
    pages = [r for r in portal.app(httpx.AsyncClient(), b"").routes if "GET" in r.methods]
    pages = [page for page in pages if not page.path.endswith(NO_PAGES)]
    visited = [re.sub(r"{\w+}", str(uuid4()), place.address.partition("?")[0]) for place in PLACES]
    seen = {next(page.path for page in pages if page.path_regex.fullmatch(address)) for address in visited}
    assert seen == {page.path for page in pages}


@pytest.fixture
def place(every_place: dict[str, Place], kind: str) -> Place:
    return every_place[kind]


@pytest.mark.parametrize("kind", [place.name for place in PLACES], scope="class")
class TestAPage:
    async def test_fits_its_width_in_every_language_and_has_no_barrier(
        self, visitors: Visitors, place: Place, exhaustive: bool
    ) -> None:
        """`make test` checks each page in one language, and its accessibility at one width. The choice varies by page."""
        audited_language = LANGUAGES[len(place.name) % 3]
        audited_width = list(HEIGHTS)[len(place.name) % len(HEIGHTS)]
        for language in LANGUAGES if exhaustive else [audited_language]:
            async with visitors.page(place.who, Look(language, 360)) as page:
                await page.goto(place.address)
                for width, height in HEIGHTS.items():
                    await page.set_viewport_size({"width": width, "height": height})
                    assert await page.evaluate(OVERFLOWING) == [], (language, width)
                    if language == audited_language and (exhaustive or width == audited_width):
                        assert await barriers(page) == [], (language, width)

    async def test_is_one_small_request(self, visitors: Visitors, place: Place) -> None:
        asked: list[str] = []
        async with visitors.page(place.who, Look()) as page:
            page.on("request", lambda request: asked.append(request.resource_type))
            answer = await page.goto(place.address)
            assert answer
            assert answer.ok or place.name in ("not-found", "no-such-case")
            assert page.url.endswith(place.address)
            assert len(await answer.body()) < 50_000
            assert [kind for kind in asked if kind not in ("eventsource", "fetch")] == ["document"]


async def barriers(page: Page) -> list[str]:
    """What axe-core finds against WCAG 2.2 AA."""
    found = (await Axe().run(page, options=WCAG)).response["violations"]
    return [f"{v['id']}: {node['target']} {node['html'][:120]}" for v in found for node in v["nodes"]]
