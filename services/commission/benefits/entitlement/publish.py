"""Translates the domain events of a granted benefit into integration events, which the applicant's account page
displays.
"""

from collections.abc import Iterable
from datetime import datetime
from decimal import Decimal

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import (
    find_reason_payment_cannot_be_sent,
    get_personal_text_or_empty,
)
from services.commission.benefits.entitlement.values import BankReport, SentPayment
from shared.case.case import Case
from shared.case.disputes.stops import find_active_decision_to_stop_benefit, get_stop_id
from shared.case.loading import get_loaded_case
from shared.case.money.payment_status import find_money_movement, is_granted_in_kind
from shared.contracts.commission import GrantStopped, MoneyReturned, PaymentMade, PaymentSentBack
from shared.contracts.common import PublicFact
from shared.contracts.money import (
    BenefitEvent,
    DebtClaimed,
    DebtWrittenOff,
    GrantResumed,
    PaymentReturnCancelled,
    PaymentWithheld,
    RepaymentCancelled,
    ShareChanged,
    StandingChanged,
)
from shared.contracts.payment_details import PaymentDetailsChanged, PaymentHeld, PaymentHoldLifted
from shared.contracts.payment_orders import PaymentConfirmed, ShareConfirmed
from shared.contracts.people import part_of
from shared.contracts.successors import EarlierPaymentsCounted, GrantReinstated, GrantReplaced
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import find_complaint_time_limits


def entitlement_event_to_integration_events(
    event: DomainEvent, entitlement: Entitlement, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    """Yield the integration events for a change to a granted benefit.

    For a person on a list of recipients, they are about that person's part (batch) of the list. They are not published
    on the case, because the case belongs to the organisation that filed the list.
    """
    if (translated := _to_integration_event(event, entitlement, work.now)) is None:
        return
    case, share = get_loaded_case(work, entitlement.application), entitlement.share
    if share:
        yield part_of(case.application, share.part), _describe_share(case, entitlement, event, translated)
    elif isinstance(translated, GrantStopped) and _repeats_last_notice(case, translated):
        yield case.subject, StandingChanged(happened_at=translated.happened_at, standing=translated.standing)
    elif isinstance(translated, GrantStopped):
        yield case.subject, _mark_if_stop_notice_explains_complaint(translated, case)
    else:
        yield case.subject, translated
    if (
        isinstance(event, Entitlement.ReturnCancelled)
        and (report := entitlement.last_settled_contradiction)
        and not entitlement.list_returned_parts_of_payment(event.ordinal)
    ):
        yield build_payment_confirmed_event(entitlement, event.ordinal, report, event.at)


def build_payment_confirmed_event(
    entitlement: Entitlement, ordinal: int, report: BankReport, at: datetime
) -> tuple[str, PublicFact]:
    """Return the subject and the event which say that the treasury has paid one of a benefit's payments."""
    parts, application = entitlement.list_unreturned_monthly_parts_of_payment(ordinal), entitlement.application
    fields = report.model_dump(include={"order", "line", "on"}) | {"happened_at": at, "sum": _format_total(parts)}
    if share := entitlement.share:
        confirmed = ShareConfirmed(application=application, part=share.part, person=share.of.person, **fields)
        return part_of(application, share.part), confirmed
    months, reference = tuple(part.month for part in parts), get_personal_text_or_empty(report.reference)
    return str(application), PaymentConfirmed(months=months, reference=reference, payment=ordinal, **fields)


def _describe_share(case: Case, entitlement: Entitlement, event: DomainEvent, translated: PublicFact) -> ShareChanged:
    assert entitlement.share
    paid = entitlement.unreturned_payments[-1] if entitlement.unreturned_payments else None
    kept = [one for one in entitlement.unreturned_payments if not entitlement.is_payment_claimed_back(one.ordinal)]
    return ShareChanged(
        happened_at=translated.happened_at,
        application=entitlement.application,
        part=entitlement.share.part,
        number=case.registered.number,
        provider=case.registered.provider,
        person=entitlement.share.of.person,
        entitlement=entitlement.key,
        sum=entitlement.gives.sum,
        goods=is_granted_in_kind(case),
        paid_at=paid.at if paid else None,
        sent_back=entitlement.paid_at is not None and not paid,
        standing=entitlement.payment_status,
        payment=entitlement.payment_details,
        payment_changed_at=entitlement.details_changes[-1].happened_at if entitlement.details_changes else None,
        paid_to=paid.to if paid else None,
        held=find_reason_payment_cannot_be_sent(case, entitlement) is not None,
        reports_return=isinstance(event, Entitlement.PaymentReturnedByBank),
        returned_sum=translated.sum if isinstance(translated, PaymentSentBack) else None,
        spared=_format_total(kept) if kept and entitlement.stops else None,
        movement=find_money_movement(translated),
    )


def _repeats_last_notice(case: Case, stopped: GrantStopped) -> bool:
    """Return whether the recipient knows that this stop is in force, and owes no more than before."""
    told = find_active_decision_to_stop_benefit(case)
    if not (told and isinstance(told.body, GrantStopped) and get_stop_id(told.body) == stopped.stop):
        return False
    latest = case.get_latest_event(BenefitEvent)
    owed = latest.standing.owed if latest and latest.standing else told.body.owed
    return stopped.since == told.body.since and Decimal(stopped.owed) <= Decimal(owed or 0)


def _mark_if_stop_notice_explains_complaint(stopped: GrantStopped, case: Case) -> GrantStopped:
    """Set `explains_complaint` on the event that reports a stopped benefit.

    The recipient's notice explains how to complain whenever the complaint rules for that day are known.
    """
    rule = find_complaint_time_limits(case.calendar.to_local_date(stopped.happened_at))
    return stopped.model_copy(update={"explains_complaint": rule is not None})


def _to_integration_event(event: DomainEvent, entitlement: Entitlement, now: datetime) -> PublicFact | None:
    match event:
        case Entitlement.PaymentDetailsSet(change=change):
            return PaymentDetailsChanged(**dict(change))
        case Entitlement.RecipientToldOfHold(at=at):
            return PaymentHeld(happened_at=at)
        case Entitlement.HoldLifted(at=at):
            return PaymentHoldLifted(happened_at=at)
    standing = entitlement.payment_status
    translated = (
        _translate_movement(event, entitlement, standing.owed)
        or _translate_change_of_debt(event)
        or _translate_change(event, entitlement, now)
    )
    return translated and translated.model_copy(update={"standing": standing})


def _translate_movement(event: DomainEvent, entitlement: Entitlement, owed: str) -> BenefitEvent | None:
    repayment = entitlement.last_repayment
    match event:
        case Entitlement.BenefitPaid(months=months, at=at, to=to, order=order):
            parts = entitlement.sent_payments[-len(months) :]
            return PaymentMade(
                happened_at=at, months=months, sum=_format_total(parts), to=to, payment=parts[0].ordinal, order=order
            )
        case Entitlement.PaymentReturnedByBank(month=month, at=at, ordinal=ordinal, report=report):
            total = f"{entitlement.last_returned_sum:.2f}"
            on, reference = (report.on, get_personal_text_or_empty(report.reference)) if report else (None, "")
            return PaymentSentBack(
                happened_at=at,
                month=month,
                sum=total,
                owed=owed,
                payment=ordinal,
                on=on,
                reference=reference,
                was_skipped=event.was_skipped,
            )
        case Entitlement.ReturnCancelled(ordinal=payment, months=months, at=at):
            restored = (p for p in entitlement.list_unreturned_monthly_parts_of_payment(payment) if p.month in months)
            return PaymentReturnCancelled(happened_at=at, payment=payment, months=months, sum=_format_total(restored))
        case Entitlement.OverpaymentRepaid(sum=amount, at=at, on=on) if repayment:
            surplus = f"{repayment.surplus:.2f}" if repayment.surplus else None
            return MoneyReturned(
                happened_at=at, sum=amount, owed=owed, repayment=repayment.ordinal, on=on, surplus=surplus
            )
        case Entitlement.RepaymentCancelled(at=at) if repayment:
            return RepaymentCancelled(happened_at=at, repayment=repayment.ordinal, sum=f"{repayment.sum:.2f}")
    return None


def _translate_change(event: DomainEvent, entitlement: Entitlement, now: datetime) -> BenefitEvent | None:
    """Translate an event that moves no money."""
    match event:
        case (
            Entitlement.BenefitStopped(at=at) | Entitlement.StopRestated(at=at) | Entitlement.BenefitResumed(at=at)
        ) if stop := entitlement.stop_in_force:
            entry = entitlement.stop_entries[stop]
            owed = entitlement.payment_status.owed
            return GrantStopped(
                happened_at=at,
                ground=stop.ground,
                since=stop.since,
                owed=owed,
                entered_at=entry.at,
                stop=entry.id,
                spares_paid=entry.spares_paid,
                arose=stop.arose,
                entered_by=entry.by,
            )
        case Entitlement.BenefitResumed(at=at):
            return GrantResumed(happened_at=at)
        case Entitlement.BenefitGrantedAgain():
            return StandingChanged(happened_at=now)
        case Entitlement.BenefitRecalculated(at=at) if entitlement.share:
            return StandingChanged(happened_at=at)
        case Entitlement.BenefitHandedOver(successor=successor, number=number, at=at):
            return GrantReplaced(happened_at=at, successor=successor, number=number)
        case Entitlement.BenefitReinstated(at=at):
            return GrantReinstated(happened_at=at)
        case Entitlement.EarlierPaymentsCounted(sums=sums, at=at):
            return EarlierPaymentsCounted(happened_at=at, sums={month: f"{paid:.2f}" for month, paid in sums.items()})
    return None


def _translate_change_of_debt(event: DomainEvent) -> BenefitEvent | None:
    match event:
        case Entitlement.PaymentWithheld(sums=sums, number=number, at=at):
            return PaymentWithheld(happened_at=at, months=tuple(sums), sum=f"{sum(sums.values()):.2f}", number=number)
        case Entitlement.DebtWrittenOff(sums=sums, at=at):
            return DebtWrittenOff(happened_at=at, sum=f"{sum(sums.values()):.2f}")
        case Entitlement.WriteOffCancelled(reason=reason, at=at) | Entitlement.DebtClaimed(reason=reason, at=at):
            return DebtClaimed(happened_at=at, reason=reason)
        case (
            Entitlement.DebtShareSet(at=at)
            | Entitlement.DebtRecovered(at=at)
            | Entitlement.SumForfeited(at=at)
            | Entitlement.ForfeitLifted(at=at)
        ):
            return StandingChanged(happened_at=at)
    return None


def _format_total(payments: Iterable[SentPayment]) -> str:
    return f"{sum(payment.sum for payment in payments):.2f}"
