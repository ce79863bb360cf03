"""When it is the applicant's turn: they have to bring something, and until when."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from shared.case.case import Case
from shared.case.events import CaseEvent, legal_time_key
from shared.case.total_deadline import APPLICANT_STEP_KIND
from shared.procedure.format import Step


class ApplicantTurn(NamedTuple):
    """`by`: the fact with which it began; `due`: None where the case has ended meanwhile."""

    step: Step
    started_by: CaseEvent
    due: datetime | None


def iter_applicant_turns(case: Case) -> Iterator[ApplicantTurn]:
    """Each that has begun, also if it is over."""
    for step in case.get_steps_of_kind(APPLICANT_STEP_KIND):
        prerequisites = [
            (after, case.progress.get_completion_or_skip(after.step)) for after in (*step.after, *step.only)
        ]
        satisfied = [done for after, done in prerequisites if done and after.outcome in (None, done.outcome)]
        if satisfied and len(satisfied) == len(prerequisites):
            yield ApplicantTurn(
                step,
                max((f for done in satisfied for f in done.events), key=legal_time_key),
                case.get_step_deadline(step.code),
            )
