"""A body concludes again after a complaint about too small a benefit."""

from tests.commission.hardship_cases import HardshipCase
from tests.commission.office import EXECUTOR, FARIDA, HEAD
from tests.support.law_today import build_hardship, remove_examination


async def pay(case):
    """Pay all that is due, and return the sum that the applicant is told."""
    await case.office.post_ok(EXECUTOR, f"{case.entitlement}/payments")
    return (await case.read_cabinet())["given"]["payments"][-1]["sum"]


async def test_successor_of_too_small_a_grant_pays_the_difference(shared_office):
    """60 MCI were paid, 259,500. Of 100 MCI, 432,500, another 173,000 are due, and 567,500 of a million are left."""
    office = shared_office
    old = await HardshipCase.register(office, remove_examination(build_hardship("successor")))
    budget = f"/budgets/{old.provider}/2026"
    await old.form_body()
    await old.conclude(await old.begin_sitting(), votes="for", what="living-alone", count="60")
    await old.grant_and_notify()
    assert await pay(old) == "259500.00"

    case = await old.receive_successor("2026-05-13 11:00")
    sitting = await case.begin_sitting("2026-05-14 11:00")
    await office.discuss_item(sitting, case.id)
    proposal = f"/sittings/{sitting}/items/{case.id}/proposal"
    assert await office.post_refused(FARIDA, proposal, what="living-alone", count="50") == "less-than-before"
    offers = await office.get_json(FARIDA, f"/sittings/{sitting}/commands")
    assert [offer["blocked"] for offer in offers if offer["name"] == "propose-help"] == [None]
    await case.conclude(sitting, votes="for", what="living-alone", count="100")
    refusal = await office.post_refused(HEAD, f"{case.decision}/refusal", ground="unreliable-data", reasons="-")
    assert refusal == "refusal-after-own-complaint"

    assert (await office.get_json(HEAD, budget))["reserved"] == "259500.00"
    await case.grant_and_notify("2026-05-20 10:00")
    await office.wait_until_processed()
    assert (await office.get_json(HEAD, budget))["left"] == "567500.00"
    assert await pay(case) == "173000.00"
    assert await office.post_refused(EXECUTOR, f"{old.entitlement}/payments") == "nothing-due"
