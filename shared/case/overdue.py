"""Until when an open step is in time."""

from datetime import datetime

from shared.case.case import Case
from shared.case.progress import OpenStep


def was_completed_on_time(case: Case, open_step: OpenStep, due: datetime, part: str | None = None) -> bool:
    """Whether what is open again was done in time before, while its term ran from the same moment: it isn't overdue.

    Of a step with parts each that is missing counts, or the one that is asked for.
    """
    earlier_completions = [f.step for f in case.events.values() if f.step and f not in case.progress.late_events]
    timely_parts = {
        done.part
        for done in earlier_completions
        if (done.step, done.since) == (open_step.step.code, open_step.since)
        and not done.undone
        and done.happened_at <= due
    }
    return timely_parts.issuperset({part} if part else open_step.missing_parts or {None})


def get_overdue_time(case: Case, open_step: OpenStep, part: str | None = None) -> datetime | None:
    """None: it has no term, or was once done in time."""
    deadline = case.calculate_deadline(open_step)
    return deadline.at if deadline and not was_completed_on_time(case, open_step, deadline.at, part) else None


def get_earliest_deadline(case: Case, open_step: OpenStep, part: str | None = None) -> datetime | None:
    """Until when it can end in some way in time: an outcome may be due sooner, or alone have a term."""
    due, outcome_deadlines = (
        get_overdue_time(case, open_step, part),
        case.calculate_outcome_deadlines(open_step).values(),
    )
    return min([*([due] if due else []), *(deadline.at for deadline in outcome_deadlines)], default=None)
