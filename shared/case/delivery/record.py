"""Derives from a case's events whether, how and when a notice reached the applicant."""

from collections.abc import Iterator
from datetime import datetime
from typing import Literal, NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.conversation import MessagePosted
from shared.contracts.delivery import NoticeHandedOver, NoticeShown, SmsDelivered
from shared.contracts.hearing import AnnouncementDelivered, ApplicantObjected, HearingWaived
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

    That the person was not found corrects a delivery on paper, but yields to any other.
    """
    if case.registered.channel == "portal":
        return Delivery("cabinet", sent_at)
    record = find_hand_over(case, notice)
    if record and record.way != "not-found":
        return record
    found = (
        one for one in _iter_deliveries(case, notice) if not (record and one.way == "paper" and one.at <= record.at)
    )
    first = min(found, key=lambda one: (one.at, one.way), default=None)
    return first._replace(at=max(first.at, sent_at)) if first else record


def find_hand_over(case: Case, notice: UUID) -> Delivery | None:
    """Return an official's standing record of the notice."""
    records = [
        (e, e.body) for e in case.events.values() if type(e.body) is NoticeHandedOver and e.body.message == notice
    ]
    if not records:
        return None
    event, latest = max(records, key=lambda pair: pair[0].version)
    return (
        None
        if latest.way == "retracted"
        else Delivery(latest.way, latest.told_at, event, latest.note.text if latest.note else None)
    )


def is_text_only_in_cabinet(case: Case, notice: UUID) -> bool:
    """An e-mail or an SMS only says that somebody has written, so it does not deliver their question."""
    return notice in case.events and isinstance(case.events[notice].body, MessagePosted)


def _iter_deliveries(case: Case, notice: UUID) -> Iterator[Delivery]:
    stated = []
    for event in case.events.values():
        body = event.body
        if notice not in (event.id, vars(body).get("message"), vars(body).get("announcement")):
            continue
        match body:
            case NoticeShown():
                yield Delivery("cabinet", event.at)
            case NoticeDelivered() | SmsDelivered() if is_text_only_in_cabinet(case, notice):
                continue
            case NoticeDelivered():
                yield Delivery("email", event.at)
            case SmsDelivered():
                yield Delivery("sms", event.at)
            case ApplicantNotified(channel="paper") | ResultIssued(channel="paper"):
                yield Delivery("paper", event.at)
            case AnnouncementDelivered() | RevocationNoticeDelivered():
                stated.append(body.told_at)
            case ApplicantObjected() | HearingWaived():
                yield Delivery("reply", event.at)
    if stated:
        yield Delivery("paper", max(stated))
