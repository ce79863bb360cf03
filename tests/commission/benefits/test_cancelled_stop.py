"""A satisfied complaint cancels the stop of a benefit of 4,325 tenge a month."""

from uuid import uuid4

import pytest

from services.intake.disputes.complaint.schemas import build_complaints_response
from tests.commission.hardship_cases import HardshipCase
from tests.commission.office import EXECUTOR, HEAD, PREFIX
from tests.commission.revocations import complain, decide
from tests.support.law_today import build_short_hardship


@pytest.fixture
async def case(shared_office):
    """March to May are paid, and the benefit is stopped from April. Two months, 8,650 tenge, are owed."""
    case = await HardshipCase.register(shared_office, build_short_hardship(uuid4().hex[:8]))
    await case.grant_and_notify(what="taught-at-home")
    case.move_clock("2026-05-04 10:00")
    await shared_office.post_ok(EXECUTOR, f"{case.entitlement}/payments")
    await shared_office.post_ok(EXECUTOR, f"{case.entitlement}/stop", ground="moved-away", since="2026-04-10")
    return case


async def awaits_resumption(case):
    [complaint] = build_complaints_response(await case.office.load_case(case.id), (), "en").items
    return complaint.awaits_resumption


async def test_cancelled_stop_refunds_what_was_repaid(case):
    office = case.office
    await office.post_ok(EXECUTOR, f"{case.entitlement}/returns", sum="1000", reference="PP-21")
    await decide(office, case.id, await complain(office, case.id, "stop"), at=office.clock.at)
    assert not await awaits_resumption(case)
    assert (await office.get_json(EXECUTOR, case.entitlement))["due"] == "1000.00"


async def test_second_official_confirms_the_resumption(case):
    office = case.office
    complaint = await complain(office, case.id, "stop")
    await case.office.hold_requests(case.provider)
    assert (await office.get_json(HEAD, f"/payments/{case.provider}"))["disputed"] == "8650.00"
    await decide(office, case.id, complaint, at=office.clock.at)
    assert await awaits_resumption(case)
    offers = await office.get_json(EXECUTOR, f"{case.entitlement}/commands")
    [offer] = [offer for offer in offers if offer["name"] == "confirm-request"]
    await office.post_ok(EXECUTOR, offer["href"].removeprefix(PREFIX))
    assert (await case.read_cabinet())["given"]["stopped"] is None
