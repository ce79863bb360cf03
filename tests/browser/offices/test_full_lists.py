"""The size of the pages whose lists have as many rows as they can show."""

from services.portal import home
from services.portal.offices.register import pages as register
from tests.browser.page_checks import assert_page_is_small
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.law_today import build_hardship, prepare_case


async def test_full_register_queue_and_selection_are_small(installation: Installation, visitors: Visitors) -> None:
    published, acts = build_hardship("full"), [{"do": "register", "at": "2026-03-02 10:00"}]
    for _ in range(max(home.ROWS_PER_PAGE, register.ROWS_PER_PAGE)):
        case = await prepare_case(installation, published, acts)
        await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    official = await hire_official(installation, ["head", "executor", "chancellery"], [case.stage.provider_code])
    visitors.numbers["official"] = official.number
    for language in ("kk", "ru"):  # They take two bytes a letter.
        for address, rows in (("/work", home.ROWS_PER_PAGE), ("/cases", register.ROWS_PER_PAGE)):
            page = await visitors.open_plain("official", address, language)
            listed = [box.get("value") for box in page.select("[name=case]")]
            assert len(listed) == rows
            assert_page_is_small(page)
    await page.submit({"case": listed}, page.read("#selection button"))
    assert_page_is_small(page)
