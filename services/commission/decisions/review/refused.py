"""Finds the refusals that the calculation would not advise with today's figures."""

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
from shared.procedure.calculation import CALCULATION_FAILURES, calculate_grant
from shared.procedure.calculator import Calculator


def find_calculation_behind_refusal(case: Case) -> Calculation | None:
    """Return the calculation that the case's refusal followed, if it used a figure. A body's is in its announcement.

    A calculation that failed may have lacked a figure, so it counts too, unless the refusal did not depend on it.
    """
    if case.is_erased or not case.procedure.is_calculated or (decision := find_last_decision(case)) is None:
        return None
    if not (decision.step and decision.step.outcome == "refused"):
        return None
    match refusal := decision.body:
        case ApplicationDetermined() | ApplicationRefused():
            used = refusal.calculation
        case ApplicationDecided() if hearing := find_latest_hearing(case):
            used = hearing.intent.calculation
        case _:
            return None
    if used and _has_failed(used):
        calculated = {ground.code for ground in case.procedure.refusal_grounds if ground.when}
        is_deliberate = isinstance(refusal, ApplicationDetermined) and refusal.departure
        return used if (refusal.ground in calculated or not calculated) and not is_deliberate else None
    if not (used and used.figures and _gives_nothing(case, used)):
        return None
    return used if not used.grounds or refusal.ground in used.grounds else None


async def find_causes_of_refusal(work: UnitOfWork, case: Case, used: Calculation) -> list[Cause]:
    """A refusal is reviewed from the end of its case, when the head can cancel it."""
    ended = case.progress.ended
    if not (ended and ended.outcome == "refused") or find_decision_cancelled_event(case):
        return []
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    changed = find_changed_figures(used, entered)
    if not (changed or _has_failed(used)):
        return []
    try:
        advice = calculate_grant(Calculator(case.edition, used.answers, used.received, used.decided, entered))
    except CALCULATION_FAILURES:
        return []
    if _gives_nothing(case, advice):
        return []
    months = [used.received.replace(day=1)]
    if _has_failed(used):
        figures = {f"{figure.code} {figure.tenge}" for figure in advice.figures if figure.day <= used.decided}
        cause = Cause("refusal-not-calculated", " ".join(sorted(figures)), {months[0]: {}})
        return [cause] if advice.outcome == "grant" or _is_ground_ruled_out(case, advice) else []
    causes = (build_figure_cause("refusal-outdated", figure, tenge, months) for figure, tenge in changed.items())
    return list({cause.key: cause for cause in causes}.values())


def _is_ground_ruled_out(case: Case, advice: Calculation) -> bool:
    decision = find_last_decision(case)
    return decision is not None and dict(decision.body)["ground"] in advice.excluded_grounds


def _has_failed(calculation: Calculation) -> bool:
    return calculation.outcome == "incomplete" and not calculation.missing


def _gives_nothing(case: Case, calculation: Calculation) -> bool:
    """A formula that comes to zero leads to a refusal too."""
    rules = case.procedure.gives
    if calculation.outcome == "grant" and rules and calculation.what:
        return rules.get_benefit(calculation.what).has_schedule and not calculation.payments
    return calculation.outcome == "refuse"
