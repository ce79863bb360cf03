"""Evaluates an obligation for one grant: its last day, whether it is breached, and what is then to be returned."""

from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import NamedTuple

from shared.calendar.deadline import ONE_DAY
from shared.contracts.calculation import ExplainedSum, ExplanationLine, LineKind
from shared.procedure.benefits import StatedAmount
from shared.procedure.calculator import Calculator
from shared.procedure.explanation_lines import build_explanation_lines
from shared.procedure.obligations import Obligation
from shared.rules.evaluation import Outcome, Unknown
from shared.rules.expression import Name
from shared.rules.functions import find_end_of_period
from shared.rules.numbers import round_half_up
from shared.rules.parsing import parse_expression
from shared.rules.working import write_value
from shared.texts.amounts import TENGE_DECIMAL_PLACES

MAX_REVIEWS = 300


class BreachFinding(NamedTuple):
    """`is_breached` is None while answers are missing. `repay` is set after a breach, if the act has a formula for it."""

    is_breached: bool | None
    repay: Decimal | None = None


def list_applying_obligations(calculator: Calculator) -> list[Obligation]:
    return [one for one in calculator.procedure.obligations if not calculator.is_ruled_out(one.when)]


def calculate_last_day(calculator: Calculator, obligation: Obligation) -> date | None:
    """Return None while it is unknown, for example before the payment. Raise CalculationFailed."""
    day = calculator.evaluate(obligation.code, parse_expression(obligation.until)).value
    return day if isinstance(day, date) else None


def list_review_days(obligation: Obligation, signed: date, last_day: date) -> list[date]:
    days: list[date] = []
    day = signed
    while obligation.every and len(days) < MAX_REVIEWS - 1:
        day = find_end_of_period(day + ONE_DAY, obligation.every)
        if day >= last_day:
            break
        days.append(day)
    return [*days, last_day]


def check_breach(calculator: Calculator, obligation: Obligation) -> BreachFinding:
    """`repay` is at most the granted sum. Raise CalculationFailed or ReferenceAmountNotSet."""
    if obligation.breach is None:
        return BreachFinding(False)
    holds = calculator.evaluate(obligation.code, parse_expression(obligation.breach)).value
    if isinstance(holds, Unknown):
        return BreachFinding(None)
    if not holds or obligation.repay is None:
        return BreachFinding(bool(holds))
    repay = calculator.calculate_tenge(obligation.code, StatedAmount(amount=obligation.repay, assumed=True))
    if isinstance(repay, Unknown):
        return BreachFinding(True)
    granted = calculator.grant.granted
    return BreachFinding(True, repay if granted is None else min(repay, round_half_up(granted, TENGE_DECIMAL_PLACES)))


def explain_repayment(calculator: Calculator, obligation: Obligation) -> ExplainedSum | None:
    """Return what `repay` gives before it is capped, or None if that is unknown. Raise as `check_breach` does."""
    if obligation.breach is None or obligation.repay is None:
        return None
    breach = calculator.evaluate(obligation.code, parse_expression(obligation.breach))
    repay = calculator.evaluate(obligation.code, parse_expression(obligation.repay))
    if not isinstance(repay.value, Fraction):
        return None
    outcomes: dict[LineKind, list[Outcome]] = {"rule": calculator.evaluator.trace, "breach": [breach], "repay": [repay]}
    lines, omitted = build_explanation_lines(calculator.procedure, outcomes, is_indexed=False)
    return ExplainedSum(
        sum=f"{round_half_up(repay.value, TENGE_DECIMAL_PLACES):.2f}",
        figures=tuple(calculator.figures.values()),
        lines=(*_name_inputs([*calculator.evaluator.trace, repay], calculator), *lines),
        omitted_lines=omitted,
    )


def _name_inputs(outcomes: list[Outcome], calculator: Calculator) -> list[ExplanationLine]:
    """A line's arithmetic has bare numbers, so each answer and each fact of the grant that it reads gets a line."""
    rules = calculator.procedure.rule_set
    values = {
        node.name: value
        for outcome in outcomes
        for node, value in outcome.values.items()
        if outcome.row is None and isinstance(node, Name) and isinstance(value, Fraction | date)
    }
    return [
        ExplanationLine(kind="rule", code=name, value=write_value(value, name))
        for name, value in values.items()
        if name not in rules.rules and not rules.is_figure(name)
    ]
