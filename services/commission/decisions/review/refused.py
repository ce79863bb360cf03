"""Finds the refusals that the calculation would not advise with today's figures."""

from typing import NamedTuple

from services.commission.decisions.review.causes import Cause
from services.commission.decisions.review.figures import build_figure_cause, find_changed_figures
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.successors import find_decision_cancelled_event, find_last_decision
from shared.contracts.calculation import Calculation
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined
from shared.contracts.intake import ApplicationRefused
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation import CALCULATION_FAILURES, calculate_grant, check_grounds
from shared.procedure.calculator import Calculator


class CalculatedRefusal(NamedTuple):
    ground: str | None
    calculation: Calculation


def find_calculated_refusal(case: Case) -> CalculatedRefusal | None:
    """Return the case's refusal, if it followed a calculation that used a figure.

    A calculation that failed may have lacked a figure, so it counts too, unless the refusal did not depend on it.
    """
    if case.is_erased or not case.procedure.is_calculated or (decision := find_last_decision(case)) is None:
        return None
    if not (decision.step and decision.step.outcome == "refused"):
        return None
    match refusal := decision.body:
        case ApplicationDetermined() | ApplicationRefused():
            used = refusal.calculation
        case ApplicationDecided():
            hearing = find_latest_hearing(case)  # A vote of an earlier release has no calculation of its own.
            used = refusal.calculation or (hearing.intent.calculation if hearing else None)
        case _:
            return None
    if used is None:
        return None
    if _has_failed(used):
        grounds = {ground.code for ground in case.procedure.refusal_grounds if ground.when}
        was_followed = not (isinstance(refusal, ApplicationDetermined) and refusal.departure)
    else:
        grounds, was_followed = set(used.grounds), bool(used.figures) and _gives_nothing(case, used)
    if was_followed and (not grounds or refusal.ground in grounds):
        return CalculatedRefusal(refusal.ground, used)
    return None


async def find_causes_of_refusal(work: UnitOfWork, case: Case, refusal: CalculatedRefusal) -> list[Cause]:
    """A refusal is reviewed from the end of its case, when the head can cancel it."""
    ended, used = case.progress.ended, refusal.calculation
    if not (ended and ended.outcome == "refused") or find_decision_cancelled_event(case):
        return []
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    calculator = Calculator(case.edition, used.answers, used.received, used.decided, entered)
    changed = find_changed_figures(used, entered)
    if not ((changed or _has_failed(used)) and _speaks_against_refusal(case, refusal, calculator)):
        return []
    months = [used.received.replace(day=1)]
    if _has_failed(used):
        figures = {f"{one.code} {one.tenge}" for one in calculator.figures.values() if one.day <= used.decided}
        return [Cause("refusal-not-calculated", " ".join(sorted(figures)), {months[0]: {}})]
    causes = (build_figure_cause("refusal-outdated", figure, tenge, months) for figure, tenge in changed.items())
    return list({cause.key: cause for cause in causes}.values())


def _speaks_against_refusal(case: Case, refusal: CalculatedRefusal, calculator: Calculator) -> bool:
    """A ground can cease to hold although the sum of a later month has no result."""
    holds = check_grounds(calculator)  # A failed payment would leave provisional figures in the calculator.
    try:
        advice = calculate_grant(calculator)
    except CALCULATION_FAILURES:
        return holds.get(refusal.ground or "") is False and not any(holds.values())
    if _gives_nothing(case, advice):
        return False
    return (
        not _has_failed(refusal.calculation) or advice.outcome == "grant" or refusal.ground in advice.excluded_grounds
    )


def _has_failed(calculation: Calculation) -> bool:
    return calculation.outcome == "incomplete" and not calculation.missing


def _gives_nothing(case: Case, calculation: Calculation) -> bool:
    """A formula that comes to zero leads to a refusal too."""
    rules = case.procedure.gives
    if calculation.outcome == "grant" and rules and calculation.what:
        return rules.get_benefit(calculation.what).has_schedule and not calculation.payments
    return calculation.outcome == "refuse"
