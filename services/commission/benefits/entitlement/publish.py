"""Translates the domain events of a granted benefit into integration events, which the applicant's account page
displays.
"""

from collections.abc import Iterable

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import find_reason_payment_cannot_be_sent
from shared.case.case import Case
from shared.case.loading import get_loaded_case
from shared.case.money.payment_status import is_granted_in_kind
from shared.contracts.commission import GrantStopped, MoneyReturned, PaymentMade, PaymentSentBack
from shared.contracts.common import PublicFact
from shared.contracts.money import GrantResumed, ShareChanged
from shared.contracts.payment_details import PaymentDetailsChanged, PaymentHeld
from shared.contracts.people import part_of
from shared.contracts.successors import EarlierPaymentsCounted, GrantReinstated, GrantReplaced
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import find_complaint_time_limits


def entitlement_event_to_integration_events(
    event: DomainEvent, entitlement: Entitlement, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    """Yield the integration event for a change to a granted benefit.

    For a person on a list of recipients, the event is about that person's part (batch) of the list. It is not published
    on the case, because the case belongs to the organisation that filed the list.
    """
    if (integration_event := _to_integration_event(event, entitlement)) is None:
        return
    if entitlement.share is None:
        if isinstance(integration_event, GrantStopped):
            integration_event = _mark_if_stop_notice_explains_complaint(
                integration_event, get_loaded_case(work, entitlement.application)
            )
        yield str(entitlement.application), integration_event
        return
    case = get_loaded_case(work, entitlement.application)
    changed = ShareChanged(
        happened_at=integration_event.happened_at,
        application=entitlement.application,
        part=entitlement.share.part,
        number=case.registered.number,
        provider=case.registered.provider,
        person=entitlement.share.of.person,
        entitlement=entitlement.key,
        sum=entitlement.gives.sum,
        goods=is_granted_in_kind(case),
        paid_at=entitlement.paid_at if entitlement.paid_months else None,
        sent_back=entitlement.paid_at is not None and not entitlement.paid_months,
        standing=entitlement.payment_status,
        payment=entitlement.payment_details,
        payment_changed_at=entitlement.details_changes[-1].happened_at if entitlement.details_changes else None,
        paid_to=entitlement.sent_payments[-1].to if entitlement.paid_months else None,
        held=find_reason_payment_cannot_be_sent(case, entitlement) is not None,
        reports_return=isinstance(event, Entitlement.PaymentReturnedByBank),
    )
    yield part_of(entitlement.application, entitlement.share.part), changed


def _mark_if_stop_notice_explains_complaint(stopped: GrantStopped, case: Case) -> GrantStopped:
    """Set `explains_complaint` on the event that reports a stopped benefit.

    The recipient's notice explains how to complain whenever the complaint rules for that day are known.
    """
    rule = find_complaint_time_limits(case.calendar.to_local_date(stopped.happened_at))
    return stopped.model_copy(update={"explains_complaint": rule is not None})


def _to_integration_event(event: DomainEvent, entitlement: Entitlement) -> PublicFact | None:
    status = entitlement.payment_status
    match event:
        case Entitlement.BenefitPaid(months=months, at=at, to=to):
            total = sum(payment.sum for payment in entitlement.sent_payments[-len(months) :])
            return PaymentMade(happened_at=at, months=months, sum=f"{total:.2f}", to=to)
        case Entitlement.PaymentDetailsSet(change=change):
            return PaymentDetailsChanged(**dict(change))
        case Entitlement.RecipientToldOfHold(at=at):
            return PaymentHeld(happened_at=at)
        case Entitlement.PaymentReturnedByBank(month=month, at=at):
            return PaymentSentBack(
                happened_at=at, month=month, sum=f"{entitlement.last_returned_sum:.2f}", owed=status.owed
            )
        case (
            Entitlement.BenefitStopped(at=at)
            | Entitlement.BenefitResumed(at=at)
            | Entitlement.RepaymentCancelled(at=at)
        ) if status.ground and status.since:
            return GrantStopped(happened_at=at, ground=status.ground, since=status.since, owed=status.owed)
        case Entitlement.BenefitResumed(at=at):
            return GrantResumed(happened_at=at)
        case Entitlement.OverpaymentRepaid(sum=amount, at=at):
            return MoneyReturned(happened_at=at, sum=amount, owed=status.owed)
    return _translate_benefit_replacement_event(event)


def _translate_benefit_replacement_event(event: DomainEvent) -> PublicFact | None:
    match event:
        case Entitlement.BenefitHandedOver(successor=successor, number=number, at=at):
            return GrantReplaced(happened_at=at, successor=successor, number=number)
        case Entitlement.BenefitReinstated(at=at):
            return GrantReinstated(happened_at=at)
        case Entitlement.EarlierPaymentsCounted(sums=sums, at=at):
            return EarlierPaymentsCounted(happened_at=at, sums={month: f"{paid:.2f}" for month, paid in sums.items()})
    return None
