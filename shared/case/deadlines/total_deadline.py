"""Calculates the overall deadline of a case from the legal act's time limit for the whole procedure.

That time limit does not run during pauses or while the case waits for the applicant.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from shared.calendar.deadline import CalculatedDeadline, TimeLimitPause, compute_deadline
from shared.calendar.explanation import format_utc
from shared.case.case import Case, encode_deadline_reasons
from shared.contracts.common import Because

BRING_DOCUMENTS_STEP_KIND = "bring"
"""The kind of step in which the applicant has to bring documents."""


def calculate_overall_case_deadline(
    case: Case, moments: Mapping[str, datetime], pauses: Sequence[TimeLimitPause] = ()
) -> CalculatedDeadline | None:
    """Return the overall deadline by which the whole case must be completed.

    Return None unless the act sets a total time limit that starts at one of the registration's `moments`, such as the
    receipt or the close of the call.
    """
    total = case.procedure.total
    if total is None or (start := moments.get(total.runs_from.moment or "")) is None:
        return None
    return compute_deadline(start, total.term, case.calendar, pauses)


def get_overall_case_deadline(case: Case) -> tuple[datetime | None, tuple[Because, ...]]:
    """Return the overall deadline by which the whole case must be completed, and how it was calculated.

    It is the deadline from the registration, unless the case has been paused or the calendar has changed since. Then it
    is recalculated, and the reasons say so. Earlier releases stored no deadline that runs from the close of a call.
    """
    registration = case.registered
    calendar_version = next(
        (b.params["version"] for b in registration.total_because if b.code == "calendar"), case.calendar.version
    )
    calendar_changed = calendar_version != case.calendar.version
    pauses = _collect_pauses_of_overall_time_limit(case)
    is_stored_current = registration.total_due and not (calendar_changed or pauses)
    if is_stored_current or not (deadline := calculate_overall_case_deadline(case, registration.moments, pauses)):
        return registration.total_due, registration.total_because
    if not calendar_changed or registration.total_due in (None, deadline.at):
        return deadline.at, encode_deadline_reasons(deadline)
    recomputed_reason = Because(
        code="recomputed", params={"was": format_utc(registration.total_due), "version": calendar_version}
    )
    return deadline.at, (*encode_deadline_reasons(deadline), recomputed_reason)


def _collect_pauses_of_overall_time_limit(case: Case) -> tuple[TimeLimitPause, ...]:
    return tuple(
        sorted(
            [*case.progress.pauses, *_iter_periods_waiting_for_applicant(case)],
            key=lambda pause: (pause.start, pause.end),
        )
    )


def _iter_periods_waiting_for_applicant(case: Case) -> Iterator[TimeLimitPause]:
    """Yield each period in which the case waited for the applicant to bring documents.

    A period ends no later than the applicant's deadline.
    """
    for step in case.get_steps_of_kind(BRING_DOCUMENTS_STEP_KIND):
        if done := case.progress.get_step_completion(step.code):
            step_done = done.events[-1].step
            since, until = (
                (step_done.since, step_done.due and min(step_done.due, step_done.happened_at))
                if step_done
                else (None, None)
            )
        elif open_step := case.progress.get_open_step(step.code):
            deadline = case.calculate_deadline(open_step)
            since, until = open_step.since, deadline.at if deadline else None
        else:
            continue
        if since and until and since < until:
            yield TimeLimitPause(start=since, end=until)
