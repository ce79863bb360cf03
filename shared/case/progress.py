"""Calculates the progress of a case as a pure function of the application's integration events.

An event that completes or undoes a step is effective (still counts) only if all of these are true:

- It is the latest event for that step, or for that part of the step.
- All events that it depends on have arrived and are effective.
- None of the events that it depends on undoes a step.

A step with several parts is complete when every part is done. The effective events determine which steps are open, how
the case ended and which service is responsible for it. The calculation reads no clock and does not depend on the order
of arrival.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from uuid import UUID

from shared.calendar.deadline import TimeLimitPause
from shared.case.custody import (
    find_case_handover_events,
    find_events_written_after_handover,
    find_service_responsible_for_case,
)
from shared.case.events import CaseEvent, CaseEventSet, combine_step_outcomes, get_event_time_sort_key
from shared.contracts.case import ApplicationWithdrawn
from shared.contracts.common import ExtendsTerm, StartsClock, StopsClock
from shared.contracts.takeover import BenefitTakenOver, ContractTakenOver, Takeover
from shared.procedure.format import PrescribedAction, Procedure, ProcedureStep, StepPrecondition, TimeLimitStartPoint

SKIPPED_STEP_OUTCOME = "passed-over"
TAKEN_OVER_GRANT_TYPES = (BenefitTakenOver, ContractTakenOver)
TIME_LIMIT_STARTS_WHEN_STEP_OPENS = TimeLimitStartPoint(moment="ready")


@dataclass(frozen=True, slots=True)
class StepCompletion:
    """A completed step, with its outcome and the events that completed it (one event, or one for each part).

    A step that does not apply to this case is `skipped`. Its events are then those of the steps that it waited for.
    A step that was done before a takeover has `passed_at`. Its event is the one that reports the takeover.
    """

    step: ProcedureStep
    action: PrescribedAction
    events: tuple[CaseEvent, ...]
    outcome: str
    skipped: bool = False
    passed_at: datetime | None = None

    @property
    def at(self) -> datetime:
        return self.passed_at or max(e.at for e in self.events)


@dataclass(frozen=True, slots=True)
class OpenStep:
    """A step of a case that can be done now.

    - `missing_parts`: the parts that are not done yet, such as one per missing signature.
    - `since`: the start of the time limit; None if there is no limit or the start is not yet known.
    - `dependencies`: the events that completed the step's prerequisites. The step's completion will depend on them.
    - `until`: the day on which the step is due, if the act names a day.
    """

    step: ProcedureStep
    action: PrescribedAction
    missing_parts: tuple[str, ...]
    since: datetime | None
    dependencies: tuple[CaseEvent, ...]
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class CaseEnd:
    outcome: str
    ending_event: CaseEvent

    @property
    def at(self) -> datetime:
        return self.ending_event.at

    @property
    def is_annulment(self) -> bool:
        """Whether the case was withdrawn by the office, because it was registered under another person's IIN."""
        return isinstance(self.ending_event.body, ApplicationWithdrawn) and self.ending_event.body.mistake

    @property
    def status(self) -> str:
        """The status code of the ended case, normally the same as its `outcome`.

        The exception is the outcome "contract" when the case ended with the issuing of result documents
        (`ResultIssued`). The contract was then only handed out, not concluded, so the status is "contract-issued". An
        annulment has the outcome "withdrawn" and the status "annulled".
        """
        if self.is_annulment:
            return "annulled"
        issued = self.outcome == "contract" and self.ending_event.name == "ResultIssued"
        return "contract-issued" if issued else self.outcome


@dataclass(frozen=True)
class CaseProgress:
    """The state of a case: its completed and open steps, its end, the responsible service and time limit changes.

    - `skipped`: steps that do not apply to this case.
    - `reopened`: steps that were complete once and are not now.
    - `handover`: the event that gave the case to the responsible service, if any.
    - `late_events`: events that a service wrote after handing the case over.
    - `missing_dependencies`: ids of events that have not arrived, by the event that waits for them.
    - `pauses`: periods in which no time limit ran.
    - `extensions`: the latest time limit extension of each action.
    - `ruled_out`: steps whose `when` was false at the registration. They are `skipped` once the case reaches them.
    """

    done: tuple[StepCompletion, ...]
    skipped: tuple[StepCompletion, ...]
    open_steps: tuple[OpenStep, ...]
    reopened: tuple[str, ...]
    ended: CaseEnd | None
    custodian: str
    handover: CaseEvent | None
    effective_events: frozenset[CaseEvent]
    late_events: frozenset[CaseEvent]
    missing_dependencies: dict[UUID, tuple[UUID, ...]]
    pauses: tuple[TimeLimitPause, ...]
    extensions: dict[str, ExtendsTerm]
    ruled_out: tuple[str, ...] = ()

    @cached_property
    def _completions_by_step(self) -> dict[str, StepCompletion]:
        return {completion.step.code: completion for completion in (*self.done, *self.skipped)}

    def get_step_completion(self, step: str) -> StepCompletion | None:
        completion = self._completions_by_step.get(step)
        return completion if completion and not completion.skipped else None

    def get_step_completion_or_skip(self, step: str) -> StepCompletion | None:
        """Return the step's completion if the step was completed or skipped, else None."""
        return self._completions_by_step.get(step)

    def get_open_step(self, step: str) -> OpenStep | None:
        return next((o for o in self.open_steps if o.step.code == step), None)


def calculate_progress(procedure: Procedure, events: Iterable[CaseEvent]) -> CaseProgress:
    """Calculate a case's progress from its events under the procedure. Order and duplicates make no difference."""
    event_set = CaseEventSet(events)
    handovers = find_case_handover_events(procedure, event_set)
    late_events = find_events_written_after_handover(event_set, handovers)
    effective_events = _find_events_still_in_effect(event_set, late_events)
    evaluator = StepEvaluator(procedure, event_set, effective_events)
    completions = [c for code in procedure.steps if (c := evaluator.get_step_completion(code))]
    ended = evaluator.find_explicit_case_end(late_events) or evaluator.find_case_end_from_completed_steps()
    timely_events = [e for e in event_set.ordered if e not in late_events]
    custodian, handover = find_service_responsible_for_case(procedure, event_set, handovers, effective_events)
    is_closed = ended or (event_set.takeover and event_set.takeover[1].reached is None)
    open_steps = () if is_closed else tuple(o for code in procedure.steps if (o := evaluator.get_open_step(code)))
    return CaseProgress(
        done=tuple(sorted((c for c in completions if not c.skipped), key=lambda c: c.at)),
        skipped=tuple(c for c in completions if c.skipped),
        open_steps=open_steps,
        reopened=tuple(
            c
            for c in procedure.steps
            if event_set.get_events_for_step(c)
            and not evaluator.get_step_completion(c)
            and evaluator.list_step_completion_times(c)
        ),
        ended=ended,
        custodian=custodian,
        handover=handover,
        effective_events=effective_events,
        late_events=late_events,
        missing_dependencies=event_set.missing_dependencies,
        pauses=_find_time_limit_pauses(timely_events),
        extensions=_find_time_limit_extensions(timely_events),
        ruled_out=event_set.skipped_steps,
    )


def is_step_unreachable(procedure: Procedure, step: ProcedureStep, progress: CaseProgress) -> bool:
    """Return whether the applicant's answers or the outcomes of earlier steps mean that this step can never open."""
    if step.code in progress.ruled_out:
        return True
    return any(_is_prerequisite_impossible(procedure, after, progress) for after in (*step.after, *step.only))


def _is_prerequisite_impossible(procedure: Procedure, after: StepPrecondition, progress: CaseProgress) -> bool:
    step = procedure.steps[after.step][1]
    if done := progress.get_step_completion_or_skip(after.step):
        return after.outcome not in (None, done.outcome)
    if step.may_be_skipped and after.outcome is None:  # if that step is skipped, the case still continues
        return any(_is_prerequisite_impossible(procedure, before, progress) for before in step.after)
    return is_step_unreachable(procedure, step, progress)


def _find_events_still_in_effect(events: CaseEventSet, late_events: frozenset[CaseEvent]) -> frozenset[CaseEvent]:
    latest: dict[tuple[str, str | None], CaseEvent] = {}
    for event in events.ordered:
        if event.step and event not in late_events:
            latest[event.step.step, event.step.part] = event
    candidate_ids = {e.id for e in latest.values()}.difference(events.missing_dependencies)
    verdicts: dict[UUID, bool] = {}
    return frozenset(e for e in events.ordered if _is_event_still_in_effect(e, events, candidate_ids, verdicts))


def _is_event_still_in_effect(
    event: CaseEvent, events: CaseEventSet, candidate_ids: set[UUID], verdicts: dict[UUID, bool]
) -> bool:
    if event.id not in verdicts:
        verdicts[event.id] = False  # events that depend on each other in a cycle are not effective
        verdicts[event.id] = event.step is None or (
            event.id in candidate_ids
            and all(
                _is_event_still_in_effect(dependency, events, candidate_ids, verdicts)
                and not _is_step_undo_event(dependency)
                for dependency in events.get_direct_dependencies(event)
            )
        )
    return verdicts[event.id]


def _is_step_undo_event(event: CaseEvent) -> bool:
    return event.step is not None and event.step.undone


class StepEvaluator:
    """Derives the state of each step from the events that are still in effect, during one calculation of a case's
    progress.
    """

    def __init__(self, procedure: Procedure, events: CaseEventSet, effective_events: frozenset[CaseEvent]) -> None:
        self.procedure, self.events, self.effective_events = procedure, events, effective_events
        self._completions: dict[str, StepCompletion | None] = {}

    def get_step_events_still_in_effect(self, code: str) -> list[CaseEvent]:
        """Return this step's events that are still in effect, except events that undo the step."""
        return [
            e
            for e in self.events.get_events_for_step(code)
            if e in self.effective_events and not _is_step_undo_event(e)
        ]

    def get_step_parts(self, step: ProcedureStep) -> tuple[str, ...] | None:
        """Return the parts into which the step is divided, such as one per signer.

        The result is empty for an undivided step. It is None until the event that lists the parts has arrived.
        """
        if step.parts_from is None:
            return step.parts
        opening = self.get_step_events_still_in_effect(step.parts_from)
        return opening[-1].step.parts.get(step.code) if opening and opening[-1].step else None

    def get_step_completion(self, code: str) -> StepCompletion | None:
        if code not in self._completions:
            self._completions[code] = self._compute_step_completion(code)
        return self._completions[code]

    def _compute_step_completion(self, code: str) -> StepCompletion | None:
        action, step = self.procedure.steps[code]
        if not self.is_step_applicable(step):
            return self._compute_skipped_step_completion(action, step)
        if self.events.takeover and code in self.events.takeover[1].passed:
            return self._compute_passed_step_completion(action, step, *self.events.takeover)
        events, parts = self.get_step_events_still_in_effect(code), self.get_step_parts(step)
        if parts is None:
            return None
        if parts or step.parts_from:
            events = [e for e in events if e.step and e.step.part in parts]
            if len(events) < len(parts) or not self.are_prerequisites_met(step):
                return None
            events = events or [e for a in step.after for e in self.get_step_events_still_in_effect(a.step)]
        return StepCompletion(step, action, tuple(events), combine_step_outcomes(events)) if events else None

    def _compute_passed_step_completion(
        self, action: PrescribedAction, step: ProcedureStep, registration: CaseEvent, takeover: Takeover
    ) -> StepCompletion | None:
        """The steps of an old grant count only once commission has recorded the grant, so no case ends without it."""
        grants = (e for e in self.events.ordered if isinstance(e.body, TAKEN_OVER_GRANT_TYPES))
        event = registration if takeover.reached else next(grants, None)
        outcome = takeover.passed[step.code]
        return StepCompletion(step, action, (event,), outcome, passed_at=takeover.passed_at) if event else None

    def _compute_skipped_step_completion(self, action: PrescribedAction, step: ProcedureStep) -> StepCompletion | None:
        """Return a completion marked as skipped for a step that does not apply, once all its prerequisites are
        complete.

        Later steps then depend on the events of those prerequisites.
        """
        if not self.are_prerequisites_met(step) or not all(self.get_step_completion(a.step) for a in step.only):
            return None
        before = [done for a in step.after if (done := self.get_step_completion(a.step))]
        events = [event for done in before for event in done.events]
        passed_at = before[0].passed_at if before and all(done.passed_at for done in before) else None
        return StepCompletion(step, action, tuple(events), SKIPPED_STEP_OUTCOME, skipped=True, passed_at=passed_at)

    def is_step_applicable(self, step: ProcedureStep) -> bool:
        """Return whether the step applies to this case, that is, whether its `only` and its `when` are met."""
        if step.when and step.code in self.events.skipped_steps:
            return False
        return all(map(self.is_prerequisite_met, step.only))

    def is_prerequisite_met(self, after: StepPrecondition) -> bool:
        done = self.get_step_completion(after.step)
        return done is not None and after.outcome in (None, done.outcome)

    def are_prerequisites_met(self, step: ProcedureStep) -> bool:
        return all(map(self.is_prerequisite_met, step.after))

    def get_open_step(self, code: str) -> OpenStep | None:
        action, step = self.procedure.steps[code]
        if self.get_step_completion(code) or not self.are_prerequisites_met(step) or not self.is_step_applicable(step):
            return None
        answered = {e.step.part for e in self.get_step_events_still_in_effect(code) if e.step}
        missing = tuple(p for p in self.get_step_parts(step) or () if p not in answered)
        dependencies = tuple(e for a in step.after if (c := self.get_step_completion(a.step)) for e in c.events)
        since, until = self.resolve_time_limit_start_and_due_day(action, step)
        return OpenStep(step, action, missing, since, dependencies, until)

    def resolve_time_limit_start_and_due_day(
        self, action: PrescribedAction, step: ProcedureStep
    ) -> tuple[datetime | None, datetime | None]:
        """Return the start of a step's time limit and its fixed due day. Each is None while it is not known."""
        other_starts = (o.runs_from for o in action.other_terms if o.runs_from and self.is_prerequisite_met(o.outcome))
        runs_from = next(other_starts, TIME_LIMIT_STARTS_WHEN_STEP_OPENS if action.until else action.runs_from)
        is_waiting = runs_from == TIME_LIMIT_STARTS_WHEN_STEP_OPENS and not self.are_prerequisites_met(step)
        since = self.resolve_time_limit_start(runs_from, step.code) if runs_from and not is_waiting else None
        return since, self.resolve_time_limit_start(action.until, step.code) if action.until else None

    def resolve_time_limit_start(self, moment: TimeLimitStartPoint, code: str) -> datetime | None:
        """Return the instant from which a step's time limit runs, or None while no event supplies it."""
        if moment.moment == "ready":
            return max(self.iter_prerequisite_completion_times(code), default=None)
        if moment.moment:
            stated = [e.body.moments[moment.moment] for e in self.events.ordered if moment.moment in e.body.moments]
            return stated[-1] if stated else None
        if moment.latest:
            done = self.get_step_completion(moment.latest)
            return done.at if done else None
        rounds = self.list_step_completion_times(moment.first or "")
        return rounds[0] if rounds else None

    def iter_prerequisite_completion_times(self, code: str) -> Iterator[datetime]:
        """Yield the times at which the steps that this step waits for were completed.

        The act groups steps into actions. A prerequisite in this step's own action is not counted. Its own
        prerequisites are used instead, so all yielded times come from other actions.
        """
        action, step = self.procedure.steps[code]
        for after in step.after:
            if self.procedure.steps[after.step][0] is action:
                yield from self.iter_prerequisite_completion_times(after.step)
            elif done := self.get_step_completion(after.step):
                yield done.at

    def list_step_completion_times(self, code: str) -> list[datetime]:
        """Return every time at which the step was completed, in order, including completions that are no longer
        effective.
        """
        if self.events.takeover and (done := self.get_step_completion(code)) and done.passed_at:
            return [done.passed_at]
        step = self.procedure.steps[code][1]
        events = [
            e
            for e in self.events.get_events_for_step(code)
            if not _is_step_undo_event(e) and self.events.has_all_dependencies(e)
        ]
        if not (step.parts or step.parts_from):
            return [e.at for e in events]
        completed, answered = [], dict[UUID, dict[str | None, datetime]]()
        for event in events:
            opening = next(
                (b for b in self.events.get_direct_dependencies(event) if b.step and b.step.step != code), None
            )
            if opening is None or opening.step is None or event.step is None:
                continue
            answers = answered.setdefault(opening.id, {})
            answers[event.step.part] = event.at
            if set(step.parts or opening.step.parts.get(code, ())) == set(answers):
                completed.append(max(answers.values()))
        return completed

    def find_explicit_case_end(self, late_events: frozenset[CaseEvent]) -> CaseEnd | None:
        """Return the end of the case if the responsible service recorded it explicitly: withdrawn, declined,
        closed, or refused for an unpaid fee.
        """
        ends = [e for e in self.events.ordered if e.body.ends and e not in late_events]
        first = min(ends, key=get_event_time_sort_key, default=None)
        return CaseEnd(first.body.ends, first) if first and first.body.ends else None

    def find_case_end_from_completed_steps(self) -> CaseEnd | None:
        """Return the end of the case that follows from its completed steps, if any."""
        for end in self.procedure.ends:
            done = [self.get_step_completion(a.step) for a in end.after if self.is_prerequisite_met(a)]
            events = [e for c in done if c for e in c.events]
            if len(done) == len(end.after):
                return CaseEnd(end.outcome, max(events, key=get_event_time_sort_key))
        return None


def _find_time_limit_pauses(events: Iterable[CaseEvent]) -> tuple[TimeLimitPause, ...]:
    """Return the periods in which no time limit ran.

    A pause lasts until its stated end, or until an earlier event restarts the clock. For the reasons, see
    docs/decisions/0017-every-pause-has-an-end.md.
    """
    events = list(events)
    restarts: dict[UUID, list[CaseEvent]] = {}
    for event in events:
        if isinstance(event.body, StartsClock):
            restarts.setdefault(event.body.stopped_by, []).append(event)
    periods = []
    for event in events:
        if isinstance(event.body, StopsClock):
            end = min([event.body.until, *(s.at for s in restarts.get(event.id, ()))])
            periods += [TimeLimitPause(start=event.at, end=end)] if end > event.at else []
    return tuple(sorted(periods, key=lambda pause: (pause.start, pause.end)))


def _find_time_limit_extensions(events: Iterable[CaseEvent]) -> dict[str, ExtendsTerm]:
    """Return the latest time limit extension of each action, by action code."""
    extension_events = sorted((e for e in events if isinstance(e.body, ExtendsTerm)), key=get_event_time_sort_key)
    return {e.body.action: e.body for e in extension_events if isinstance(e.body, ExtendsTerm)}
