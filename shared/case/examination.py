"""The state of a case's expert examination, as every service knows it from the integration events."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal
from uuid import UUID

from shared.case.case import Case
from shared.case.progress import OpenStep, StepCompletion
from shared.contracts.expertise import ExpertAnswered, ExpertsNamed

EXAMINATION_STEP_KIND = "examine"
ExaminationState = Literal["to-name", "under-way", "concluded", "closed"]


@dataclass(frozen=True, slots=True)
class ExaminationSummary:
    """The case's latest examination. It is `closed` if the case ended without a conclusion.

    - `since`: when its time limit started.
    - `answered`: the experts whose opinions stand, or None if only an earlier release has recorded them.
    - `recused`: the experts who declared a conflict of interest and are not replaced yet.
    """

    state: ExaminationState
    since: datetime
    due: datetime | None
    experts: tuple[UUID, ...]
    lead: UUID | None
    answered: tuple[UUID, ...] | None
    recused: tuple[UUID, ...]

    @property
    def awaited(self) -> tuple[UUID, ...]:
        """The experts who still have to give an opinion or, as the lead, to file the conclusion."""
        pending = (e for e in self.experts if e == self.lead or e not in (self.answered or ()))
        return tuple(e for e in pending if e not in self.recused) if self.state == "under-way" else ()


def summarize_examination(case: Case) -> ExaminationSummary | None:
    """Return None if the case has not reached an examination."""
    codes = [s.code for s in case.get_steps_of_kind(EXAMINATION_STEP_KIND)]
    open_step = next((o for o in case.progress.open_steps if o.step.code in codes), None)
    done = [c for code in codes if (c := case.progress.get_step_completion(code)) and not c.passed_at]
    named, answers = case.get_latest_event(ExpertsNamed), case.get_latest_event(ExpertAnswered)
    if not (open_step or done or named):
        return None
    is_concluded, experts = bool(done) and open_step is None, named.experts if named else ()
    due = case.calculate_deadline(open_step) if open_step else None
    running: ExaminationState = "under-way" if named else "to-name"
    return ExaminationSummary(
        state="concluded" if is_concluded else "closed" if case.progress.ended else running,
        since=_get_time_limit_start(case, open_step, done),
        due=due.at if due else None,
        experts=experts,
        lead=named.lead if named else None,
        answered=experts if is_concluded else _list_experts_who_answered(case),
        recused=tuple(e for e in experts if answers and e in answers.recused),
    )


def is_examination_under_way(case: Case) -> bool:
    summary = summarize_examination(case)
    return summary is not None and summary.state == "under-way"


def _list_experts_who_answered(case: Case) -> tuple[UUID, ...] | None:
    for event in sorted(case.events.values(), key=lambda e: e.version, reverse=True):
        if isinstance(event.body, ExpertAnswered):
            return tuple(event.body.reports)
        if isinstance(event.body, ExpertsNamed):
            return event.body.answered
    return ()


def _get_time_limit_start(case: Case, open_step: OpenStep | None, done: list[StepCompletion]) -> datetime:
    if open_step:
        return open_step.since or max(e.at for e in open_step.dependencies)
    step_data = [e.step for c in done for e in c.events if e.step]
    return max([s.since or s.happened_at for s in step_data], default=case.registered.happened_at)
