"""The feed's events of real cases from both releases, in any order of arrival. These tests need no server."""

import re
from dataclasses import replace
from datetime import UTC, date, datetime
from pathlib import Path
from random import Random
from typing import Any
from uuid import UUID, uuid4

import pytest
from pydantic_core import from_json

from shared.case.projections import ProjectionContext
from shared.contracts.commission import (
    ApplicationDetermined,
    Giving,
    GrantStopped,
    MoneyReturned,
    PaymentMade,
    PaymentSentBack,
)
from shared.contracts.complaints import ComplaintRegistered
from shared.contracts.hearing import ApplicantObjected, HearingWaived, RefusalIntended
from shared.contracts.intake import RegistrationCorrected
from shared.contracts.money import GrantResumed, MoneyMovement, PaymentReturnCancelled, RepaymentCancelled, ShareChanged
from shared.contracts.notification import ActionEscalated, EscalationWithdrawn
from shared.contracts.payment_orders import PaymentConfirmed, ShareConfirmed
from shared.contracts.personal import Personal
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.successors import DecisionCancelled, GrantReplaced
from shared.kernel.store.event_store import EventStorePosition, NewEventRow
from shared.kernel.store.vault import KeyRing
from tests.intake.agencies.feed.reading import list_names
from tests.intake.agencies.feed.recorded import GRANT, HARDSHIP, LIST, RecordedStore, load_recorded_store
from tests.released.releases import RELEASES
from tests.support.variations import variations

LATER = datetime(2020, 1, 13, 5, tzinfo=UTC)
RELEASES_BEFORE_THE_FEED = pytest.mark.parametrize("release", RELEASES[:2], ids=lambda release: release.name)
ENCRYPTED_VALUE = re.compile(r'"person": ?"([0-9a-f-]{36})", ?"sealed": ?"([^"]+)"')


def list_events(recorded: RecordedStore, rows: list[NewEventRow]) -> list[dict[str, Any]]:
    """Return the events without their places, which depend on the order of arrival."""
    result = recorded.fold(rows)
    assert result.hold is None
    return [{key: e[key] for key in ("id", "type", "time", "data", "sum")} for e in recorded.list_entries(result)]


def add_life_of_a_benefit(recorded: RecordedStore, rows: list[NewEventRow]) -> None:
    month = date(2015, 12, 1)
    for event in (
        PaymentSentBack(happened_at=LATER, month=month, sum="3964.00", owed="0.00"),
        PaymentConfirmed(happened_at=LATER, order="/order", line=1, on=month, sum="3964.00"),
        GrantStopped(happened_at=LATER, ground="death", since=month, owed="0.00"),
        GrantResumed(happened_at=LATER),
    ):
        recorded.append(rows, "commission", event)


@RELEASES_BEFORE_THE_FEED
@pytest.mark.parametrize("shuffles", variations([3, 100], always=[3]))
def test_any_order_of_arrival_gives_the_same_events(release: Path, shuffles: int) -> None:
    recorded, random = load_recorded_store(release), Random(32)
    for rows in recorded.cases.values():
        expected = sorted(list_events(recorded, rows), key=lambda event: event["id"])
        assert len({event["id"] for event in expected}) == len(expected)
        for _ in range(shuffles):
            events = list_events(recorded, random.sample(rows, len(rows)))
            assert sorted(events, key=lambda event: event["id"]) == expected
            assert list_names(events)[0] == "case.registered"


@pytest.mark.parametrize("reply", [HearingWaived, ApplicantObjected])
def test_reply_follows_an_announcement_that_waits_for_an_earlier_event(recorded: RecordedStore, reply) -> None:
    rows = recorded.cases[HARDSHIP]
    reasons = Personal(person=UUID(from_json(rows[0].data)["applicant"]["person"]), text="-")
    times = dict.fromkeys(("happened_at", "told_at", "object_until", "refuse_from"), LATER)
    delayed = recorded.append(rows, "commission", PaymentMade(happened_at=LATER, months=(), sum="1.00"))
    announcement = recorded.append(
        rows, "commission", RefusalIntended(refusing_step="determine", ground="false-data", reasons=reasons, **times)
    )
    recorded.append(rows, "intake", reply(happened_at=LATER, announcement=announcement.id, handed_in_through="cabinet"))
    arrivals = sorted(rows, key=lambda row: row is delayed)
    assert list_names(list_events(recorded, arrivals))[-2:] == ["refusal.announced", "hearing.answered"]


@pytest.mark.parametrize(("about", "cause"), [("decision", "case.ended"), ("stop", "grant.stopped")])
def test_complaint_follows_what_it_contests(recorded: RecordedStore, about: str, cause: str) -> None:
    rows = recorded.cases[HARDSHIP]
    delayed = contested = next(row for row in rows if row.type == "ApplicationDetermined")
    if about == "stop":
        delayed = recorded.append(rows, "commission", PaymentMade(happened_at=LATER, months=(), sum="1.00"))
        stop = GrantStopped(happened_at=LATER, ground="death", since=date(2015, 12, 1), owed="0.00")
        contested = recorded.append(rows, "commission", stop)
    times = dict.fromkeys(("happened_at", "received_at", "pass_on_by", "answer_by"), LATER)
    fields = {"complaint": uuid4(), "number": "1", "about": about, "handed_in_through": "cabinet"}
    recorded.append(rows, "intake", ComplaintRegistered(contested=contested.id, **fields, **times))
    overdue = {"action": "answer_complaint", "escalated_step": "notify", "due": LATER, "to": "head"}
    recorded.append(rows, "notification", ActionEscalated(happened_at=LATER, complaint=fields["complaint"], **overdue))
    names = list_names(list_events(recorded, sorted(rows, key=lambda row: row is delayed)))
    assert names[-3:] == [cause, "complaint.registered", "term.missed"]


def test_cancellation_and_replacement_follow_a_notice_that_waits(recorded: RecordedStore) -> None:
    rows = recorded.cases[HARDSHIP]
    notice = next(row for row in rows if row.type == "ApplicantNotified")
    rows.remove(notice)
    overdue = ActionEscalated(happened_at=LATER, action="total", escalated_step="notify", due=LATER, to="head")
    delayed = recorded.append(rows, "notification", overdue)
    rows.append(notice._replace(version=2))
    successor = {"happened_at": LATER, "successor": uuid4(), "number": "2"}
    recorded.append(rows, "intake", DecisionCancelled(**successor))
    recorded.append(rows, "commission", GrantReplaced(**successor))
    names = list_names(list_events(recorded, sorted(rows, key=lambda row: row is delayed)))
    assert names[-3:] == ["case.ended", "decision.cancelled", "grant.replaced"]


def test_folding_after_each_arrival_gives_the_rows_of_one_fold(recorded: RecordedStore) -> None:
    rows, random = recorded.cases[HARDSHIP], Random(33)
    add_life_of_a_benefit(recorded, rows)
    notice_last = sorted(rows, key=lambda row: row.type == "ApplicantNotified")
    for arrivals in (rows, notice_last, random.sample(rows, len(rows))):
        folds = [recorded.fold(arrivals[: count + 1], EventStorePosition(1, count)) for count in range(len(rows))]
        stepwise = [entry for fold in folds for entry in recorded.list_entries(fold)]
        assert stepwise == recorded.list_entries(recorded.fold(arrivals))


@RELEASES_BEFORE_THE_FEED
def test_no_event_names_anybody(release: Path) -> None:
    recorded = load_recorded_store(release)
    for rows in recorded.cases.values():
        registered = from_json(rows[0].data)
        encrypted = [match for row in rows for match in ENCRYPTED_VALUE.findall(row.data)]
        secrets = {recorded.context.keys.open(UUID(person), sealed) for person, sealed in encrypted}
        secrets |= {person for person, _ in encrypted} | {registered["applicant"]["account"]}
        secrets |= {registered["project"]["title"], registered.get("what"), registered.get("unit")}
        text = str(list_events(recorded, rows))
        assert len(secrets) > 3
        assert [secret for secret in secrets if secret and len(secret) > 3 and secret in text] == []


def test_corrected_sum_is_reported_and_never_falls_back_to_the_registered_one(recorded: RecordedStore) -> None:
    rows = recorded.cases[GRANT]
    person = UUID(from_json(rows[0].data)["applicant"]["person"])
    was, now = (Personal(person=person, text=tenge) for tenge in ("3000000.00", "2500000.00"))
    correction = RegistrationCorrected(happened_at=LATER, field="project.amount", was=was, now=now, reason="A slip")
    recorded.append(rows, "intake", correction)
    rows.insert(1, rows.pop())
    *_, ended, ordered = list_events(recorded, rows)
    assert (ended["data"]["outcome"], ended["sum"]) == ("contract", "2500000.00")
    assert (ordered["data"]["lines"], ordered["sum"]) == (1, "2500000.00")

    erased = replace(recorded, context=ProjectionContext(KeyRing({}), recorded.context.editions))
    assert list_events(erased, rows)[-2:] == [ended | {"sum": None}, ordered | {"sum": None}]


def test_payments_wait_for_the_end_of_the_case(recorded: RecordedStore) -> None:
    rows = recorded.cases[HARDSHIP]
    add_life_of_a_benefit(recorded, rows)
    notices = [row for row in rows if row.type == "ApplicantNotified"]
    others = [row for row in rows if row not in notices]
    early = recorded.fold(others)
    assert list_names(recorded.list_entries(early))[-1] == "decision"
    assert early.hold
    assert early.hold.awaits == ("the end of the case",)

    events = list_events(recorded, others + notices)[-5:]
    assert list_names(events) == [
        "case.ended",
        "payment.returned",
        "payment.confirmed",
        "grant.stopped",
        "grant.resumed",
    ]
    assert [event["sum"] for event in events] == ["3964.00"] * 3 + [None] * 2
    assert [event["data"]["since"] for event in events[-2:]] == ["2015-12-01"] * 2
    assert "death" not in str(events)


def test_money_outside_the_orders_is_reported_unless_an_earlier_release_recorded_it(recorded: RecordedStore) -> None:
    """An agency may have read past the place of an earlier release's event, so that event gets no row."""
    rows = recorded.cases[HARDSHIP]
    known = len(list_events(recorded, rows))
    for event in (
        PaymentMade(happened_at=LATER, months=(), sum="1.00"),
        MoneyReturned(happened_at=LATER, sum="2.00", owed="0.00"),
        PaymentMade(happened_at=LATER, months=(), sum="3.00", payment=2, order="/order"),
        PaymentMade(happened_at=LATER, months=(), sum="4.00", payment=3),
        PaymentReturnCancelled(happened_at=LATER, months=(), sum="5.00", payment=3),
        MoneyReturned(happened_at=LATER, sum="6.00", owed="0.00", repayment=2),
        RepaymentCancelled(happened_at=LATER, sum="6.00", repayment=2),
    ):
        recorded.append(rows, "commission", event)
    events = list_events(recorded, rows)[known:]
    assert list(zip(list_names(events), (event["sum"] for event in events), strict=True)) == [
        ("payment.recorded", "4.00"),
        ("payment.return-cancelled", "5.00"),
        ("repayment.recorded", "6.00"),
        ("repayment.cancelled", "6.00"),
    ]


def test_recalculation_reports_the_new_total(recorded: RecordedStore) -> None:
    rows = recorded.cases[HARDSHIP]
    gives = Giving(what="-", count="1", sum="40.00", total="70.00", first=date(2015, 12, 1))
    recorded.append(rows, "commission", BenefitRecalculated(happened_at=LATER, gives=gives, is_indexation=True))
    events = list_events(recorded, rows)[-1:]
    assert (list_names(events), events[0]["sum"]) == (["grant.recalculated"], "70.00")


def test_decision_that_is_made_again_reopens_the_case(recorded: RecordedStore) -> None:
    rows = recorded.cases[HARDSHIP]
    stored = next(row for row in rows if row.type == "ApplicationDetermined")
    recorded.append(
        rows, "commission", ApplicationDetermined.model_validate_json(stored.data, context=recorded.context.keys)
    )
    *_, ended, reopened = list_events(recorded, rows)
    assert list_names([ended, reopened]) == ["case.ended", "case.reopened"]
    assert (reopened["data"]["outcome"], reopened["sum"]) == ("assistance", "3964.00")
    assert reopened["id"] != ended["id"]


def test_missed_term_can_be_cleared(recorded: RecordedStore) -> None:
    rows = recorded.cases["KRG/2019/000003"]
    escalation = next(row for row in rows if row.type == "ActionEscalated")
    recorded.append(rows, "notification", EscalationWithdrawn.model_validate_json(escalation.data))
    *_, missed, cleared = list_events(recorded, rows)
    assert list_names([missed, cleared]) == ["term.missed", "term.cleared"]
    assert missed["data"] == cleared["data"]
    assert missed["data"]["action"] == "sitting"


def test_payments_to_people_on_a_list_are_events_of_its_case(recorded: RecordedStore) -> None:
    rows = recorded.cases[LIST]
    application = rows[0].subject or ""
    batch = f"{application}:1"
    rows += [row for row in recorded.rows_by_subject[batch] if row.type != "PeopleListed"]
    share = ShareChanged.model_validate_json(rows[-1].data).model_copy(
        update={"person": UUID(from_json(rows[0].data)["applicant"]["person"])}
    )
    known = len(list_events(recorded, rows))
    paid = ShareConfirmed(
        happened_at=LATER,
        application=UUID(application),
        part=1,
        person=uuid4(),
        order="/o",
        line=1,
        on=LATER.date(),
        sum=share.sum,
    )
    returned = share.model_copy(
        update={"sent_back": True}
    )  # as earlier releases wrote it, and once more for another change
    repaid = share.model_copy(update={"movement": MoneyMovement(kind="repayment-recorded", sum=share.sum)})
    for event in (returned, returned, paid, repaid):
        recorded.append(rows, "commission", event, batch)
    entries = recorded.list_entries(recorded.fold(rows))[known:]
    assert list_names(entries) == ["payment.returned", "payment.confirmed", "repayment.recorded"]
    assert {(e["about"], e["data"]["number"], e["sum"]) for e in entries} == {(application, LIST, share.sum)}

    waiting = recorded.fold([row for row in rows if row.type != "ListPaid"])
    assert waiting.json_rows == []
    assert waiting.hold
    assert application in waiting.hold.awaits
