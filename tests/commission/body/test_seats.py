"""The operator's available commands on bodies: form a required body, fill its seats, and relieve members."""

from datetime import datetime
from typing import Any

import pytest

from services.commission.body.domain import DecidingBody
from services.commission.body.titles import collect_required_deciding_bodies
from services.commission.body_available_commands import offer_create_deciding_body_commands
from shared.contracts.intake import OfficialNamed
from shared.contracts.personal import Personal
from shared.procedure.editions import load_all_editions
from tests.commission.office import ASEL, CHINGIZ, EXECUTOR, OPERATOR, PROVIDER, RECEIVED_AT, CommissionDriver

pytestmark = pytest.mark.usefixtures("own_body")

COMMISSION = "competition-commission"
COUNCIL = "regional-coordination-council"


def test_only_required_bodies_that_do_not_exist_are_offered() -> None:
    karaganda = collect_required_deciding_bodies(
        p.edition for code, p in load_all_editions().items() if code.startswith("karaganda-2019/")
    )
    commission = DecidingBody(ASEL, COMMISSION, PROVIDER)
    assert [
        [offer.preset_fields["kind"] for offer in offer_create_deciding_body_commands(karaganda, formed)]
        for formed in ([], [commission])
    ] == [
        [COUNCIL, COMMISSION],
        [COUNCIL],
    ]


@pytest.fixture
async def seat_commands(office: CommissionDriver) -> dict[str, dict[str, Any]]:
    """The operator's available commands on the body, keyed by command name and seat."""
    await office.vault.create_key(OPERATOR)
    commands = await office.get_json(OPERATOR, f"/bodies/{office.body}/commands")
    return {f"{c['name']} {c['item'].partition('.')[0]}": c for c in commands}


async def test_single_seat_is_offered_only_when_it_is_vacant(
    office: CommissionDriver, seat_commands: dict[str, dict[str, Any]]
) -> None:
    """The chair, deputy and secretary are already appointed. Another member can always be added."""
    assert {name for name in seat_commands if name.startswith("appoint")} == {
        "appoint member",
        "appoint-by-name member",
    }
    await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", account=ASEL, seat="chair", until="2019-11-20")
    again = await office.get_json(OPERATOR, f"/bodies/{office.body}/commands")
    assert [c["item"] for c in again if c["name"] == "appoint"] == ["chair", "member"]


def test_appointment_form_lists_people_with_the_role(seat_commands: dict[str, dict[str, Any]]) -> None:
    form = seat_commands["appoint member"]["form"]["properties"]
    assert form["account"]["options"] == f"/api/intake/v1/people?role=member&provider={PROVIDER}"
    assert (form["since"]["default"], form["seat"]) == ("2019-11-26", {"const": "member"})


def test_seat_holder_can_be_relieved(seat_commands: dict[str, dict[str, Any]]) -> None:
    relieve = seat_commands["relieve chair"]
    assert relieve["item"] == f"chair.{ASEL}"
    assert [line["value"] for line in relieve["says"]] == ["A. B.", "төраға"]


async def test_seat_can_be_ended_until_local_midnight_of_its_last_day(office: CommissionDriver) -> None:
    path = f"/bodies/{office.body}"
    await office.post_ok(OPERATOR, f"{path}/reliefs", account=ASEL, seat="chair", until="2019-12-01")
    for moment, is_seated in (("2019-11-30T23:30:00+06:00", True), ("2019-12-01T00:30:00+06:00", False)):
        office.clock.at = datetime.fromisoformat(moment).astimezone(RECEIVED_AT.tzinfo)
        offered = [command["item"] for command in await office.get_json(OPERATOR, f"{path}/commands")]
        chair = (await office.get_json(OPERATOR, path))["today"]["chair"]
        assert (f"chair.{ASEL}" in offered, chair == str(ASEL)) == (is_seated, is_seated)


async def test_executor_cannot_list_seat_commands(office: CommissionDriver) -> None:
    assert await office.get_refused(EXECUTOR, f"/bodies/{office.body}/commands") == "wrong-role"


async def test_member_name_defaults_to_the_account_name(office: CommissionDriver) -> None:
    named = OfficialNamed(happened_at=RECEIVED_AT, called=Personal(person=CHINGIZ, text="Шыңғыс Әлиев"))
    await office.deliver_event("intake", str(CHINGIZ), named)
    body = await office.post_ok(OPERATOR, "/bodies", kind=COMMISSION, provider=PROVIDER)
    await office.post_ok(OPERATOR, f"/bodies/{body}/appointments", account=CHINGIZ, seat="member", since="2019-11-01")
    details = await office.get_json(OPERATOR, f"/bodies/{body}")
    assert [seat["name"] for seat in details["seats"]] == ["Шыңғыс Әлиев"]
    assert details["provider_title"]["ru"] == "Акимат Карагандинской области"
