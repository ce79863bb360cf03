"""Checks that apply to every kind of page: its markup over plain HTTP, and its layout in Chromium."""

import re
from collections import defaultdict
from collections.abc import AsyncIterator
from urllib.parse import urljoin
from uuid import uuid4

import httpx
import pytest
from playwright.async_api import Page, Request

from services.portal import main as portal
from services.portal.demonstration.playback import CABINET_PATH
from services.portal.static_files import SCRIPT
from shared.texts.languages import LANGUAGES, Language
from tests.browser.page_checks import (
    FIND_OVERFLOW_JS,
    LayoutChecker,
    assert_page_is_small,
)
from tests.browser.plain_page import PlainPage
from tests.browser.sample_pages import MARKUP_INPUT, SAMPLE_PAGES, SamplePage, prepare_sample_pages
from tests.browser.visitors import SESSION_COOKIES, VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors, resize_screen
from tests.journeys.installation import Installation
from tests.support.variations import variations
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

KINDS = [page.name for page in SAMPLE_PAGES]
KINDS_WITH_PICTURES = ("service-diagrams", "help-guide", "case-diagram")
SHEET_KINDS = ("evaluation", "evaluation-open", "evaluation-body", "evaluation-reporter")
AUDITED_KINDS = {
    *("services", "help-guide", "paper", "register", "selection-mixed", "scoring", "command", "incomplete-packages"),
    *("payments", "sitting-to-print", "application", "complaint-in-list", "second-factor"),
    *("agency-renew", "disclosures", "evaluation-import", "comparison-body", "act-taken-over", "demonstration"),
    "balance",
}
"""The sample that CI checks for accessibility. `command` stands for all the forms that are built from a schema."""
PICTURE_PATTERN = re.compile(r"/diagrams/(wide|narrow)\.svg|/help/\w+/[\w-]+\.webp")
READ_BROWSER_STORAGE_JS = (
    "() => JSON.stringify([location, document.cookie, {...localStorage}, {...sessionStorage}, history.state, name])"
)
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
    "conclusion",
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
    *("/live", "/documents/{digest}", "/paper", "/papers/{paper}", "/file", "/password/code", "/login/resume"),
    *(".zip", ".xlsx", "/sheet.{kind}", ".{format}", ".css", ".js", ".webp", ".svg"),
    *("/help/", "/help/{language}", "/help/{language}/"),
)


PAGES_OF_A_PLAYING_STORY = ("/demonstration/play", "/demonstration/operators", CABINET_PATH)
"""`tests/browser/demo/test_stories.py` checks these, because a story moves the clock."""


def test_sample_pages_cover_every_portal_page() -> None:
    pages = [r for r in portal.create_portal_app(httpx.AsyncClient(), b"").routes if "GET" in r.methods]
    pages = [page for page in pages if not page.path.endswith(NON_PAGE_ROUTE_SUFFIXES)]
    placeholders = defaultdict(lambda: str(uuid4()), pay_list="1")
    visited = [place.address.partition("?")[0].format_map(placeholders) for place in SAMPLE_PAGES]
    seen = {next(page.path for page in pages if page.path_regex.fullmatch(address)) for address in visited}
    assert seen == {page.path for page in pages} - set(PAGES_OF_A_PLAYING_STORY)
    assert set(KINDS) >= AUDITED_KINDS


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


@pytest.fixture
def sample(all_pages: dict[str, SamplePage], request: pytest.FixtureRequest) -> SamplePage:
    return all_pages[request.param]


def rotate_languages(sample: SamplePage) -> list[Language]:
    """Return all languages. Which of them comes first varies from page to page."""
    return [LANGUAGES[(len(sample.name) + shift) % len(LANGUAGES)] for shift in range(len(LANGUAGES))]


@pytest.mark.parametrize("sample", KINDS, indirect=True)
async def test_page_is_small_safe_and_readable(
    visitors: Visitors, layout: LayoutChecker, sample: SamplePage, exhaustive: bool
) -> None:
    """CI reads the page in one language and on a phone, and only `AUDITED_KINDS` also on a wide screen.

    The length of words matters on a phone, so only that width is repeated in other languages.
    """
    language, *other_languages = rotate_languages(sample)
    place, widths = KINDS.index(sample.name), list(VIEWPORT_HEIGHT_BY_WIDTH)
    page = await open_and_check_markup(visitors, sample, language)
    is_audited = sample.name in AUDITED_KINDS
    for width in widths if exhaustive or is_audited else [360]:
        if exhaustive or (is_audited and width == widths[place % 2]):
            await layout.assert_fits_and_is_accessible(page, width)
        else:
            await layout.assert_fits(page, width)
    if page.select("main.own"):
        await layout.assert_status_is_on_the_first_of_four_screens(page)
    if page.select("body.desk"):
        measures = await layout.measure_on_laptop(page)
        assert measures.small_text_share < 0.5
        assert sample.name not in SHEET_KINDS or measures.main_button_bottom <= 400
    for language in other_languages if exhaustive else ():
        await layout.assert_fits(await open_and_check_markup(visitors, sample, language))


async def open_and_check_markup(visitors: Visitors, sample: SamplePage, language: Language) -> PlainPage:
    page = await visitors.open_plain(sample.visitor, sample.address, language, sample.status)
    assert not page.response.history
    assert page.root.get("lang") == language or sample.name == "help-guide"
    assert_page_is_small(page)
    assert page.select("#hurt") + page.select("[onerror]") == []
    assert [link.get("rel") for link in page.root.iter("link")] == ["icon", "stylesheet"]
    eager = [
        urljoin(sample.address, each.get("src"))
        for each in page.root.iterfind(".//*[@src]")
        if each.get("loading") != "lazy"
    ]
    assert [url for url in eager if not (url.startswith("data:") or PICTURE_PATTERN.search(url))] == [SCRIPT.url]
    if sample.name in PAGES_SHOWING_INPUT:
        assert MARKUP_INPUT in page.read()
    if sample.visitor:
        assert [name for name in SESSION_COOKIES if page.http.cookies[name] in page.response.text] == []
    return page


@pytest.mark.parametrize(
    ("added", "fault"), [("<button></button>", "button-name"), ("<p style='width: 400px'>Too wide</p>", "Too wide")]
)
async def test_layout_checker_finds_a_fault(visitors: Visitors, layout: LayoutChecker, added: str, fault: str) -> None:
    page = await visitors.open_plain("", "/papers")
    spoiled = page.response.text.replace("</main>", f"{added}</main>")
    page.response = httpx.Response(200, text=spoiled, request=page.response.request)
    with pytest.raises(AssertionError, match=fault):
        await layout.assert_fits_and_is_accessible(page)


@pytest.mark.parametrize("sample", variations(KINDS, always=KINDS_WITH_PICTURES), indirect=True)
async def test_page_works_with_its_script_and_pictures(
    visitors: Visitors, sample: SamplePage, exhaustive: bool
) -> None:
    has_pictures = sample.name in KINDS_WITH_PICTURES
    for language in LANGUAGES if exhaustive and has_pictures else rotate_languages(sample)[-1:]:
        async with visitors.page(sample.visitor, DisplaySettings(language, 360)) as page:
            await assert_only_style_and_script_are_loaded(page, sample)
            await assert_scripts_cannot_read_the_session(page, sample)
            for width in VIEWPORT_HEIGHT_BY_WIDTH if has_pictures else [360]:
                await resize_screen(page, width)
                assert await page.evaluate(FIND_OVERFLOW_JS) == [], (language, width)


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


@pytest.mark.usefixtures("all_pages")
@pytest.mark.parametrize("visitor", ["clerk", "member-1", "auditor"])
async def test_every_section_and_tab_of_a_menu_opens(visitors: Visitors, visitor: str) -> None:
    page = await visitors.open_plain(visitor, "/account")
    sections = [link.get("href") for link in page.select("header nav a")]
    assert len(sections) > 1
    for section in sections:
        await page.goto(section)
        assert page.find("header nav a[aria-current]").get("href") == section
        for tab in [link.get("href") for link in page.select(".head nav a") if not link.get("aria-current")]:
            await page.goto(tab)
            assert page.find(".head nav a[aria-current]").get("href") == tab
