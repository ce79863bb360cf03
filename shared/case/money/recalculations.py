"""Reads a benefit as it stands after its recalculations, and the calculations that its months rest on."""

from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from typing import TypeGuard
from uuid import UUID

from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.contracts.calculation import Calculation
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.intake import Relative
from shared.contracts.people import ListRecalculated
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.takeover import BenefitTakenOver
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.texts.languages import Language
from shared.texts.texts import format_month


def is_recalculation_by_official(event: object) -> TypeGuard[BenefitRecalculated]:
    return isinstance(event, BenefitRecalculated) and not event.is_indexation


def list_recalculations(case: Case) -> list[BenefitRecalculated]:
    """Return the recalculations of the latest decision, oldest first."""
    events = (e for e in case.events.values() if isinstance(e.body, BenefitRecalculated | ApplicationDetermined))
    found: list[BenefitRecalculated] = []
    for event in sorted(events, key=lambda event: event.version):
        found = [*found, event.body] if isinstance(event.body, BenefitRecalculated) else []
    return found


def get_current_benefit(case: Case) -> Giving | None:
    """Return the benefit that the latest decision granted, with the payments of its latest recalculation."""
    decision = case.get_latest_event(ApplicationDetermined)
    if decision is None or decision.gives is None:
        return None
    if decision.gives.people:
        return (case.get_latest_event(ListRecalculated) or decision).gives
    recalculations = list_recalculations(case) if decision.gives.schedule or decision.gives.figure else []
    return recalculations[-1].gives or decision.gives if recalculations else decision.gives


def get_benefit_of_list(case: Case) -> Giving:
    """The list must have been granted. Its benefit is public, and outlives an erasure."""
    gives = get_current_benefit(case)
    assert gives
    return gives


def list_calculations_in_force(case: Case) -> dict[date, Calculation]:
    """Return the calculations of the decision and of later changes of the answers, by the month from which each applies.

    Each applies until the next one's month, whichever of them was made first. One from before a late start applies
    only until that start.
    """
    decision = case.get_latest_event(ApplicationDetermined)
    in_force = {date.min: decision.calculation} if decision and decision.calculation else {}
    if isinstance(decision, BenefitTakenOver) and decision.gives and decision.gives.schedule:
        in_force[date.min] = _build_calculation_without_answers(case, decision, decision.gives)
    for change in filter(is_recalculation_by_official, list_recalculations(case)):
        if change.calculation and change.since:
            in_force[change.since] = change.calculation
    if (start := find_late_start(case)) and any(date.min < since < start for since in in_force):
        in_force.setdefault(start, in_force[date.min])
    return dict(sorted(in_force.items()))


def _build_calculation_without_answers(case: Case, decision: BenefitTakenOver, gives: Giving) -> Calculation:
    """An imported benefit was calculated elsewhere. A recalculation still needs its days."""
    received = case.calendar.to_local_date(case.applied_at)
    has_rows = case.household and case.procedure.form.household_rows
    return Calculation(
        received=max(received, gives.first) if gives.every else received,
        decided=case.calendar.to_local_date(decision.happened_at),
        starts_on=gives.first,
        what=gives.what,
        outcome="incomplete",
        answers={HOUSEHOLD_ROWS_CODE: str(len(case.household) + 1)} if has_rows else {},
    )


def find_last_imported_month(case: Case) -> date | None:
    """Return the month with which an imported calculated benefit ends, whatever its act would allow."""
    decision = case.get_latest_event(ApplicationDetermined)
    schedule = decision.gives.schedule if isinstance(decision, BenefitTakenOver) and decision.gives else None
    return schedule[-1].month if schedule else None


def has_imported_sum(case: Case, month: date) -> bool:
    """Return whether the month's sum is still that of the office's table, and so rests on no answers."""
    is_recalculated = any(date.min < since <= month for since in list_calculations_in_force(case))
    return find_last_imported_month(case) is not None and not is_recalculated


def find_late_start(case: Case) -> date | None:
    """Return a calculated benefit's first month, if other grants covered somebody in the months before it."""
    decision = case.get_latest_event(ApplicationDetermined)
    if not (decision and decision.calculation and decision.gives and decision.gives.every):
        return None
    start = decision.calculation.starts_on
    return start if start and start > decision.calculation.received else None


def list_months_lost_to_late_start(case: Case, gives: Giving) -> list[date]:
    """A benefit with a fixed number of payments loses none, because it also ends later."""
    start = find_late_start(case)
    if not (start and gives.every and case.procedure.gives) or case.procedure.gives.get_benefit(gives.what).times:
        return []
    applied_in = get_calculation_of_decision(case).received.replace(day=1)
    months: list[date] = []
    while (start := add_months(start, -PAYMENT_INTERVAL_MONTHS[gives.every])) >= applied_in:
        months.insert(0, start)
    return months


def list_period_starts(case: Case) -> list[date]:
    """Return the months from which the answers differ, in order. The application's period starts with `date.min`."""
    return sorted({date.min, find_late_start(case) or date.min, *list_calculations_in_force(case)})


def find_household_of_month(case: Case, month: date) -> tuple[Relative, ...]:
    """Return the people other than the applicant whom this month's sum was calculated for."""
    changes = {one.since: one for one in filter(is_recalculation_by_official, list_recalculations(case)) if one.since}
    since = max(start for start in list_period_starts(case) if start <= month) if changes else date.min
    listed = changes[since].household if since in changes else None
    return case.household if listed is None else listed


def find_calculation_of_month(case: Case, month: date) -> Calculation:
    """Return the calculation whose answers apply in this month. The case's decision must have stored one."""
    return [one for since, one in list_calculations_in_force(case).items() if since <= month][-1]


def get_calculation_of_decision(case: Case) -> Calculation:
    """The case's decision must have stored one."""
    return list_calculations_in_force(case)[date.min]


def describe_recalculated_months(case: Case, language: Language) -> tuple[str, ...]:
    """Name the first month of each recalculation that is in force."""
    months = {one.since for one in filter(is_recalculation_by_official, list_recalculations(case)) if one.since}
    return tuple(format_month(since, language) for since in sorted(months))


def iter_raises(events: Iterable[ApplicationDetermined | BenefitRecalculated]) -> Iterator[tuple[int, Giving, Giving]]:
    """Yield the index of each official's recalculation that raised the total, with the benefit before and after it."""
    before = None
    for index, event in enumerate(events):
        after = event.gives
        if is_recalculation_by_official(event) and before and after and Decimal(after.total) > Decimal(before.total):
            yield index, before, after
        before = after


def list_signed_recalculations(case: Case) -> list[tuple[BenefitRecalculated, UUID | None]]:
    """Return the recalculations that have a decision of their own, oldest first, each with its signer."""
    events = sorted(case.events.values(), key=lambda event: event.version)
    return [(e.body, e.author) for e in events if is_recalculation_by_official(e.body) and not e.body.is_carried_on]
