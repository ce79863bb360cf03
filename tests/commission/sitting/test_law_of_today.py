"""A body that votes in 2026: what the applicant may read of its protocol, and what it grants after a complaint."""

import re
from collections.abc import AsyncIterator
from uuid import UUID, uuid4

import pytest

from services.notification.cabinet.succession import describe_predecessor_and_successor_cases
from shared.case.money.payment_orders import find_payment_order_of_case
from tests.commission.competitions import JURY, Competition, open_competition
from tests.commission.office import ASEL, FARIDA, HEAD, PREFIX, CommissionDriver
from tests.documents.pdf_text import extract_pdf_text


@pytest.fixture
async def call(shared_office: CommissionDriver) -> AsyncIterator[Competition]:
    """A call without points and without money of its own."""
    call = await open_competition(shared_office)
    procedure = call.edition["procedure"]
    del procedure["body"]["scores"], procedure["calls"]["announced"][0]["tenge"]
    await call.publish()
    yield call
    shared_office.grants.clear()


async def vote_and_draft(office: CommissionDriver, sitting: str, application: UUID, **row: str) -> str:
    """Record a unanimous vote, and return the digest of the protocol."""
    rows = [{"application": application, "votes": "for", **row}]
    await office.post_ok(FARIDA, f"/sittings/{sitting}/results", items=rows)
    return await office.draft_protocol(sitting)


async def sign_and_approve(office: CommissionDriver, sitting: str, digest: str) -> None:
    for member in JURY[1:]:
        await office.post_ok(member, f"/sittings/{sitting}/protocol/signatures", digest=digest)
    await office.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)


async def grant_and_sign_contract(call: Competition, sitting: str, application: UUID, **row: str) -> None:
    await sign_and_approve(call.office, sitting, await vote_and_draft(call.office, sitting, application, **row))
    await call.office.notify_applicant(application, "granted")
    await call.sign_contract(application)


@pytest.mark.typesets
async def test_own_part_of_the_protocol_opens_once_it_is_final_and_only_to_its_applicant(call: Competition) -> None:
    office, application = call.office, await call.apply("1000000.00")
    sitting = await call.begin_sitting(application)
    digest = await vote_and_draft(office, sitting, application)
    papers, path = f"/applications/{application}/papers", f"/applications/{application}/sittings/{sitting}"
    assert await office.get_json(application, papers) == []
    assert await office.get_refused(application, f"{path}/annex/paper") == "not-found"
    await sign_and_approve(office, sitting, digest)
    links = {paper["kind"]: paper["href"] for paper in await office.get_json(application, papers)}
    part = await office.get_ok(application, links["protocol-part"].removeprefix(PREFIX))
    assert "Жақтап – 3" in extract_pdf_text(part.content)
    for kind in ("protocol", "annex"):
        assert await office.get_refused(uuid4(), f"{path}/{kind}/paper") == "unknown-application"


async def test_successor_of_a_signed_contract_covers_only_the_difference(call: Competition) -> None:
    office, old, budget = call.office, await call.apply("1000000.00"), f"/budgets/{call.provider}/2026"
    (await office.put(HEAD, budget, amount="1000000")).raise_for_status()
    await grant_and_sign_contract(call, await call.begin_sitting(old), old, sum="900000")

    successor = await call.satisfy_complaint(old)
    sitting = await call.begin_sitting(successor)
    proposal = f"/sittings/{sitting}/items/{successor}/proposal"
    assert await office.post_refused(FARIDA, proposal, sum="899999") == "less-than-before"
    await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{successor}/note", note="-")
    assert "propose-sum" in {offer["name"] for offer in await office.get_json(FARIDA, f"/sittings/{sitting}/commands")}
    await grant_and_sign_contract(call, sitting, successor)

    case = await office.load_case(successor)
    succession, order = describe_predecessor_and_successor_cases(case), find_payment_order_of_case(case)
    assert succession
    assert (case.awarded, succession["contract_sum"], order and order.sum) == ("1000000.00", "100000.00", "100000.00")
    contract = await office.get_json(HEAD, f"/contracts/{successor}")
    assert "100000.00" in {re.sub(r"[^\d.]", "", said["value"]) for said in contract["says"]}
    assert (await office.get_json(HEAD, budget))["reserved"] == "1000000.00"
