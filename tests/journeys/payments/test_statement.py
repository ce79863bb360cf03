"""The yearly statement's totals survive an erasure."""

from tests.journeys.erasure import erase_applicant
from tests.journeys.installation import Installation, Json
from tests.journeys.social_assistance import PAYMENTS, grant_benefit
from tests.support.confirming import send_confirmed
from tests.support.waiting import eventually

COMMISSION = "/api/commission/v1"


async def test_totals_survive_an_erasure_and_a_rebuild_but_name_nobody(installation: Installation) -> None:
    case = await grant_benefit(installation, "sanatorium")
    head = await case.stage.get_client("head")
    await send_confirmed(case.stage, f"{COMMISSION}/entitlements/{case.application}/payments", {"reference": "PP-1"})
    await installation.wait_until_consistent(case.application)
    pool = installation.system.nodes["commission"].store.pool

    async def read_figures() -> Json:
        while (statement := await head.get(f"{PAYMENTS}/statement", year=2015))["is_behind"]:
            pass
        return {name: statement[name] for name in ("available", "total", "benefits", "months")}

    async def is_unlinked() -> bool:
        return not await pool.fetch("select from views.journal where subject = $1", case.application)

    before = await read_figures()
    assert not await is_unlinked()
    await erase_applicant(installation, case)
    await eventually(is_unlinked)
    assert await read_figures() == before

    await installation.send_ok(installation.operator, f"{COMMISSION}/views/journal/rebuild")
    assert (await read_figures(), await is_unlinked()) == (before, True)
    kept = await pool.fetch("select stream || data || meta as text from events where type = 'journal.totals-kept'")
    person = str((await installation.load_case("commission", case.application)).person)
    assert not [word for row in kept for word in (case.application, person, "sanatorium") if word in row["text"]]
