"""A browser test that user input is escaped on every page that shows it."""

from tests.browser.sample_pages import prepare_sample_pages
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

MARKUP_INPUT = '<b id=hurt>Нан</b> <img src="x" onerror="document.title = 1"> "&amp;" {{ 7 * 7 }}'
PAGES_SHOWING_INPUT = {"work", "case", "command", "sitting", "sitting-vote", "application"}


async def test_markup_in_a_name_is_shown_as_it_was_written(town: Installation, visitors: Visitors) -> None:
    pages_with_input = set[str]()
    for name, sample_page in (await prepare_sample_pages(town, visitors.numbers, MARKUP_INPUT)).items():
        async with visitors.page(sample_page.visitor, DisplaySettings()) as page:
            await page.goto(sample_page.address)
            assert await page.locator("#hurt, [onerror]").count() == 0, name
            if MARKUP_INPUT in await page.locator("main").inner_text():
                pages_with_input.add(name)
    assert pages_with_input >= PAGES_SHOWING_INPUT
