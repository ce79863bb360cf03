"""A successor keeps its representative, and needs neither a fee nor an act in force."""

import json

import pytest

from reglament.client.client import Answered
from shared.case.money.fee import find_fee_status
from shared.case.questions import list_questions_to_agencies
from shared.contracts.canonical import canonical
from shared.procedure.editions import parse_edition
from tests.journeys.filing import POWER_OF_ATTORNEY_DOCUMENTS
from tests.journeys.installation import Installation
from tests.journeys.successors import INTAKE, Chain
from tests.support.law_today import build_grant, prepare_case

REGISTER = {"do": "register", "at": "2026-03-02 10:00"}
REFUSE = {"do": "check", "at": "2026-03-03 10:00", "outcome": "refused", "ground": "unreliable-data"}


async def test_representative_finds_the_successor_in_their_cabinet_and_acts_in_it(installation: Installation) -> None:
    chain = Chain(installation, await prepare_case(installation, build_grant(), [REGISTER]))
    await chain.play(REGISTER)
    details = {"name": "Марат Оспанов", "number": installation.new_iin(), "until": "2026-12-31"}
    path = f"{INTAKE}/applications/{chain.application}/representative"
    await chain.send("clerk", path, representative=details, documents=POWER_OF_ATTORNEY_DOCUMENTS)
    await chain.play(REFUSE)
    await chain.cancel_refusal("2026-05-13 11:00")
    representative = (await installation.load_case("intake", chain.application)).registered.representative
    assert representative
    cabinet = installation.make_applicant_client(str(representative.account))
    assert chain.application in [item["id"] for item in (await cabinet.get("/api/cabinet/v1/applications"))["items"]]
    await installation.send_ok(cabinet, f"{INTAKE}/applications/{chain.application}/withdrawal", {})


async def test_successor_is_registered_under_a_repealed_act_and_pays_no_fee(installation: Installation) -> None:
    edition = json.loads(build_grant("repealed").text)
    edition["act"]["in_force"]["until"] = "2026-04-01"
    procedure = edition["procedure"]
    procedure["fee"] = {"tenge": "1000", "ground": procedure["refusal_grounds"][0]["code"], "assumed": True}
    published = parse_edition(canonical(edition))
    chain = Chain(installation, await prepare_case(installation, published, [REGISTER]))
    await chain.play(REGISTER, REFUSE)
    assert find_fee_status(await installation.load_case("intake", chain.application))
    await chain.cancel_refusal("2026-05-13 11:00")
    await chain.play({"do": "check", "at": "2026-05-14 10:00", "outcome": "admitted"})
    successor = await installation.load_case("intake", chain.application)
    assert (find_fee_status(successor), list(list_questions_to_agencies(successor))) == (None, [])

    late = {"do": "register", "at": "2026-05-14 11:00"}
    with pytest.raises(Answered, match="not-in-force"):
        await Chain(installation, await prepare_case(installation, published, [late])).play(late)
