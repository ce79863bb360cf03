"""The size of the pages whose lists have as many rows as they can show."""

from reglament.demo.environment import DemoEnvironment, FictionalApplicant
from reglament.demo.step_requests import register_application
from services.portal.current_work import TASKS_PER_PAGE
from services.portal.offices.register import pages as register
from tests.browser.page_checks import LayoutChecker, assert_page_is_small
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.law_today import build_hardship, local_time, prepare_stage


async def register_without_scans(stage: DemoEnvironment, seed: str) -> str:
    edition, applicant = stage.published.edition, FictionalApplicant.generate_applicant(seed, stage.published)
    request = register_application(
        edition.code,
        local_time("2026-03-02 09:00"),
        [{"code": code, "sheets": 1, "compared": True} for code, _ in applicant.documents],
        applicant=applicant.to_payload(),
        project=applicant.project,
        unit=next(iter(edition.act.units)),
        **applicant.build_payment_fields(edition.procedure),
    )
    return str((await (await stage.get_client("clerk")).command(*request))["id"])


async def test_full_register_queue_and_selection_are_small(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    stage = await prepare_stage(installation, build_hardship("full"))
    for place in range(max(TASKS_PER_PAGE, register.ROWS_PER_PAGE)):
        application = await register_without_scans(stage, f"full list {place}")
    await installation.wait_until_consistent(application)
    official = await hire_official(installation, ["head", "executor", "chancellery"], [stage.provider_code])
    visitors.numbers["official"] = official.number
    for language in ("kk", "ru"):  # They take two bytes a letter.
        for address, rows in (("/work", TASKS_PER_PAGE), ("/cases", register.ROWS_PER_PAGE)):
            page = await visitors.open_plain("official", address, language)
            listed = [box.get("value") for box in page.select("[name=case]")]
            assert len(listed) == rows
            assert_page_is_small(page)
        assert (await layout.measure_on_laptop(page)).rows_on_first_screen >= 9
    await page.submit({"case": listed}, page.read("#selection button"))
    assert_page_is_small(page)
