"""Reads a granted benefit's payment status from integration events. Only commission calculates it."""

from collections import Counter
from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from uuid import UUID

from shared.calendar.deadline import ONE_DAY, add_months
from shared.case.case import Case
from shared.case.money.earlier_standing import complete_standing_of_share, replay_events_without_standing
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.commission import (
    ApplicationDetermined,
    Giving,
    MoneyReturned,
    PaymentMade,
    PaymentSentBack,
)
from shared.contracts.common import PublicFact
from shared.contracts.money import (
    BenefitEvent,
    MoneyMovement,
    PaymentReturnCancelled,
    PaymentWithheld,
    RepaymentCancelled,
    ShareChanged,
    Standing,
)
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.vault import KeyRing
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS

ZERO_TENGE = "0.00"


def get_granted_sum_by_month(gives: Giving) -> dict[date, Decimal]:
    """Return each payment that was granted, in order. Use this and not `sum`, because payments may differ."""
    if gives.schedule is not None:
        return {payment.month: Decimal(payment.sum) for payment in gives.schedule}
    step = PAYMENT_INTERVAL_MONTHS[gives.every] if gives.every else 1
    return dict.fromkeys((add_months(gives.first, index * step) for index in range(gives.payments)), Decimal(gives.sum))


def lowers_a_payment(gives: Giving, *others: Giving) -> bool:
    """Return whether some month gets less than in each of the `others`."""
    new, earlier = get_granted_sum_by_month(gives), [get_granted_sum_by_month(other) for other in others]
    return any(new.get(month, 0) < min(sums.get(month, Decimal(0)) for sums in earlier) for month in earlier[0])


def list_payment_months(gives: Giving) -> list[date]:
    return list(get_granted_sum_by_month(gives))


def list_covered_months(gives: Giving, payment_months: Iterable[date]) -> set[date]:
    """Return the months that these payments cover: three for a quarterly payment, and none for a one-time sum."""
    span = range(PAYMENT_INTERVAL_MONTHS[gives.every] if gives.every else 0)
    return {add_months(month, later) for month in payment_months for later in span}


def find_last_covered_day(gives: Giving) -> date:
    """Return a right's last day, or the last day that the payments cover. A quarterly payment covers three months."""
    if gives.last or not gives.payments:
        return gives.last or gives.first - ONE_DAY
    months = PAYMENT_INTERVAL_MONTHS[gives.every] if gives.every else 1
    return add_months(list_payment_months(gives)[-1].replace(day=1), months) - ONE_DAY


def get_granted_benefit(case: Case) -> Giving | None:
    """Return the benefit that an ended case granted to its applicant.

    Return None if the case is still running, was annulled, or grants to a list of recipients.
    """
    is_final = case.progress.ended is not None and not case.progress.ended.is_annulment
    return get_current_benefit(case) if is_final and not case.procedure.people else None


def is_granted_in_kind(case: Case) -> bool:
    """Return whether the benefit is given as goods instead of money."""
    determination = case.get_latest_event(ApplicationDetermined)
    return bool(determination and determination.in_kind)


def withholds_debts(case: Case, gives: Giving) -> bool:
    recovery = case.procedure.gives.recovery if case.procedure.gives else None
    return bool(recovery and recovery.withheld and gives.every) and not is_granted_in_kind(case)


def calculate_payment_status(case: Case, gives: Giving) -> Standing:
    """Return the standing that commission last published for the case's benefit. Until it does, everything is due."""
    by_version = {event.version: event.body for event in case.events.values() if isinstance(event.body, BenefitEvent)}
    changes = [by_version[version] for version in sorted(by_version)]
    if changes and changes[-1].standing:
        return changes[-1].standing
    sums = get_granted_sum_by_month(gives)
    granted = Standing(due=tuple(sums), sums=tuple(map(str, sums.values())), owed=ZERO_TENGE, repaid=ZERO_TENGE)
    return replay_events_without_standing(granted, changes) if changes else granted


def describe_debt(status: Standing) -> dict[str, str]:
    """Return the response field `overpaid` and its parts, in tenge. `returned` is what the recipient repaid."""
    parts = {
        "returned": status.repaid or ZERO_TENGE,
        "withheld": status.withheld,
        "written_off": status.written_off,
        "owed": status.owed,
    }
    return {"overpaid": status.overpaid or f"{sum(map(Decimal, parts.values())):.2f}", **parts}


def find_money_movement(event: PublicFact) -> MoneyMovement | None:
    """Describe a payment outside the pay lists, a repayment, or the cancellation of a return or a repayment.

    Return None for any other event, and for those of earlier releases, which have no number.
    """
    match event:
        case PaymentMade(payment=int(), order=None):
            return MoneyMovement(kind="payment-recorded", sum=event.sum)
        case PaymentReturnCancelled():
            return MoneyMovement(kind="return-cancelled", sum=event.sum)
        case MoneyReturned(repayment=int()):
            return MoneyMovement(kind="repayment-recorded", sum=event.sum)
        case ContractBalanceChanged():
            return event.movement
        case RepaymentCancelled():
            return MoneyMovement(kind="repayment-cancelled", sum=event.sum)
    return None


def list_uncancelled_returns(case: Case) -> list[PaymentSentBack]:
    """Return the returns of the applicant's payments, oldest first, without those that were recorded by mistake."""
    returns: list[PaymentSentBack] = []
    for event in sorted(case.events.values(), key=lambda e: e.version):
        match body := event.body:
            case PaymentSentBack():
                returns.append(body)
            case PaymentReturnCancelled(months=months, payment=payment):
                latest = {r.month: r for r in returns if r.month in months and r.payment in (None, payment)}
                returns = [r for r in returns if latest.get(r.month) is not r]
    return returns


def list_paid_months(case: Case) -> list[date]:
    """Return the months for which money was sent or withheld in this case, unless the bank has sent it back."""
    payments = (event.body for event in case.events.values() if isinstance(event.body, PaymentMade | PaymentWithheld))
    sent = Counter(month for payment in payments for month in payment.months)
    return sorted(sent - Counter(one.month for one in list_uncancelled_returns(case)))


def get_latest_payment_change_per_recipient(rows: Iterable[EventRow], keys: KeyRing) -> dict[UUID, ShareChanged]:
    """Return the latest payment change (`ShareChanged`) of each person on a list of benefit recipients.

    The payment status of a person whose encryption key is missing is blank, even if an earlier release stored it
    unencrypted.
    """
    changes = sorted((row for row in rows if row.type == ShareChanged.name()), key=lambda row: row.version)
    latest = {c.person: c for c in (ShareChanged.model_validate_json(row.data, context=keys) for row in changes)}
    return {
        person: complete_standing_of_share(change)
        if keys.has_key(person)
        else change.copy_with_blanks(change.get_data_owner())
        for person, change in latest.items()
    }


def is_own_month_due(case: Case, code: str, arose: date) -> bool:
    """Return whether a periodic benefit is still due for the month in which this ground for a stop arose.

    It is assumed not to be if the ground arose before the person applied.
    """
    ground = case.procedure.gives.find_benefit_stop_reason_by_code(code) if case.procedure.gives else None
    return bool(ground and ground.is_own_month_due) and arose >= case.calendar.to_local_date(case.applied_at)


def get_titles_of_reasons_to_stop_benefit(case: Case, language: str) -> dict[str, str]:
    """Return the titles of the legal reasons to stop the procedure's benefit (such as death), by reason code."""
    gives = case.procedure.gives
    return {stop.code: getattr(stop.title, language) for stop in gives.stops} if gives else {}
