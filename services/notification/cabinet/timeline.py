"""What has been done in a case, when, and whether in time: pure functions over its facts.

`entries` tells every fact about a step, also what fell and what was done again. `actions` tells the timed actions that
are complete, one line each, as the act counts them.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.case.events import CaseEvent, legal_time_key
from shared.case.progress import Progress
from shared.case.timeline import is_unreachable
from shared.contracts.common import Because, StepDone
from shared.procedure.format import Action, Procedure, Step

TimeLimitRun = tuple[str, str | None, datetime | None]
CompletionsByRun = dict[TimeLimitRun, list[tuple[CaseEvent, StepDone]]]
"""What was done, and not undone, of one step and part while its term ran from one moment."""


class Standing(StrEnum):
    """What a fact is worth now.

    It counts; it was done again, or what it rested on fell; it undid its step; it came after its service's hand-over;
    it waits for facts that it rests on.
    """

    STANDS = "stands"
    FELL = "fell"
    UNDID = "undid"
    LATER = "later"
    WAITS = "waits"


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """A fact about a step. `timed`: its action had a term that held; `since`, `due` as they stood then."""

    event: CaseEvent
    done: StepDone
    action: Action
    step: Step
    has_deadline: bool
    late: bool
    standing: Standing


@dataclass(frozen=True, slots=True)
class CompletedAction:
    """A timed action that is complete. `started_at`: the moment that its term runs from; `event` completed it."""

    action: Action
    started_at: datetime
    due_at: datetime
    completed_at: datetime
    because: tuple[Because, ...]
    event: str

    @property
    def late(self) -> bool:
        return self.completed_at > self.due_at


def build_timeline(procedure: Procedure, events: Iterable[CaseEvent], progress: Progress) -> list[TimelineEntry]:
    """In order of legal time."""
    step_events = _step_events(procedure, events)
    completions_by_run = _group_by_run(step_events)
    return [_build_entry(procedure, event, done, completions_by_run, progress) for event, done in step_events]


def list_completed_actions(
    procedure: Procedure, events: Iterable[CaseEvent], progress: Progress
) -> list[CompletedAction]:
    """In order of completion. An action is complete when each of its steps is, or can't come any more by the outcomes.

    What was once done in time isn't late by being done again: of the completions within one running of the term the
    first is told. An action without a term, or whose term is for another outcome, isn't told here: its facts have none.
    """
    completions_by_run = _group_by_run(_step_events(procedure, events))
    complete = [a for a in procedure.actions if _is_complete(procedure, a, progress)]
    completed = [done for a in complete if (done := _build_completed_action(a, completions_by_run, progress))]
    return sorted(completed, key=lambda done: done.completed_at)


def _step_events(procedure: Procedure, events: Iterable[CaseEvent]) -> list[tuple[CaseEvent, StepDone]]:
    step_events = [(f, f.step) for f in events if f.step and f.step.step in procedure.steps]
    return sorted(step_events, key=lambda pair: legal_time_key(pair[0]))


def _group_by_run(step_events: list[tuple[CaseEvent, StepDone]]) -> CompletionsByRun:
    completions_by_run: CompletionsByRun = {}
    for event, done in step_events:
        if not done.undone:
            completions_by_run.setdefault(_run_key(done), []).append((event, done))
    return completions_by_run


def _run_key(done: StepDone) -> TimeLimitRun:
    return done.step, done.part, done.since


def _build_entry(
    procedure: Procedure, event: CaseEvent, done: StepDone, completions_by_run: CompletionsByRun, progress: Progress
) -> TimelineEntry:
    action, step = procedure.steps[done.step]
    timed = done.due is not None
    return TimelineEntry(
        event,
        done,
        action,
        step,
        timed,
        timed and _is_late(done, completions_by_run),
        _event_standing(event, done, progress),
    )


def _is_late(done: StepDone, completions_by_run: CompletionsByRun) -> bool:
    """Done after it was due, and never in time within the same running of the term."""
    completions = completions_by_run.get(_run_key(done), ())
    return done.due is not None and all(other.happened_at > done.due for _, other in completions)


def _event_standing(event: CaseEvent, done: StepDone, progress: Progress) -> Standing:
    if event in progress.late_events:
        return Standing.LATER
    if event.id in progress.missing_dependencies:
        return Standing.WAITS
    if done.undone:
        return Standing.UNDID
    return Standing.STANDS if event in progress.effective_events else Standing.FELL


def _is_complete(procedure: Procedure, action: Action, progress: Progress) -> bool:
    done = [progress.get_completion(s.code) is not None for s in action.steps]
    return any(done) and all(
        d or is_unreachable(procedure, s, progress) for s, d in zip(action.steps, done, strict=True)
    )


def _build_completed_action(
    action: Action, completions_by_run: CompletionsByRun, progress: Progress
) -> CompletedAction | None:
    completions = [c for s in action.steps if (c := progress.get_completion(s.code))]
    current_events = [f for c in completions for f in c.events if f.step and f.step.step == c.step.code]
    firsts = [_first_completion_in_run(f, completions_by_run, progress) for f in current_events]
    last = max(firsts, key=legal_time_key, default=None)
    if last is None or last.step is None or last.step.since is None or last.step.due is None:
        return None
    return CompletedAction(action, last.step.since, last.step.due, last.at, last.step.because, last.name)


def _first_completion_in_run(event: CaseEvent, completions_by_run: CompletionsByRun, progress: Progress) -> CaseEvent:
    """The first time that this was done while its term ran from the same moment."""
    if event.step is None or event.step.since is None:
        return event
    completions = [f for f, _ in completions_by_run.get(_run_key(event.step), ()) if f not in progress.late_events]
    return min(completions, key=legal_time_key, default=event)
