"""The benefit of a cancelled decision is paid on if its successor is withdrawn."""

from tests.journeys.installation import Installation
from tests.journeys.successors import COMMISSION, get_state, send_as_applicant
from tests.journeys.targeted_assistance import enter_poverty_line, grant_assistance


async def test_benefit_is_recalculated_once_its_successor_is_withdrawn(installation: Installation) -> None:
    chain = await grant_assistance(installation, "withdrawn-successor")
    old = chain.application
    path = f"{COMMISSION}/determinations/{old}/recalculations"
    change = {"since": "2026-02-01", "reasons": "Кедейлік шегі түзетілді.", "total_confirmed": True}
    await chain.cancel_on_complaint("2026-02-13 09:00")
    await enter_poverty_line(chain, "2026-01-01", "37000")
    assert await chain.send_refused("head", path, **change) == "nothing-to-recalculate"
    await send_as_applicant(chain, "withdrawal")
    await installation.wait_until_consistent(chain.application)
    chain.driver.application = old
    await chain.send("head", path, **change, announce=True)
    assert (await get_state(chain))["hearing"]["state"] == "open"
    await send_as_applicant(chain, "hearing/waiver")
    await installation.wait_until_consistent(old)
    await chain.send("head", path, **change)
    assert await chain.get_reserved() == "28488.00"  # 28,848 − 2 × 3 × 60.
