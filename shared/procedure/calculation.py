"""Works out what a procedure's rules advise for an application: the grounds that hold, and the payments."""

from contextlib import suppress
from datetime import date
from decimal import Decimal

from shared.contracts.calculation import CalculatedPayment, Calculation, LineKind
from shared.procedure.benefits import BenefitDefinition
from shared.procedure.calculator import Calculator
from shared.procedure.explanation_lines import build_explanation_lines
from shared.procedure.figures import ReferenceAmountNotSet
from shared.rules.evaluation import CalculationFailed, Outcome, Period, Unknown, merge_unknowns
from shared.rules.parsing import parse_expression

CALCULATION_FAILURES = (CalculationFailed, ReferenceAmountNotSet)


def calculate_grant(calculator: Calculator, what: str | None = None, starts_on: date | None = None) -> Calculation:
    """Calculate the benefit `what`, or the first that applies. Use a new calculator for each call.

    Raise CalculationFailed or ReferenceAmountNotSet.
    """
    procedure = calculator.procedure
    benefit, conditions = _select_benefit(calculator, what, starts_on)
    period = _find_period_of_conditions(calculator, benefit, starts_on)
    grounds = [
        calculator.evaluate(ground.code, parse_expression(ground.when), ground.paragraph, period)
        for ground in procedure.refusal_grounds
        if ground.when is not None
    ]
    is_benefit_known = not any(isinstance(condition.value, Unknown) for condition in conditions)
    is_refused = any(ground.value is True for ground in grounds) or (procedure.gives is not None and benefit is None)
    payable = benefit if is_benefit_known else None
    due, missing = ([], ()) if is_refused else _find_payments(calculator, payable, starts_on, [*grounds, *conditions])
    outcomes: dict[LineKind, list[Outcome]] = {
        "rule": calculator.evaluator.trace,
        "ground": grounds,
        "benefit": conditions,
    }
    outcomes["payment"] = [] if missing else calculator.amounts
    lines, omitted = build_explanation_lines(procedure, outcomes, is_indexed=bool(benefit and benefit.indexed))
    return Calculation(
        received=calculator.received,
        decided=calculator.decided,
        starts_on=starts_on,
        what=payable.code if payable else None,
        outcome="refuse" if is_refused else "incomplete" if missing else "grant",
        grounds=tuple(ground.formula.code for ground in grounds if ground.value is True),
        excluded_grounds=tuple(ground.formula.code for ground in grounds if ground.value is False),
        missing=missing,
        payments=tuple(due),
        total=f"{sum((Decimal(payment.sum) for payment in due), Decimal(0)):.2f}",
        answers=_select_typed_answers(calculator),
        figures=tuple(calculator.figures.values()),
        lines=lines,
        omitted_lines=omitted,
    )


def describe_failed_calculation(calculator: Calculator, what: str | None, starts_on: date | None) -> Calculation:
    """Keep the answers for which the rules had no result, so that the benefit can be recalculated later."""
    return Calculation(
        received=calculator.received,
        decided=calculator.decided,
        starts_on=starts_on,
        what=what,
        outcome="incomplete",
        answers=_select_typed_answers(calculator),
    )


def find_excluded_grounds(calculator: Calculator) -> set[str]:
    """Return the grounds of refusal whose conditions are false. A formula that fails excludes nothing."""
    return {code for code, holds in check_grounds(calculator).items() if not holds}


def check_grounds(calculator: Calculator) -> dict[str, bool]:
    """Return whether each ground's condition holds, by code. A condition without a result is left out."""
    benefit = None
    with suppress(*CALCULATION_FAILURES):
        benefit, _ = _select_benefit(calculator, None, None)
    period = _find_period_of_conditions(calculator, benefit, None)
    results = {}
    for ground in calculator.procedure.refusal_grounds:
        with suppress(*CALCULATION_FAILURES):
            holds = ground.when and calculator.evaluate(ground.code, parse_expression(ground.when), None, period).value
            if isinstance(holds, bool):
                results[ground.code] = holds
    return results


def check_benefit_condition(calculator: Calculator, benefit: BenefitDefinition) -> bool | Unknown:
    """Raise one of `CALCULATION_FAILURES`."""
    _, conditions = _select_benefit(calculator, benefit.code, None)
    holds = conditions[0].value if conditions else True
    return holds if isinstance(holds, Unknown) else bool(holds)


def _select_typed_answers(calculator: Calculator) -> dict[str, str]:
    return {path: answer for path, answer in calculator.answers.items() if calculator.procedure.form.find_field(path)}


def _find_payments(
    calculator: Calculator, benefit: BenefitDefinition | None, starts_on: date | None, conditions: list[Outcome]
) -> tuple[list[CalculatedPayment], tuple[str, ...]]:
    """Return the payments above zero, or else the answers that they and the conditions lack."""
    payments = calculator.calculate_payments(benefit, starts_on) if benefit else []
    results = [condition.value for condition in conditions]
    if (unknown := merge_unknowns([*results, payments] if isinstance(payments, Unknown) else results)) is not None:
        return [], unknown.missing
    assert isinstance(payments, list)
    return [payment for payment in payments if Decimal(payment.sum)], ()


def _select_benefit(
    calculator: Calculator, what: str | None, starts_on: date | None
) -> tuple[BenefitDefinition | None, list[Outcome]]:
    """Return the first candidate that is not ruled out, with the conditions that were evaluated up to it."""
    gives, conditions = calculator.procedure.gives, list[Outcome]()
    for benefit in () if gives is None else gives.what if what is None else [gives.get_benefit(what)]:
        if benefit.when is None:
            return benefit, conditions
        period = _find_period_of_conditions(calculator, benefit, starts_on)
        conditions.append(calculator.evaluate(benefit.code, parse_expression(benefit.when), benefit.paragraph, period))
        if conditions[-1].value is not False:
            return benefit, conditions
    return None, conditions


def _find_period_of_conditions(
    calculator: Calculator, benefit: BenefitDefinition | None, starts_on: date | None
) -> Period:
    if benefit and benefit.indexed:
        return calculator.period._replace(figures_on=calculator.find_first_month(benefit, starts_on))
    return calculator.period
