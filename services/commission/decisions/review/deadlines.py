"""The deadline of a review. Its causes are derived and do not say when they arose, so its opening and end are recorded."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import cache
from pathlib import Path

from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from services.commission.decisions.review.refused import find_calculated_refusal
from shared.calendar.deadline import compute_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.recalculations import BenefitReviewChanged
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import RuleWithLegalSource
from shared.texts.bundled_yaml import load_bundled_yaml


class ReviewPeriod(RuleWithLegalSource):
    review_within: Term


@cache
def load_review_period() -> ReviewPeriod:
    return ReviewPeriod.model_validate(load_bundled_yaml(Path(__file__).with_suffix(".yaml")))


def get_subject_of_review(application: str) -> str:
    return f"benefit-review:{application}"


def get_reviewer(case: Case) -> tuple[str, Role]:
    """Return the office and the role. Only the head can cancel a refusal, so the head reviews it."""
    if find_calculated_refusal(case):
        return case.registered.provider, Role.HEAD
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    return case.get_step_office(step), step.role


async def find_opening(work: UnitOfWork, application: str) -> BenefitReviewChanged | None:
    """Return the event that opened the case's review, unless that has ended."""
    rows = await work.load_events(get_subject_of_review(application))
    latest = work.parse_event(BenefitReviewChanged, max(rows, key=lambda row: row.version)) if rows else None
    return latest if latest and latest.due else None


async def load_deadlines(work: UnitOfWork, cases: Sequence[Case]) -> list[datetime | None]:
    await work.prefetch_events(get_subject_of_review(case.subject) for case in cases)
    openings = [(case, await find_opening(work, case.subject)) for case in cases]
    return [one.due.astimezone(case.calendar.zone) if one and one.due else None for case, one in openings]


async def find_change_to_record(work: UnitOfWork, application: str, *, is_open: bool) -> BenefitReviewChanged | None:
    """A further cause does not move the deadline of an open review."""
    if opening := await find_opening(work, application):
        return None if is_open else opening.model_copy(update={"happened_at": work.now, "due": None})
    if not is_open:
        return None
    case = await load_case(work, application)
    office, role = get_reviewer(case)
    due = compute_deadline(work.now, load_review_period().review_within, case.calendar).at
    return BenefitReviewChanged(happened_at=work.now, office=office, role=role, due=due)


async def record_changes(work: UnitOfWork, changes: Mapping[str, BenefitReviewChanged]) -> str:
    """Skip a change that another worker has recorded meanwhile."""
    await work.prefetch_events(map(get_subject_of_review, changes))
    for application, change in changes.items():
        if bool(await find_opening(work, application)) != bool(change.due):
            work.record_integration_event(get_subject_of_review(application), change)
    return ""
