"""Derives from a case's events whether, how and when a notice reached the applicant."""

from collections.abc import Iterator
from datetime import datetime
from typing import Literal, NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.commission import ContractDrawn
from shared.contracts.conversation import MessagePosted
from shared.contracts.delivery import NoticeHandedOver, NoticeShown, SmsDelivered
from shared.contracts.hearing import AnnouncementDelivered, ApplicantObjected, HearingWaived
from shared.contracts.intake import RegistrationCorrected
from shared.contracts.notification import ApplicantNotified, NoticeDelivered
from shared.contracts.result import ResultIssued
from shared.contracts.revocations import RevocationNoticeDelivered

NoticeWay = Literal[
    "cabinet", "email", "sms", "paper", "reply", "in-person", "post", "telephone", "refused", "not-found"
]
"""`paper` was stated with the notice or its hearing. `reply` means that the applicant answered, and so must have known."""


class Delivery(NamedTuple):
    """`record` is set if an official recorded the delivery, or why there was none."""

    way: NoticeWay
    at: datetime
    record: CaseEvent | None = None
    note: str | None = None


def find_delivery(case: Case, notice: UUID, sent_at: datetime) -> Delivery | None:
    """Return an official's record of the notice, or else its first delivery.

    A record that it was not delivered voids the earlier letters, e-mails and SMS, but yields to any other delivery.
    """
    if case.registered.channel == "portal":
        return Delivery("cabinet", sent_at)
    record = find_hand_over(case, notice)
    if record and record.way != "not-found":
        return record
    denial = find_latest_record(case, notice)
    found = (
        Delivery(way, max(at, sent_at))
        for event, way, at in (*_iter_deliveries(case, notice), *_iter_deliveries_of_earlier_drafts(case, notice))
        if denial is None or way in ("cabinet", "reply") or _is_later(event, denial)
    )
    return min(found, key=lambda one: (one.at, one.way), default=record)


def find_hand_over(case: Case, notice: UUID) -> Delivery | None:
    """Return an official's standing record of the notice."""
    event = find_latest_record(case, notice)
    if event and isinstance(record := event.body, NoticeHandedOver) and record.way != "retracted":
        return Delivery(record.way, record.told_at, event, record.note.text if record.note else None)
    return None


def find_latest_record(case: Case, notice: UUID) -> CaseEvent | None:
    records = (e for e in case.events.values() if type(e.body) is NoticeHandedOver and e.body.message == notice)
    return max(records, key=lambda event: event.version, default=None)


def iter_earlier_drafts(case: Case, notice: UUID) -> Iterator[UUID]:
    """Yield the invitations whose e-mail or SMS also serves this redrafted contract. An official's record ends that."""
    redraft = case.events.get(notice)
    if redraft is None or not isinstance(redraft.body, ContractDrawn):
        return
    drafts = (e for e in case.events.values() if isinstance(e.body, ContractDrawn) and e.version < redraft.version)
    for draft in sorted(drafts, key=lambda event: event.version, reverse=True):
        if find_latest_record(case, draft.id):
            return
        yield draft.id


def _iter_deliveries_of_earlier_drafts(case: Case, notice: UUID) -> Iterator[tuple[CaseEvent, NoticeWay, datetime]]:
    for draft in iter_earlier_drafts(case, notice):
        yield from ((event, way, at) for event, way, at in _iter_deliveries(case, draft) if way in ("email", "sms"))


def _is_later(event: CaseEvent, other: CaseEvent) -> bool:
    return event.version > other.version if event.source == other.source else event.at > other.at


def is_text_only_in_cabinet(case: Case, notice: UUID) -> bool:
    """An e-mail or an SMS only says that somebody has written, so it does not deliver their question."""
    return notice in case.events and isinstance(case.events[notice].body, MessagePosted)


def _was_phone_removed(case: Case, at: datetime) -> bool:
    """The gateway may still deliver an SMS after the clerk has removed the number as somebody else's."""
    corrections = {
        event.version: event.body.now.text
        for event in case.events.values()
        if isinstance(event.body, RegistrationCorrected) and event.body.field == "applicant.phone" and event.at <= at
    }
    return bool(corrections) and corrections[max(corrections)] == ""


def _iter_deliveries(case: Case, notice: UUID) -> Iterator[tuple[CaseEvent, NoticeWay, datetime]]:
    stated: list[tuple[CaseEvent, NoticeWay, datetime]] = []
    for event in case.events.values():
        body = event.body
        if notice not in (event.id, vars(body).get("message"), vars(body).get("announcement")):
            continue
        match body:
            case NoticeShown():
                yield event, "cabinet", event.at
            case NoticeDelivered() | SmsDelivered() if is_text_only_in_cabinet(case, notice):
                continue
            case NoticeDelivered():
                yield event, "email", event.at
            case SmsDelivered() if not _was_phone_removed(case, event.at):
                yield event, "sms", event.at
            case ApplicantNotified(channel="paper", awaits_hand_over=False) | ResultIssued(channel="paper"):
                yield event, "paper", event.at
            case AnnouncementDelivered() | RevocationNoticeDelivered():
                stated.append((event, "paper", body.told_at))
            case ApplicantObjected() | HearingWaived():
                yield event, "reply", event.at
    if stated:
        yield max(stated, key=lambda one: one[0].version)
