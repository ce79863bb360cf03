"""Calculates when an open step becomes overdue."""

from datetime import datetime

from shared.case.case import Case
from shared.case.progress import OpenStep


def was_reopened_step_completed_on_time(
    case: Case, open_step: OpenStep, due: datetime, part: str | None = None
) -> bool:
    """Return whether a reopened step had been completed on time before it was reopened.

    Such a step does not count as overdue. An earlier completion counts only if its time limit started at the same time
    as the current one.

    A step can have several parts, such as one per signer. If `part` is given, only that part is checked. Otherwise
    every missing part is checked.
    """
    earlier_completions = [e.step for e in case.events.values() if e.step and e not in case.progress.late_events]
    timely_parts = {
        done.part
        for done in earlier_completions
        if (done.step, done.since) == (open_step.step.code, open_step.since)
        and not done.undone
        and done.happened_at <= due
    }
    return timely_parts.issuperset({part} if part else open_step.missing_parts or {None})


def get_time_when_step_becomes_overdue(case: Case, open_step: OpenStep, part: str | None = None) -> datetime | None:
    """Return the time after which the step is overdue, or None if it has no time limit or was once completed on
    time.
    """
    deadline = case.calculate_deadline(open_step)
    return (
        deadline.at
        if deadline and not was_reopened_step_completed_on_time(case, open_step, deadline.at, part)
        else None
    )


def get_earliest_deadline(case: Case, open_step: OpenStep, part: str | None = None) -> datetime | None:
    """Return the earliest of a step's deadlines, which can differ by outcome (such as refusal).

    One outcome, such as refusal, can have a shorter time limit than the others, or be the only outcome with a time
    limit.
    """
    due, outcome_deadlines = (
        get_time_when_step_becomes_overdue(case, open_step, part),
        case.calculate_outcome_deadlines(open_step).values(),
    )
    return min([*([due] if due else []), *(deadline.at for deadline in outcome_deadlines)], default=None)
