"""The steps in which the applicant has to bring documents, and their deadlines."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from shared.case.case import Case
from shared.case.deadlines.total_deadline import BRING_DOCUMENTS_STEP_KIND
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.procedure.format import ProcedureStep


class StartedApplicantStep(NamedTuple):
    """A step that the applicant has to do, the event that started it, and its deadline (None if the case has ended)."""

    step: ProcedureStep
    started_by: CaseEvent
    due: datetime | None


def iter_started_applicant_document_steps(case: Case) -> Iterator[StartedApplicantStep]:
    """Yield each started step in which the applicant must bring documents, including steps that are over."""
    for step in case.get_steps_of_kind(BRING_DOCUMENTS_STEP_KIND):
        if (completion := case.progress.get_step_completion(step.code)) and completion.passed_at:
            continue  # It was done before a takeover.
        prerequisites = [
            (after, case.progress.get_step_completion_or_skip(after.step)) for after in (*step.after, *step.only)
        ]
        satisfied = [done for after, done in prerequisites if done and after.outcome in (None, done.outcome)]
        if satisfied and len(satisfied) == len(prerequisites) and step.code not in case.registered.skipped_steps:
            yield StartedApplicantStep(
                step,
                max((e for done in satisfied for e in done.events), key=get_event_time_sort_key),
                case.get_step_deadline(step.code),
            )
