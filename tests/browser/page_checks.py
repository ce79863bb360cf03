"""Checks of a page's layout, accessibility and size."""

from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Page

from tests.browser.plain_page import PlainPage

MAX_TRANSFERRED_BYTES = 40_000
MAX_PAGE_BYTES = 50_000
MAX_AGENDA_ITEM_BYTES = 7_500
"""The results table of a sitting is one form, so it cannot be split into pages and grows with the agenda."""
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


async def find_accessibility_violations(page: Page) -> list[str]:
    """Return the violations of WCAG 2.2 AA that axe-core finds on the page."""
    violations = (await Axe().run(page, options=AXE_OPTIONS)).response["violations"]
    return [f"{v['id']}: {node['target']} {node['html'][:120]}" for v in violations for node in v["nodes"]]


def assert_page_is_small(page: PlainPage) -> None:
    """Check the size of a page, both as it is sent and after it is decompressed."""
    response, agenda_items = page.response, len(page.select("form.results tbody"))
    size, limit = len(response.content), max(MAX_PAGE_BYTES, agenda_items * MAX_AGENDA_ITEM_BYTES)
    assert response.num_bytes_downloaded <= MAX_TRANSFERRED_BYTES, (response.url, response.num_bytes_downloaded)
    assert size < limit, (response.url, size)
