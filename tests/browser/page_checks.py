"""Checks of a page's layout, accessibility and size."""

from typing import NamedTuple

from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Browser, Page

from services.portal.static_files import STYLE_SHEET
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH

LAPTOP_WIDTH = 1366
SCREEN_HEIGHT_BY_WIDTH = {**VIEWPORT_HEIGHT_BY_WIDTH, LAPTOP_WIDTH: 768}
MAX_TRANSFERRED_BYTES = 40_000
MAX_PAGE_BYTES = 50_000
MAX_AGENDA_ITEM_BYTES = 7_500
"""The results table of a sitting is one form, so it cannot be split into pages and grows with the agenda."""
AXE_OPTIONS = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "resultTypes": ["violations"],
    "iframes": False,  # They hold only PDF files and scans.
}
FIND_OVERFLOW_JS = """() => {
  document.querySelectorAll('details').forEach(d => { d.open = true });
  const wide = [...document.querySelectorAll('body *')].filter(e => e.checkVisibility() && (
    e.tagName !== 'INPUT' && e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).display !== 'inline' && e.clientWidth
    || e.getBoundingClientRect().right > innerWidth + 1));
  return wide.map(e => `${e.tagName} ${e.className}: ${e.textContent.trim().slice(0, 60)}`);
}"""
"""A script that lists the elements that are wider than their box or than the screen. An input may scroll its value."""
RUN_AXE_JS = """async options => {
  const before = scrollY;
  scrollTo({top: document.documentElement.scrollHeight, behavior: 'instant'});
  const {violations} = await axe.run(options);
  scrollTo({top: before, behavior: 'instant'});
  return violations.flatMap(({id, nodes}) => nodes.map(node => `${id}: ${node.target} ${node.html.slice(0, 120)}`));
}"""
"""A script that lists the violations of WCAG 2.2 AA that axe-core finds.

It audits from the page's end, because a sticky bar elsewhere covers whichever field lies at the bottom of the screen.
"""
ADOPT_STYLE_JS = "async text => { document.adoptedStyleSheets = [await new CSSStyleSheet().replace(text)] }"
SHOW_MARKUP_JS = """markup => {
  const page = new DOMParser().parseFromString(markup, 'text/html');
  page.querySelectorAll('link, script, noscript').forEach(e => e.remove());
  page.querySelectorAll('iframe').forEach(e => e.removeAttribute('src'));
  document.documentElement.lang = page.documentElement.lang;
  document.documentElement.replaceChildren(page.head, page.body);
}"""
CHECK_MARKUP_JS = f"""async ([markup, axeOptions]) => {{
  ({SHOW_MARKUP_JS})(markup);
  const faults = [...({FIND_OVERFLOW_JS})(), ...axeOptions ? await ({RUN_AXE_JS})(axeOptions) : []];
  document.body.replaceChildren();  // This saves painting the page.
  return faults;
}}"""
MEASURE_CASE_JS = f"""markup => {{
  ({SHOW_MARKUP_JS})(markup);
  const status = document.querySelector('#nothing-needed')
    ?? document.querySelector(':is([data-complaint], section.now) h2');
  const afterPayment = document.querySelectorAll('#paid, section.now:has(#paid) .button');
  const bottom = Math.max(...[status, ...afterPayment].map(e => e.getBoundingClientRect().bottom));
  return [bottom, document.documentElement.scrollHeight];
}}"""
MEASURE_DESK_JS = f"""markup => {{
  ({SHOW_MARKUP_JS})(markup);
  const main = document.querySelector('main'), texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  let letters = 0, small = 0;
  while (texts.nextNode()) {{
    const {{data, parentElement}} = texts.currentNode, count = data.replace(/\\s/g, '').length;
    if (!count || !parentElement.checkVisibility()) continue;
    letters += count;
    if (Math.round(parseFloat(getComputedStyle(parentElement).fontSize)) < 14) small += count;
  }}
  const getBottom = e => e.getBoundingClientRect().bottom, button = main.querySelector('.button:not(.plain)');
  const rows = [...main.querySelectorAll('tbody tr')].filter(row => getBottom(row) <= innerHeight);
  const measures = [small / letters, button && getBottom(button), rows.length];
  document.body.replaceChildren();
  return measures;
}}"""


class DeskMeasures(NamedTuple):
    """`small_text_share` is that of the letters under 14 px."""

    small_text_share: float
    main_button_bottom: float | None
    rows_on_first_screen: int


class LayoutChecker:
    """Lays out in Chromium a page that was read over plain HTTP, without its script and pictures.

    This is much cheaper than a visit, because each width has one tab that keeps the style sheet and axe-core loaded.
    """

    def __init__(self, browser: Browser, is_exhaustive: bool) -> None:
        self._browser, self._is_exhaustive = browser, is_exhaustive
        self._tabs: dict[int, Page] = {}

    async def assert_fits(self, page: PlainPage, width: int = 360) -> None:
        await self._check(page, width, is_audited=False)

    async def assert_fits_and_is_accessible(self, page: PlainPage, width: int = 360) -> None:
        await self._check(page, width, is_audited=True)

    async def assert_variation_fits(self, page: PlainPage, width: int = 360) -> None:
        """Check a page whose template another test audits. Only an exhaustive run repeats the audit."""
        await self._check(page, width, is_audited=self._is_exhaustive)

    async def assert_status_is_on_the_first_of_four_screens(self, page: PlainPage) -> None:
        """Check an applicant's case on a phone, before anything is expanded. A payment and the step after it count as status."""
        status, height = await (await self._get_tab(360)).evaluate(MEASURE_CASE_JS, page.response.text)
        screen = VIEWPORT_HEIGHT_BY_WIDTH[360]
        assert status <= screen, (page.response.url, status)
        assert height <= 4 * screen, (page.response.url, height)

    async def measure_on_laptop(self, page: PlainPage) -> DeskMeasures:
        return DeskMeasures(*await (await self._get_tab(LAPTOP_WIDTH)).evaluate(MEASURE_DESK_JS, page.response.text))

    async def _check(self, page: PlainPage, width: int, is_audited: bool) -> None:
        tab = await self._get_tab(width)
        faults = await tab.evaluate(CHECK_MARKUP_JS, [page.response.text, AXE_OPTIONS if is_audited else None])
        assert not faults, f"{page.response.url} in {page.root.get('lang')} at {width} px: {faults}"

    async def _get_tab(self, width: int) -> Page:
        if width not in self._tabs:
            tab = await self._browser.new_page(viewport={"width": width, "height": SCREEN_HEIGHT_BY_WIDTH[width]})
            await tab.set_content("<!doctype html>")
            await tab.evaluate(ADOPT_STYLE_JS, STYLE_SHEET.content.decode())
            await tab.evaluate(Axe().axe_script)
            self._tabs[width] = tab
        return self._tabs[width]


def assert_page_is_small(page: PlainPage) -> None:
    """Check the size of a page, both as it is sent and after it is decompressed."""
    response, agenda_items = page.response, len(page.select("#results tbody"))
    size, limit = len(response.content), max(MAX_PAGE_BYTES, agenda_items * MAX_AGENDA_ITEM_BYTES)
    assert response.num_bytes_downloaded <= MAX_TRANSFERRED_BYTES, (response.url, response.num_bytes_downloaded)
    assert size < limit, (response.url, size)
