"""Calculates a benefit whose payments may differ, month by month, from the answers of its case."""

from collections.abc import Callable, Iterable, Mapping, Set
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.refusals import AnswersMissing, BenefitAmountAboveMaximum
from shared.calendar.deadline import add_months
from shared.case.award import find_day_of_vote
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.successors import get_year_that_grant_counts_for
from shared.contracts.calculation import CalculatedPayment, Calculation, FigureUsed
from shared.contracts.commission import Giving, Proposed
from shared.procedure.basics import TrilingualName
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS, BenefitDefinition
from shared.procedure.calculator import Calculator
from shared.procedure.explanation import describe_answer_path
from shared.procedure.figures import OperatorEnteredReferenceAmounts, ReferenceAmountNotSet
from shared.procedure.format import Procedure
from shared.rules.evaluation import CalculationFailed, Unknown
from shared.texts.languages import LANGUAGES

MAX_NAMED_MISSING_ANSWERS = 10
CALCULATION_OBSTACLES = (ReferenceAmountNotSet, CalculationFailed, AnswersMissing, BenefitAmountAboveMaximum)
"""A page that only shows a benefit's sum leaves it out after one of these."""


def calculate_scheduled_benefit(
    case: Case,
    proposal: Proposed,
    calculator: Calculator,
    first: date,
    covered: Set[date],
    stated: Decimal | None = None,
    advice: Calculation | None = None,
) -> Giving:
    """Leave out the months that other grants have `covered`. A `stated` sum replaces the formula in every payment.

    Raises one of `CALCULATION_OBSTACLES`.
    """
    definition = get_benefit_definition(case.procedure, proposal)
    if _is_successor_without_free_month(case, definition, calculator, first, covered):
        payments = []
    elif stated:
        payments = _state_payments(case, definition, calculator, first, stated)
    else:
        payments = calculate_payments(case, proposal, calculator, first, advice)
    payments = select_payable_months(case, definition, payments, covered)
    if definition.up_to and definition.amount is not None and not stated:
        most = max((Decimal(payment.sum) for payment in payments), default=Decimal(0))
        if 0 < most < Decimal(proposal.count):
            raise BenefitAmountAboveMaximum(most=most, paragraph=definition.paragraph)
    unpaid = Giving(
        what=proposal.what, count=proposal.count, sum="0.00", total="0.00", first=first, every=definition.every
    )
    return replace_schedule(unpaid, payments)


def _is_successor_without_free_month(
    case: Case, definition: BenefitDefinition, calculator: Calculator, first: date, covered: Set[date]
) -> bool:
    """It cannot be refused, so a failing formula must not block it."""
    months = calculator.list_payment_months(definition, first) if case.registered.held and covered else None
    return isinstance(months, list) and set(months) <= covered


def _state_payments(
    case: Case, definition: BenefitDefinition, calculator: Calculator, first: date, stated: Decimal
) -> list[CalculatedPayment]:
    if isinstance(months := calculator.list_payment_months(definition, first), Unknown):
        raise build_answers_missing_error(case, months.missing)
    return [CalculatedPayment(month=month, sum=f"{stated:.2f}", stated=True) for month in months]


def find_first_free_month(case: Case, covered: Set[date]) -> date:
    first = case.calendar.to_local_date(case.applied_at).replace(day=1)
    while first in covered:
        first = add_months(first, 1)
    return first


def calculate_payments(
    case: Case, proposal: Proposed, calculator: Calculator, first: date | None, advice: Calculation | None = None
) -> list[CalculatedPayment]:
    """Return the payments, including those of zero. With `up_to`, none exceeds the proposal or its month's ceiling.

    The `advice` for the same benefit, answers and months saves calculating again. Its payments of zero stay left out.
    """
    definition, count = get_benefit_definition(calculator.procedure, proposal), Decimal(proposal.count)
    if definition.amount is None:
        definition = definition.model_copy(update={"mci" if definition.mci else "tenge": count})
    advised = advice if advice and advice.outcome == "grant" and definition.amount is not None else None
    payments = list(advised.payments) if advised else calculator.calculate_payments(definition, first)
    if isinstance(payments, Unknown):
        raise build_answers_missing_error(case, payments.missing)
    if definition.up_to and definition.amount is not None:
        return [p.model_copy(update={"sum": f"{min(Decimal(p.sum), count):.2f}"}) for p in payments]
    return payments


def add_departing_payments(
    advice: Calculation, payments: Iterable[CalculatedPayment], figures: Iterable[FigureUsed]
) -> Calculation:
    """A grant that departs from the advice is indexed and reviewed like any other, by its payments and their figures."""
    if advice.outcome == "grant":
        return advice
    due = tuple(payment for payment in payments if Decimal(payment.sum))
    used = tuple(dict.fromkeys((*advice.figures, *figures)))
    return advice.model_copy(update={"departing_payments": due, "figures": used})


def select_payable_months(
    case: Case, definition: BenefitDefinition, payments: Iterable[CalculatedPayment], covered: Set[date]
) -> list[CalculatedPayment]:
    if definition.every is None:
        return list(payments)
    span, last_year = range(PAYMENT_INTERVAL_MONTHS[definition.every]), _find_last_year(case, definition)
    return [
        payment
        for payment in payments
        if payment.month.year <= last_year and covered.isdisjoint(add_months(payment.month, n) for n in span)
    ]


def _find_last_year(case: Case, definition: BenefitDefinition) -> int:
    """A benefit without an end of its own does not gain a year because its decision came after New Year."""
    if not definition.ends_with_year:
        return date.max.year
    if case.registered.anew_of:
        return get_year_that_grant_counts_for(case, case.registered.happened_at)
    return (find_day_of_vote(case) or date.max).year


def replace_schedule(benefit: Giving, payments: Iterable[CalculatedPayment]) -> Giving:
    """Return the benefit with these payments, without those of zero."""
    schedule = tuple(sorted((payment for payment in payments if Decimal(payment.sum)), key=lambda p: p.month))
    total = sum((Decimal(payment.sum) for payment in schedule), Decimal(0))
    first = {"sum": schedule[0].sum, "first": schedule[0].month} if schedule else {"sum": "0.00"}
    return benefit.model_copy(
        update={"schedule": schedule, "payments": len(schedule), "total": f"{total:.2f}", **first}
    )


def raise_to_cancelled_grant(benefit: Giving, cancelled: Giving, least: Decimal) -> Giving:
    """Keep the higher payments of the `cancelled` decision if the benefit falls short of the total that it promised.

    A complaint must not make the result worse, and no official can choose a formula's sum. A kept payment can only rise.
    """
    if Decimal(benefit.total) >= least or benefit.what != cancelled.what or not cancelled.schedule:
        return benefit
    earlier = (payment.model_copy(update={"provisional": False, "kept": True}) for payment in cancelled.schedule)
    if benefit.every is None:
        return replace_schedule(
            benefit, [next(earlier).model_copy(update={"month": benefit.first, "sum": f"{least:.2f}"})]
        )
    highest = {p.month: p for p in sorted((*earlier, *(benefit.schedule or ())), key=lambda p: Decimal(p.sum))}
    if (rest := least - sum(Decimal(payment.sum) for payment in highest.values())) > 0:  # It was indexed down since.
        last = max(highest)
        raised = f"{Decimal(highest[last].sum) + rest:.2f}"
        highest[last] = CalculatedPayment(month=last, sum=raised, kept=highest[last].kept)
    return replace_schedule(benefit, highest.values())


def create_recalculator(
    case: Case,
    used: Calculation,
    answers: Mapping[str, str],
    entered: OperatorEnteredReferenceAmounts,
    is_month_wanted: Callable[[date], bool],
) -> Calculator:
    """Return a calculator for some months only. It keeps the days of the calculation that the grant has `used`."""
    calculator = Calculator(case.edition, answers, used.received, used.decided, entered)
    calculator.is_month_wanted = is_month_wanted
    return calculator


def build_answers_missing_error(case: Case, paths: Iterable[str]) -> AnswersMissing:
    named = list(paths)[:MAX_NAMED_MISSING_ANSWERS]
    fields = [describe_answer_in_all_languages(case.procedure, path) for path in named]
    return AnswersMissing(fields=fields, number=case.registered.number)


def describe_answer_in_all_languages(procedure: Procedure, path: str) -> TrilingualName:
    return TrilingualName(**{language: describe_answer_path(procedure, path, language) for language in LANGUAGES})
