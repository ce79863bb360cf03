"""What a successor inherits from the case whose decision was cancelled."""

import json
from datetime import date
from functools import cache

import pytest

from shared.case.money.fee import find_fee_status
from shared.case.questions import list_questions_to_agencies
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.canonical import canonical
from shared.contracts.commission import Giving
from shared.identity.roles import Role
from shared.procedure.editions import parse_edition
from tests.intake.intake_client import OTHER_IIN, applicant_body, package_body
from tests.intake.running_case import CITIZENS_PACKAGE, RunningCase
from tests.notification.cabinet_state import build_cabinet_row
from tests.support.law_today import build_grant, build_short_hardship, local_time


@cache
def build_repealed_grant():
    """Return a grant with a fee, whose act is in force until 1 April 2026."""
    edition = json.loads(build_grant("repealed").text)
    edition["act"]["in_force"]["until"] = "2026-04-01"
    procedure = edition["procedure"]
    procedure["fee"] = {"tenge": "1000", "ground": procedure["refusal_grounds"][0]["code"], "assumed": True}
    return parse_edition(canonical(edition))


@pytest.fixture
def procedures():
    editions = (build_grant(), build_repealed_grant(), build_short_hardship())
    return {published.edition.code: published for published in editions}


async def refuse(case):
    case.move_clock("2026-03-03 10:00")
    refusal = {"ground": "unreliable-data", "reasons": "Анықтама жалған."}
    await case.executor.command(f"{case.path}/hearing/announcements", refusal)
    await case.applicant.command(f"{case.path}/hearing/waiver", {})
    await case.executor.command(f"{case.path}/refusal", refusal)
    await case.receive_notice("2026-03-03 10:00", "check-refused")


async def test_representative_finds_the_successor_in_their_cabinet_and_acts_in_it(counter):
    case = await RunningCase.register(counter, build_grant())
    details = {"name": "Марат Оспанов", "number": OTHER_IIN, "until": "2026-12-31"}
    naming = {"representative": details, "documents": [{"code": "power-of-attorney", "sheets": 1}]}
    await case.clerk.command(f"{case.path}/representative", naming)
    await refuse(case)
    successor = await case.cancel_refusal("2026-05-13 11:00")
    representative = (await successor.load()).registered.representative
    assert representative
    row = await build_cabinet_row(counter.node, successor.id)
    assert row.is_visible_to_account(representative.account, local_time("2026-05-13 11:00"))
    await counter.make_client(Role.APPLICANT, None, representative.account).command(f"{successor.path}/withdrawal", {})


async def test_successor_is_registered_under_a_repealed_act_and_pays_no_fee(counter):
    case = await RunningCase.register(counter, build_repealed_grant())
    await refuse(case)
    assert find_fee_status(await case.load())
    successor = await case.cancel_refusal("2026-05-13 11:00")
    successor.move_clock("2026-05-14 10:00")
    await successor.executor.command(f"{successor.path}/admission", {})
    admitted = await successor.load()
    assert (find_fee_status(admitted), list(list_questions_to_agencies(admitted))) == (None, [])

    late = package_body(
        procedure=build_repealed_grant().edition.code,
        receipt="2026-05-14T10:00:00+05:00",
        applicant=applicant_body(number=OTHER_IIN),
    )
    assert "not-in-force" in (await counter.post("/applications", late, provider=case.provider)).json()["code"]


async def receive_grant(case, day, count, total):
    gives = Giving(what="living-alone", count=count, sum=total, total=total, first=date(2026, 3, 1))
    await case.receive_decision(f"{day} 10:00", gives=gives)
    await case.receive_notice(f"{day} 11:00", "determine-granted")


async def test_history_counts_only_what_the_successor_adds(counter):
    """60 MCI are 259,500 tenge, and 100 MCI are 173,000 more."""
    case = await RunningCase.register(counter, build_short_hardship(), **CITIZENS_PACKAGE)
    await receive_grant(case, "2026-03-11", "60", "259500.00")
    case.move_clock("2026-05-13 11:00")
    complaint = await case.applicant.command(f"{case.path}/complaints", {"about": "decision", "text": "Сома аз."})
    await case.head.command(f"{case.path}/complaints/{complaint['id']}/satisfaction", {"reasons": "Шығын көп."})
    successor = await RunningCase.open(counter, str(find_decision_cancelled_event(await case.load()).successor))
    await receive_grant(successor, "2026-05-20", "100", "432500.00")
    history = await case.head.get(f"{case.path}/history")
    assert [(item["sum"], item["anew_of"] is not None) for item in history["items"]] == [("173000.00", True)]
