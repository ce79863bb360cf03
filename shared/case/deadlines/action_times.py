"""Measures how much working time each completed action of a case took."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from shared.calendar.deadline import measure_working_time
from shared.case.case import Case
from shared.case.deadlines.timeline import get_timeline_action_state
from shared.case.progress import StepCompletion


class ActionDuration(NamedTuple):
    """A completed action of a procedure, and how much of the office's working time it took."""

    action: str
    done_at: datetime
    working_time: timedelta


def list_action_durations(case: Case) -> list[ActionDuration]:
    """Return how much working time each completed action of the case took, in the order in which the act lists them.

    Pauses of the time limits do not count. A step that was repeated counts until its last completion. The registration
    is left out, because no case waits for it.
    """
    times = []
    for action in case.procedure.actions:
        done = [c for c in case.progress.done if c.action is action and not (c.step.automatic or c.passed_at)]
        periods = sorted((opened_at, c.at) for c in done if (opened_at := _find_when_step_became_open(case, c)))
        if periods and get_timeline_action_state(case, action) == "done":
            spans = (
                measure_working_time(*p, case.calendar, case.progress.pauses)
                for p in _remove_overlaps_between_periods(periods)
            )
            times.append(ActionDuration(action.code, max(c.at for c in done), sum(spans, timedelta())))
    return times


def _find_when_step_became_open(case: Case, done: StepCompletion) -> datetime | None:
    earlier = (case.progress.get_step_completion_or_skip(after.step) for after in done.step.after)
    return max((completion.at for completion in earlier if completion), default=None)


def _remove_overlaps_between_periods(periods: list[tuple[datetime, datetime]]) -> Iterator[tuple[datetime, datetime]]:
    """Trim sorted time periods so that they do not overlap, and time in which two steps were open is counted once."""
    counted_until = periods[0][0]
    for start, end in periods:
        yield max(start, counted_until), end
        counted_until = max(counted_until, end)
