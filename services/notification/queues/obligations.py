"""Says whose task each open review of an obligation is."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from shared.calendar.deadline import compute_deadline
from shared.case.case import Case
from shared.case.disputes.revocation import find_open_revocation_hearing
from shared.case.obligations.grant import collect_grant_facts
from shared.case.obligations.periods import load_obligation_periods
from shared.case.obligations.reviews import ObligationReview, list_open_reviews
from shared.identity.roles import Role
from shared.procedure.kinds import DECIDE_BREACH_TASK_CODE, REVIEW_OBLIGATION_TASK_CODE


class ObligationTask(NamedTuple):
    """`title` names a text in `names/obligations.yaml`."""

    review: ObligationReview
    code: str
    role: Role
    title: str
    due: datetime | None = None


def iter_obligation_tasks(case: Case) -> Iterator[ObligationTask]:
    """A breach or an overdue report is the head's, who has the hearing's own task while one is open."""
    for review in list_open_reviews(case):
        if review.state == "breached" or review.is_marked_overdue:
            title = "task-breached" if review.state == "breached" else "task-overdue"
            if not find_open_revocation_hearing(case):
                yield ObligationTask(review, DECIDE_BREACH_TASK_CODE, Role.HEAD, title)
        elif review.state == "handed-in":
            since = max(event.at for event in review.events)
            due = compute_deadline(since, load_obligation_periods().review_within, case.calendar).at
            yield ObligationTask(review, REVIEW_OBLIGATION_TASK_CODE, Role.EXECUTOR, "task-handed-in", due)
        elif review.awaits_report:
            yield ObligationTask(review, REVIEW_OBLIGATION_TASK_CODE, Role.EXECUTOR, "task-due", review.due)
        elif collect_grant_facts(case).paid:
            yield ObligationTask(review, DECIDE_BREACH_TASK_CODE, Role.HEAD, "task-undated")
