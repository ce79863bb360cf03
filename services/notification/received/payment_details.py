"""Describes where a benefit is paid to. Bank accounts are decrypted for each request and are not kept in a read model."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from services.notification.cabinet.payment_details import describe_payment_destination, describe_payment_details
from services.notification.cabinet.payments import find_confirmed_date_of_last_payment
from shared.case.case import Case
from shared.case.money.payment_details import PaymentHoldReason, find_payment_hold_reason
from shared.contracts.commission import PaymentMade
from shared.contracts.money import ShareChanged
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.payment_orders import ShareConfirmed
from shared.contracts.people import ListPaid, PeopleListed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


@dataclass(frozen=True, slots=True)
class PaymentFields:
    """The fields of `ReceivedBenefitResponse` that say where the money went, and where it goes next."""

    payment: dict[str, Any] | None
    paid_on: date | None
    paid_to: dict[str, Any] | None
    held: PaymentHoldReason | None


def build_payment_fields_for_applicant(case: Case) -> PaymentFields:
    paid, paid_on = case.get_latest_event(PaymentMade), find_confirmed_date_of_last_payment(case)
    return PaymentFields(
        payment=describe_payment_details(case),
        paid_on=date.fromisoformat(paid_on) if paid_on else None,
        paid_to=describe_payment_destination(paid.to if paid else None),
        held=find_payment_hold_reason(case),
    )


async def build_payment_fields_for_listed_recipient(work: UnitOfWork, case: Case, benefit: EventRow) -> PaymentFields:
    """`benefit` is the person's row in the read model of received benefits."""
    rows = sorted(await work.load_events(benefit["subject"]), key=lambda row: row.version)
    listed = next(work.parse_event(PeopleListed, row) for row in rows if row.type == PeopleListed.name())
    account = next(person.account for person in listed.people if person.person == benefit["person"])
    paid = case.get_latest_event(ListPaid)
    rule = paid.unbanked if paid else None
    details = PaymentDetails(iban=account, cash=not account and rule == "cash")
    paid_to: PaymentDetails | None = details
    held: PaymentHoldReason | None = "no-account" if rule == "stay-due" and not account else None
    changes: list[dict[str, Any]] = []
    for share in (work.parse_event(ShareChanged, row) for row in rows if row.type == ShareChanged.name()):
        if share.person == benefit["person"]:
            details, paid_to = share.payment or details, share.paid_to or paid_to
            held = ("returned" if share.sent_back or share.payment else "no-account") if share.held else None
            if at := share.payment_changed_at:
                change = {**(describe_payment_destination(details) or {}), "at": case.format_local_time(at)}
                changes += [] if changes[-1:] == [change] else [change]
    current = (
        {**(describe_payment_destination(details) or {}), "changes": changes} if details.iban or details.cash else None
    )
    paid_on = _find_day_treasury_paid_recipient(work, rows, benefit["person"])
    return PaymentFields(payment=current, paid_on=paid_on, paid_to=describe_payment_destination(paid_to), held=held)


def _find_day_treasury_paid_recipient(work: UnitOfWork, batch_rows: Iterable[EventRow], person: UUID) -> date | None:
    """Return the day on which the treasury made a listed person's latest payment, unless the money was returned."""
    latest = None
    for row in batch_rows:
        if row.type == ShareConfirmed.name() and (confirmed := work.parse_event(ShareConfirmed, row)).person == person:
            latest = confirmed
        elif row.type == ShareChanged.name() and (share := work.parse_event(ShareChanged, row)).person == person:
            is_paid_again = latest and share.paid_at and share.paid_at > latest.happened_at
            latest = None if share.sent_back or share.reports_return or is_paid_again else latest
    return latest.on if latest else None
