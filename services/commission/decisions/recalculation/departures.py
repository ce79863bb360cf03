"""Applies the formula again where a grant departed from it, and its payments and figures were not stored."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.schedule import (
    CALCULATION_OBSTACLES,
    calculate_payments,
    create_recalculator,
)
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.money.recalculations import find_calculation_of_month, get_calculation_of_decision
from shared.contracts.calculation import CalculatedPayment, Calculation
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation import CALCULATION_FAILURES
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.rules.evaluation import Unknown


def ends_payments(calculation: Calculation, decided: Calculation) -> bool:
    """Return whether a ground of refusal has come to hold since the decision, or no benefit applies any more."""
    return bool(set(calculation.grounds) - set(decided.grounds) or (decided.what and not calculation.what))


def is_departure_without_payments(case: Case, used: Calculation) -> bool:
    """Return whether the grant departed from `used`, and the formula's payments and figures were not stored.

    Releases before 1.3.0 never stored them. Later ones lack them only if the formula had no result.
    """
    if used.outcome == "grant" or used.departing_payments is not None:
        return False
    decision = case.get_latest_event(ApplicationDetermined)
    return bool(decision and decision.departure) and not ends_payments(used, get_calculation_of_decision(case))


def list_calculated_months(case: Case, gives: Giving, used: Calculation) -> list[date]:
    """Return the formula's months, including those that were left out for another grant."""
    if is_departure_without_payments(case, used):
        calculator = create_recalculator(case, used, used.answers, {}, lambda _: True)
        with suppress(*CALCULATION_FAILURES):
            months = calculator.list_payment_months(get_benefit_definition(case.procedure, gives), used.starts_on)
            return [] if isinstance(months, Unknown) else months
    return [payment.month for payment in used.payments_by_formula]


async def calculate_months_that_may_have_been_zero(
    work: UnitOfWork, case: Case, gives: Giving, months: Iterable[date]
) -> dict[date, Decimal]:
    """If the formula's payments were not stored, a month of zero looks like one that was left out."""
    sums = {}
    for month in (one for one in months if is_departure_without_payments(case, find_calculation_of_month(case, one))):
        entered = await load_entered_reference_amounts(work, case.edition.act.code)
        with suppress(*CALCULATION_OBSTACLES):
            if payment := _calculate_month_again(case, gives, month, entered):
                sums[month] = Decimal(payment.sum)
    return sums


def find_outdated_sums(
    case: Case, gives: Giving, payments: Iterable[CalculatedPayment], entered: OperatorEnteredReferenceAmounts
) -> dict[date, Decimal | None]:
    """Return today's sum for each payment that differs from it, or None if the formula fails now."""
    outdated: dict[date, Decimal | None] = {}
    for payment in payments:
        is_minimum = payment.kept or _may_make_up_promised_total(case, payment)
        try:
            now = _calculate_month_again(case, gives, payment.month, entered)
        except CALCULATION_OBSTACLES:
            if not is_minimum:
                outdated[payment.month] = None
            continue
        difference = Decimal(now.sum) - Decimal(payment.sum) if now and not now.provisional else 0
        if difference > 0 or (difference and not is_minimum):
            outdated[payment.month] = Decimal(payment.sum) + difference
    return outdated


def _may_make_up_promised_total(case: Case, payment: CalculatedPayment) -> bool:
    """A successor's last payment may have been raised, so that its total equals that of the cancelled grant."""
    decision, held = case.get_latest_event(ApplicationDetermined), case.registered.held
    if not (held and held.sum and decision and decision.gives and decision.gives.schedule):
        return False
    return payment == decision.gives.schedule[-1] and Decimal(decision.gives.total) == Decimal(held.sum)


def _calculate_month_again(
    case: Case, gives: Giving, month: date, entered: OperatorEnteredReferenceAmounts
) -> CalculatedPayment | None:
    """Apply only the formula, to the month's answers and today's figures. Raises one of `CALCULATION_OBSTACLES`."""
    used = find_calculation_of_month(case, month)
    calculator = create_recalculator(case, used, used.answers, entered, month.__eq__)
    return next(iter(calculate_payments(case, gives, calculator, used.starts_on)), None)
