"""The applicant and officials read a benefit month by month."""

from reglament.demo.step_requests import confirm_waiting_requests
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import read_text
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.successors import COMMISSION, send_as_applicant
from tests.journeys.targeted_assistance import enter_poverty_line, grant_assistance

REASONS = "Кедейлік шегі түзетілді."


async def test_withheld_month_is_explained_to_applicant_and_official(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    """The line falls by 2,000 for three people, so February is overpaid by 6,000, and March is 11,180 − 6,000."""
    chain = await grant_assistance(installation, "withheld-month")
    await chain.pay()
    await enter_poverty_line(chain, "2026-01-01", "35060")
    recalculations = f"{COMMISSION}/determinations/{chain.application}/recalculations"
    await chain.send("head", recalculations, since="2026-02-01", reasons=REASONS, announce=True)
    await installation.wait_until_consistent(chain.application)
    await send_as_applicant(chain, "hearing/waiver")
    await installation.wait_until_consistent(chain.application)
    await chain.send("head", recalculations, since="2026-02-01", reasons=REASONS, total_confirmed=True)
    await installation.set_clock("2026-03-10 10:00")
    await installation.wait_until_consistent(chain.application)
    page = await visitors.open_plain("executor", f"/entitlements/{chain.application}")
    assert "to be withheld for debts: 5 180" in page.read(".now")
    page = await visitors.open_plain("executor", "/payments/withheld-month/draw-pay-list")
    await page.submit()
    assert "Passed on for confirmation" in page.read("p.done")
    await confirm_waiting_requests(await chain.driver.stage.get_client("head"), "withheld-month", None)
    await installation.wait_until_consistent(chain.application)

    visitors.numbers["family"] = chain.driver.applicant.number
    for reader, width in (("family", 360), ("executor", 1280)):
        page = await visitors.open_plain(reader, f"/cases/{chain.application}")
        await page.follow("a", "Month by month")
        february, march = map(read_text, page.select("tbody tr"))
        assert f"11 668 tenge. Reasons: {REASONS}" in february
        assert "Withheld on 10.03.2026" in march
        assert "5 180" in page.read("tfoot [data-label=Withheld]")
        assert "To be repaid: 820" in page.read(".panel")
        await layout.assert_fits_and_is_accessible(page, width)
