"""What a recipient sees of a demand."""

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from tests.browser.page_checks import LayoutChecker
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation

GRANT = "example-grants-2026/innovation"


async def test_cabinet_says_how_to_repay_until_the_debt_is_paid(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    _, example_case = load_example_case(GRANT, "misused")
    *until_demand, repayment = example_case.acts
    stage = await installation.get_stage(GRANT, parse_local_time(until_demand[0].at, "Asia/Almaty"))
    await stage.prepare_for_case(example_case)
    case = ExampleCaseDriver(stage, example_case)
    for act in until_demand:
        await case.perform_action(act)
    await installation.wait_until_consistent(case.application)
    visitors.numbers["debtor"] = case.applicant.number

    page = await visitors.open_plain("debtor", f"/cases/{case.application}", "ru")
    assert f"Назначение платежа: «Возврат средств по делу № {case.state['number']}»" in page.read()
    await layout.assert_fits(page)

    await case.perform_action(repayment)
    await installation.wait_until_consistent(case.application)
    await page.goto(f"/cases/{case.application}")
    assert "Назначение платежа" not in page.read()
