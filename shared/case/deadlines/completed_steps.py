"""Pure functions that build a case's timeline: what was done, when, and whether it was on time.

`build_timeline` lists every event about a step, including superseded and repeated ones. `list_completed_actions` has
one entry for each completed action that had a time limit.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.case.progress import CaseProgress, is_step_unreachable
from shared.contracts.common import Because, StepDone
from shared.contracts.schema_names import published_as
from shared.procedure.format import PrescribedAction, Procedure, ProcedureStep

StepTimeLimitKey = tuple[str, str | None, datetime | None]
StepCompletionsByTimeLimit = dict[StepTimeLimitKey, list[tuple[CaseEvent, StepDone]]]
"""The events that completed steps, keyed by step, participant and the start of the time limit.

Events that undid a step are not included.
"""


@published_as("Standing")
class TimelineEventStatus(StrEnum):
    """The current status of an event in a case's timeline.

    - `stands`: the event is in effect.
    - `fell`: the step was repeated, or an event that this one depended on no longer counts.
    - `undid`: the event undid its step.
    - `later`: a service recorded the event after handing the case over to another service.
    - `waits`: events that this one depends on have not arrived.
    """

    STANDS = "stands"
    FELL = "fell"
    UNDID = "undid"
    LATER = "later"
    WAITS = "waits"


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """One entry in a case's timeline: an event that completed or undid a procedure step.

    `has_deadline` is true if a time limit applied at that time.
    """

    event: CaseEvent
    done: StepDone
    action: PrescribedAction
    step: ProcedureStep
    has_deadline: bool
    late: bool
    standing: TimelineEventStatus


@dataclass(frozen=True, slots=True)
class CompletedAction:
    """A completed action that had a time limit.

    `started_at` is when the time limit started. `event` is the name of the event that completed the action.
    """

    action: PrescribedAction
    started_at: datetime
    due_at: datetime
    completed_at: datetime
    because: tuple[Because, ...]
    event: str

    @property
    def is_late(self) -> bool:
        return self.completed_at > self.due_at


def build_timeline(procedure: Procedure, events: Iterable[CaseEvent], progress: CaseProgress) -> list[TimelineEntry]:
    """Return a timeline entry for every event that completed or undid a step, ordered by the clock used for legal
    deadlines.
    """
    step_events = _collect_step_events(procedure, events)
    completions_by_run = _group_completions_by_time_limit(step_events)
    return [_build_timeline_entry(procedure, event, done, completions_by_run, progress) for event, done in step_events]


def list_completed_actions(
    procedure: Procedure, events: Iterable[CaseEvent], progress: CaseProgress
) -> list[CompletedAction]:
    """Return the completed actions that had a time limit, in order of completion.

    An action is complete when each of its steps is complete or can no longer be reached.

    A step may be reopened and done again without its time limit restarting. The first completion then counts, so the
    repeat does not make the action late.
    """
    completions_by_run = _group_completions_by_time_limit(_collect_step_events(procedure, events))
    complete = [a for a in procedure.actions if _is_action_complete(procedure, a, progress)]
    completed = [done for a in complete if (done := _build_completed_action(a, completions_by_run, progress))]
    return sorted(completed, key=lambda done: done.completed_at)


def _collect_step_events(procedure: Procedure, events: Iterable[CaseEvent]) -> list[tuple[CaseEvent, StepDone]]:
    step_events = [(f, f.step) for f in events if f.step and f.step.step in procedure.steps]
    return sorted(step_events, key=lambda pair: get_event_time_sort_key(pair[0]))


def _group_completions_by_time_limit(step_events: list[tuple[CaseEvent, StepDone]]) -> StepCompletionsByTimeLimit:
    completions_by_run: StepCompletionsByTimeLimit = {}
    for event, done in step_events:
        if not done.undone:
            completions_by_run.setdefault(_get_step_time_limit_key(done), []).append((event, done))
    return completions_by_run


def _get_step_time_limit_key(done: StepDone) -> StepTimeLimitKey:
    return done.step, done.part, done.since


def _build_timeline_entry(
    procedure: Procedure,
    event: CaseEvent,
    done: StepDone,
    completions_by_run: StepCompletionsByTimeLimit,
    progress: CaseProgress,
) -> TimelineEntry:
    action, step = procedure.steps[done.step]
    timed = done.due is not None
    return TimelineEntry(
        event,
        done,
        action,
        step,
        timed,
        timed and _was_step_completed_late(done, completions_by_run),
        _get_timeline_event_status(event, done, progress),
    )


def _was_step_completed_late(done: StepDone, completions_by_run: StepCompletionsByTimeLimit) -> bool:
    """Return True if the step was done after its deadline.

    A step may be reopened and done again without its time limit restarting. It is then late only if every completion
    was late. For example, minutes that were signed on time are not late if they are corrected and signed again later.
    """
    completions = completions_by_run.get(_get_step_time_limit_key(done), ())
    return done.due is not None and all(other.happened_at > done.due for _, other in completions)


def _get_timeline_event_status(event: CaseEvent, done: StepDone, progress: CaseProgress) -> TimelineEventStatus:
    if event in progress.late_events:
        return TimelineEventStatus.LATER
    if event.id in progress.missing_dependencies:
        return TimelineEventStatus.WAITS
    if done.undone:
        return TimelineEventStatus.UNDID
    return TimelineEventStatus.STANDS if event in progress.effective_events else TimelineEventStatus.FELL


def _is_action_complete(procedure: Procedure, action: PrescribedAction, progress: CaseProgress) -> bool:
    done = [progress.get_step_completion(s.code) is not None for s in action.steps]
    return any(done) and all(
        d or is_step_unreachable(procedure, s, progress) for s, d in zip(action.steps, done, strict=True)
    )


def _build_completed_action(
    action: PrescribedAction, completions_by_run: StepCompletionsByTimeLimit, progress: CaseProgress
) -> CompletedAction | None:
    completions = [c for s in action.steps if (c := progress.get_step_completion(s.code))]
    current_events = [f for c in completions for f in c.events if f.step and f.step.step == c.step.code]
    firsts = [_find_first_step_completion(f, completions_by_run, progress) for f in current_events]
    last = max(firsts, key=get_event_time_sort_key, default=None)
    if last is None or last.step is None or last.step.since is None or last.step.due is None:
        return None
    return CompletedAction(action, last.step.since, last.step.due, last.at, last.step.because, last.name)


def _find_first_step_completion(
    event: CaseEvent, completions_by_run: StepCompletionsByTimeLimit, progress: CaseProgress
) -> CaseEvent:
    """Return the event that first completed this event's step, in case the step was done more than once.

    If the step's time limit was restarted, only completions that share this event's start time are considered.
    """
    if event.step is None or event.step.since is None:
        return event
    completions = [
        f for f, _ in completions_by_run.get(_get_step_time_limit_key(event.step), ()) if f not in progress.late_events
    ]
    return min(completions, key=get_event_time_sort_key, default=event)
