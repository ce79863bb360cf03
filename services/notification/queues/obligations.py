"""Says whose task each open review of an obligation is."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from shared.calendar.deadline import compute_applicant_deadline, compute_deadline
from shared.case.case import Case
from shared.case.disputes.revocation import find_open_revocation_hearing
from shared.case.money.demands import find_latest_voluntary_return
from shared.case.obligations.grant import collect_grant_facts
from shared.case.obligations.periods import get_time_to_repay, load_obligation_periods
from shared.case.obligations.reviews import ObligationReview, list_open_reviews
from shared.identity.roles import Role
from shared.procedure.kinds import DECIDE_BREACH_TASK_CODE, REVIEW_OBLIGATION_TASK_CODE


class ObligationTask(NamedTuple):
    """`title` names a text in `names/obligations.yaml`. Until `opens_at`, it is the recipient's turn."""

    review: ObligationReview
    code: str
    role: Role
    title: str
    due: datetime | None = None
    opens_at: datetime | None = None


def iter_obligation_tasks(case: Case) -> Iterator[ObligationTask]:
    """A breach or an overdue report is the head's, who has the hearing's own task while one is open."""
    for review in list_open_reviews(case):
        if review.state == "breached" or review.is_marked_overdue:
            title = "task-breached" if review.state == "breached" else "task-overdue"
            if not find_open_revocation_hearing(case):
                yield ObligationTask(review, DECIDE_BREACH_TASK_CODE, Role.HEAD, title)
        elif review.state == "handed-in":
            since = _find_start_of_review(review)
            due = compute_deadline(since, load_obligation_periods().review_within, case.calendar).at
            opens_at = since if review.report and review.report.to_return else None
            yield ObligationTask(review, REVIEW_OBLIGATION_TASK_CODE, Role.EXECUTOR, "task-handed-in", due, opens_at)
        elif review.awaits_report:
            yield ObligationTask(review, REVIEW_OBLIGATION_TASK_CODE, Role.EXECUTOR, "task-due", review.due, review.due)
        elif collect_grant_facts(case).paid:
            yield ObligationTask(review, DECIDE_BREACH_TASK_CODE, Role.HEAD, "task-undated")


def _find_start_of_review(review: ObligationReview) -> datetime:
    """A report that asks for money back waits until the money comes, or until the time to repay a demand has passed."""
    case, report = review.case, review.report
    since = max(event.at for event in review.events)
    if not (report and report.to_return):
        return since
    term = get_time_to_repay(case.procedure, review.obligation.code)
    end_of_wait = compute_applicant_deadline(report.happened_at, term, case.calendar).at
    if review.awaits_return:
        return max(since, end_of_wait)
    returned = find_latest_voluntary_return(case)
    return max(since, min(returned.at, end_of_wait)) if returned else since
