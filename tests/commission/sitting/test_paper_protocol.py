"""A body whose members have only a name, and whose secretary alone takes a sitting to its final protocol."""

import io
import json
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest
from pypdf import PdfReader

from reglament.demo.people import make_valid_iin_or_bin
from services.commission.body.access import load_deciding_body
from services.commission.body.domain import DecidingBodySeat
from services.commission.duties import is_account_barred_from_paying_case
from shared.case.loading import load_case
from shared.contracts.commission import ProtocolApproved
from shared.contracts.intake import OfficialNamed, Representative, RepresentativeNamed
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.commission.competitions import JURY, open_competition, split_total
from tests.commission.office import (
    ASEL,
    BOLAT,
    CLERK,
    FARIDA,
    HEAD,
    MEMBERS,
    OPERATOR,
    PROVIDER,
    STARTS_AT,
    CommissionDriver,
    load_test_edition,
)
from tests.commission.sitting.held_sitting import hold_sitting

pytestmark = pytest.mark.usefixtures("own_body")

CHAIR_IIN, MEMBER_IIN = "800101300006", "800101400002"
LATER_IIN = make_valid_iin_or_bin("80010140001")
OTHER_IIN = make_valid_iin_or_bin("80010140003")
SCAN = make_sample_scan_pdf("1")


@dataclass
class PaperBody:
    office: CommissionDriver
    chair: str = ""
    first: str = ""
    second: str = ""

    async def appoint(self, name: str, seat: str = "member", **fields: Any) -> dict[str, Any]:
        path = f"/bodies/{self.office.body}/appointments-by-name"
        response = await self.office.post(OPERATOR, path, name=name, seat=seat, since="2019-11-01", **fields)
        return dict(response.json())

    async def convene(self, application: UUID) -> str:
        sitting = await self.office.convene_sitting(application)
        self.office.clock.at = STARTS_AT + timedelta(minutes=5)
        return sitting

    async def decide(self, application: UUID, **row: Any) -> tuple[str, str]:
        """Record a vote in favour, and return the sitting's id and the protocol's digest."""
        sitting, rows = await self.convene(application), [{"application": application, "votes": "for", **row}]
        present = [self.chair, self.first, self.second]
        await self.office.post_ok(FARIDA, f"/sittings/{sitting}/results", present=present, items=rows)
        return sitting, await self.office.draft_protocol(sitting)


async def enter_scan(office: CommissionDriver, sitting: str, digest: str, **form: Any) -> str | None:
    """Return the error code, if there is one."""
    path = f"/sittings/{sitting}/protocol/paper-signatures"
    code: str | None = (await office.upload(FARIDA, path, SCAN, digest=digest, **form)).json().get("code")
    return code


async def name_representative(office: CommissionDriver, application: UUID, iin: str) -> None:
    number = Personal(person=application, text=iin)
    named = Representative(name=number, number=number, power_of_attorney="power")
    await office.deliver_event(
        "intake", str(application), RepresentativeNamed(happened_at=office.clock.at, representative=named)
    )


@pytest.fixture
async def body(office: CommissionDriver) -> PaperBody:
    office.body = await office.post_ok(OPERATOR, "/bodies", kind="competition-commission", provider=PROVIDER)
    path, body = f"/bodies/{office.body}/appointments", PaperBody(office)
    await office.post_ok(OPERATOR, path, account=FARIDA, seat="secretary", since="2019-11-01", name="Фарида Омарова")
    body.chair = (await body.appoint("Әсел Нұрланова", "chair", iin=CHAIR_IIN))["id"]
    body.first = (await body.appoint("Болат Серіков", iin=MEMBER_IIN))["id"]
    body.second = (await body.appoint("Дана Ахметова", iin=LATER_IIN))["id"]
    return body


@pytest.mark.typesets
async def test_secretary_alone_makes_the_protocol_final(body: PaperBody) -> None:
    office = body.office
    application = await office.create_admitted_application()
    sitting, digest = await body.decide(application, recused=[body.second])
    protocol = f"/sittings/{sitting}/protocol"
    assert await enter_scan(office, sitting, digest) == "no-paper-signature-named"
    assert await enter_scan(office, sitting, digest, members=[body.first], approved="true") == "signatures-missing"
    assert not any(signer["signed"] for signer in (await office.get_json(HEAD, protocol))["signers"])

    assert (
        await enter_scan(office, sitting, digest, members=[body.first], dissenting=[body.second], approved="true")
        is None
    )
    shown = await office.get_json(HEAD, protocol)
    assert [bool(signer["dissent"]) for signer in shown["signers"]] == [False, True]
    assert (shown["approval"]["name"], shown["approval"]["entered_by"]) == ("Әсел Нұрланова", "Фарида Омарова")
    case = await office.load_case(application)
    approved = case.get_latest_event(ProtocolApproved)
    assert approved
    assert str(approved.approver) == body.chair
    assert (await office.get_event_names(application))[-1] == "ContractDrawn"
    assert (await office.get_ok(HEAD, f"{protocol}/scans/{approved.scans[0]}")).content == SCAN
    assert (await office.get_refused(application, f"{protocol}/scans/{approved.scans[0]}")) == "wrong-role"
    pages = PdfReader(io.BytesIO((await office.get_ok(HEAD, f"{protocol}/paper")).content)).pages
    assert " ".join(pages[-1].extract_text().split()).count("Внёс(ла): Фарида Омарова") == 3


async def test_nobody_counts_twice_and_the_quorum_holds(body: PaperBody) -> None:
    assert (await body.appoint(" дана  ахметова", iin=LATER_IIN))["id"] == body.second
    assert (await body.appoint("Б. Серіков", "deputy", iin=MEMBER_IIN))["id"] == body.first
    assert (await body.appoint("Фарида Омарова", iin=OTHER_IIN))["code"] == "member-has-account"
    assert (await body.appoint("Ерлан Сағатов", "chair", iin=OTHER_IIN))["code"] == "seat-taken"
    application = await body.office.create_admitted_application()
    path, rows = f"/sittings/{await body.convene(application)}/results", [{"application": application, "votes": "for"}]
    assert "quorum" in await body.office.post_refused(FARIDA, path, present=[body.chair], items=rows)


async def test_member_by_name_is_not_seated_again_by_account(body: PaperBody) -> None:
    office, path = body.office, f"/bodies/{body.office.body}"
    seat: dict[str, Any] = {"account": BOLAT, "seat": "member", "name": "Дана Ахметова", "since": "2019-11-20"}
    assert await office.post_refused(OPERATOR, f"{path}/appointments", **seat) == "member-seated-by-name"
    await body.appoint("Ерлан Сағатов", iin=OTHER_IIN)
    await office.post_ok(OPERATOR, f"{path}/reliefs", account=body.second, seat="member", until="2019-11-20")
    await office.post_ok(OPERATOR, f"{path}/appointments", **seat)


async def test_repeated_appointment_adds_the_iin_that_an_earlier_release_left_out(body: PaperBody) -> None:
    work, member = await body.office.node.begin_unit_of_work(), uuid4()
    stored, key = await load_deciding_body(work, UUID(body.office.body)), derive_provider_encryption_key_id(PROVIDER)
    await work.load_person_keys([key])
    stored.appoint_without_account(
        member, DecidingBodySeat.MEMBER, date(2019, 11, 1), Personal(person=key, text="Ерлан Сағатов"), None
    )
    work.save_aggregate(stored)
    await work.commit()
    assert (await body.appoint("Ерлан Сағатов", iin=OTHER_IIN))["id"] == str(member)
    assert (await body.appoint("Е. Сағатов", "deputy", iin=OTHER_IIN))["id"] == str(member)


async def test_no_scan_is_lost_and_a_page_can_be_added_to_a_final_protocol(body: PaperBody) -> None:
    office = body.office
    sitting, digest = await body.decide(await office.create_admitted_application())
    path, repeated, forgotten = f"/sittings/{sitting}/protocol", make_sample_scan_pdf("2"), make_sample_scan_pdf("3")
    refused = await office.upload(FARIDA, f"{path}/scans", forgotten, digest=digest)
    assert refused.json()["code"] == "protocol-not-signed-on-paper"
    form: dict[str, Any] = {"digest": digest, "members": [body.first, body.second], "approved": "true"}
    for scan in (SCAN, repeated, SCAN):
        assert (await office.upload(FARIDA, f"{path}/paper-signatures", scan, **form)).is_success
    assert [c["name"] for c in await office.get_json(FARIDA, f"/sittings/{sitting}/commands")] == ["add-protocol-scan"]
    assert (await office.upload(FARIDA, f"{path}/scans", forgotten, digest=digest)).is_success

    scans = (await office.get_json(HEAD, f"/sittings/{sitting}"))["scans"]
    assert [scan["added_by"] for scan in scans] == [None, "Фарида Омарова", "Фарида Омарова"]
    assert scans[-1]["added_at"].endswith("+06:00")
    files = [(await office.get_ok(HEAD, f"{path}/scans/{scan['digest']}")).content for scan in scans]
    assert files == [SCAN, repeated, forgotten]


async def test_party_is_recognised_by_iin_and_the_approval_is_the_secretarys_task(body: PaperBody) -> None:
    office = body.office
    application = await office.create_admitted_application()
    await body.appoint("Ерлан Сағатов", iin=OTHER_IIN)
    await name_representative(office, application, MEMBER_IIN)
    sitting, digest = await body.decide(application)
    shown = await office.get_json(FARIDA, f"/sittings/{sitting}")
    assert list(shown["items"][0]["recused"]) == [body.first]
    assert await enter_scan(office, sitting, digest, members=[body.first]) == "not-signer"
    assert await enter_scan(office, sitting, digest, members=[body.second]) is None
    await office.post_ok(
        FARIDA, f"/sittings/{sitting}/protocol/refusals", member=shown["signers"][-1]["member"], reason="Ill."
    )
    await office.wait_until_processed()
    tasks = (await office.get_json(FARIDA, "/waiting"))["items"]
    assert [task["kind"] for task in tasks if task["sitting"] == sitting] == ["approve-protocol"]
    commands = {c["name"]: c for c in await office.get_json(FARIDA, f"/sittings/{sitting}/commands")}
    assert commands["record-paper-approval"]["step"]
    await name_representative(office, application, CHAIR_IIN)
    assert await enter_scan(office, sitting, digest, approved="true") == "approver-is-barred"


@pytest.mark.typesets
async def test_approval_on_paper_waits_for_the_hearing(office: CommissionDriver) -> None:
    held = await hold_sitting(office, json.loads(load_test_edition().text))
    await held.record_votes()
    digest, signers = await office.draft_protocol(held.id), [str(member) for member in MEMBERS if member != ASEL]
    assert await enter_scan(office, held.id, digest, members=signers, approved="true") == "not-heard-yet"
    held.move_clock("31 09:00")
    assert await enter_scan(office, held.id, digest, members=signers, approved="true") is None
    part = await office.get_ok(held.loser, f"/applications/{held.loser}/sittings/{held.id}/protocol/paper")
    assert "на бумаге" in PdfReader(io.BytesIO(part.content)).pages[0].extract_text()


async def test_official_appointed_by_name_still_may_not_pay_their_decision(body: PaperBody) -> None:
    office = body.office
    application = await office.create_admitted_application()
    sitting, digest = await body.decide(application)
    await enter_scan(office, sitting, digest, members=[body.first, body.second], approved="true")
    await office.vault.create_key(CLERK)
    number = Personal(person=CLERK, text=CHAIR_IIN)
    await office.deliver_event(
        "intake", str(CLERK), OfficialNamed(happened_at=STARTS_AT, called=number, number=number), CLERK
    )

    assert (await body.appoint("Ерлан Сағатов"))["code"] == "member-number-required"
    work = await office.node.begin_unit_of_work()
    case = await load_case(work, application)
    assert [await is_account_barred_from_paying_case(work, case, one) for one in (CLERK, FARIDA)] == [True, False]


async def test_points_of_a_member_without_an_account_count_in_a_ranking(office: CommissionDriver) -> None:
    competition = await open_competition(office)
    member = (await PaperBody(office).appoint("Дана Ахметова", iin=LATER_IIN))["id"]
    application = await competition.apply("1000000.00")
    sitting = await competition.begin_sitting(application, present=(*JURY, member))
    await competition.enter_points(sitting, {application: (12, 12, 12)})
    row = {"application": application, "member": member, "points": split_total(20)}
    await office.post_ok(FARIDA, f"/sittings/{sitting}/points", rows=[row])
    assert (await competition.close(sitting)).is_success
    signers = [*map(str, JURY[1:]), member]
    assert (
        await enter_scan(office, sitting, await office.draft_protocol(sitting), members=signers, approved="true")
        is None
    )
    assert float((await competition.get_decision(application)).points or 0) == (12 * 3 + 20) / 4
