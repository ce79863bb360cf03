"""Rules for what a new complaint can be about, when it is accepted, and when a decision on one can be retracted.

A grievance is a thing that an applicant can complain about: a decision, a stopped or reduced benefit, or an overdue answer.
"""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from services.intake.cases.application.received_complaints import ComplaintRequest
from services.intake.disputes.complaint import refusals
from shared.case.case import Case
from shared.case.deadlines.limits import OVERALL_TIME_LIMIT_CODE, list_time_limits
from shared.case.disputes.complaints import CaseComplaint, list_complaints
from shared.case.disputes.grievances import REPEATABLE_DECISIONS, Grievance, identify_matter, list_contestable_decisions
from shared.contracts.complaints import ComplaintSubject
from shared.identity.roles import Role

MAX_ONLINE_COMPLAINTS_PER_CASE = 10
"""The maximum number of complaints in a case, after which more can be filed only at the counter.

Each complaint adds events, which make the case slower to load in every service.
"""


def list_contestable_decisions_or_delay(
    case: Case, at: datetime, old_notices: Collection[UUID] = ()
) -> list[Grievance]:
    """Return the decisions, or else the delay, that the applicant can complain about at the time `at`."""
    decisions = list_contestable_decisions(case, old_notices)
    acts = [act for act in decisions if act.contested and case.events[act.contested].at <= at]
    return acts or ([Grievance("silence")] if _is_decision_on_application_overdue(case, at) else [])


def list_subjects_allowed_for_new_complaint(case: Case, at: datetime, *, is_online: bool) -> list[Grievance]:
    """Return the decisions or the delay about which a new complaint would be accepted at the time `at`.

    For example, a decision that already has an open complaint is left out.
    """
    return [
        g
        for g in list_contestable_decisions_or_delay(case, at)
        if not _find_reason_to_refuse_complaint(case, g, is_online)
    ]


def choose_complaint_subject(
    case: Case,
    about: ComplaintSubject | None,
    at: datetime,
    *,
    is_online: bool,
    reduction: UUID | None = None,
    old_notices: Collection[UUID] = (),
) -> Grievance:
    """Return the decision or delay that a new complaint is about. `about` may be None if there is only one candidate.

    A candidate with an open complaint is still matched, and then refused. If it were skipped, a command that is
    sent twice could become a complaint about something else.

    Clients that know of no reductions leave `about` out, so then a reduction is meant only if the other candidate is late.
    A demand is chosen like a reduction.
    """
    matching = [
        grievance
        for grievance in list_contestable_decisions_or_delay(case, at, old_notices)
        if about in (None, grievance.about)
    ]
    reductions = [one for one in matching if one.about in REPEATABLE_DECISIONS and reduction in (None, one.contested)]
    matching = [one for one in matching if one.about not in REPEATABLE_DECISIONS]
    is_too_late = all(one.complain_by and one.complain_by < at for one in matching)
    if (reduction and about is None) or (reductions and is_too_late):
        matching = reductions[:1]
    if not matching:
        raise refusals.NothingToComplainOf
    if len(matching) > 1:
        raise refusals.ComplaintSubjectRequired
    if obstacle := _find_reason_to_refuse_complaint(case, matching[0], is_online):
        raise obstacle
    return matching[0]


def find_likeliest_subject(case: Case, request: ComplaintRequest) -> tuple[ComplaintSubject | None, UUID | None]:
    """Return `about` and `reduction` for a complaint that has waited, whose author can no longer be asked.

    A wrong choice must not cost the right to complain. So if it names no decision that existed, it is about the newest
    one, or about the delay if there was none.
    """
    grievances = list_contestable_decisions_or_delay(case, request.received_at)
    decisions = {one.contested: one.about for one in grievances if one.contested}
    if request.reduction in decisions and request.about in (None, decisions[request.reduction]):
        return request.about, request.reduction
    if not decisions:
        return "silence", None
    if request.about in decisions.values():
        return request.about, None
    newest = max(decisions, key=lambda contested: case.events[contested].at)
    return decisions[newest], newest


def require_retractable_decision(case: Case, complaint_id: UUID) -> None:
    """Raise a refusal unless the complaint's latest decision can be retracted.

    A clerk must have recorded that decision. Retracting it must not leave two open complaints about the same thing.
    """
    complaints = list_complaints(case)
    complaint = next(complaint for complaint in complaints if complaint.id == complaint_id)
    latest = next(event for event in case.events.values() if event.body is complaint.decisions[-1])
    if latest.author_role != Role.CHANCELLERY:
        raise refusals.ComplaintDecisionNotRetractable
    same = _list_complaints_about(case, complaint.about, complaint.registered.contested)
    other = next((one for one in same if one.is_open), None)
    if other and len(complaint.decisions) == 1:
        raise refusals.ComplaintAlreadyOpen(number=other.number)


def _list_complaints_about(case: Case, about: ComplaintSubject, contested: UUID | None) -> list[CaseComplaint]:
    matter = identify_matter(case, about, contested)
    return [
        one for one in list_complaints(case) if identify_matter(case, one.about, one.registered.contested) == matter
    ]


def _find_reason_to_refuse_complaint(case: Case, grievance: Grievance, is_online: bool) -> Exception | None:
    complaints = list_complaints(case)
    same = _list_complaints_about(case, grievance.about, grievance.contested)
    if number := next((complaint.number for complaint in same if complaint.is_open), None):
        return refusals.ComplaintAlreadyOpen(number=number)
    was_dismissed = grievance.contested and any(
        complaint.outcome == "dismissed" and complaint.registered.contested == grievance.contested for complaint in same
    )
    if is_online and (was_dismissed or len(complaints) >= MAX_ONLINE_COMPLAINTS_PER_CASE):
        return refusals.ComplainAtCounter()
    return None


def _is_decision_on_application_overdue(case: Case, at: datetime) -> bool:
    """Return whether the time limit of the whole service, or of the decision, had passed without an answer.

    If the procedure has neither of these time limits, any missed time limit of the case counts.
    """
    if case.progress.ended and case.progress.ended.at <= at:
        return False
    limits = list_time_limits(case)
    final: Collection[str] = {
        OVERALL_TIME_LIMIT_CODE,
        *(case.get_step_action(step.code).code for step in case.get_steps_of_kind("determine")),
    }
    counted = [limit for limit in limits if limit.action in final] or ([] if case.procedure.total else limits)
    return any(limit.due < at and (limit.stopped_at is None or at < limit.stopped_at) for limit in counted)
