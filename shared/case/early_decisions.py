"""Finds the decisions that relied on a delivery which an official has since corrected.

The correction may come days later, or at the same moment as another service decides. Either way, the head must review it.
"""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.case.delivery.record import find_delivery, find_latest_record
from shared.case.delivery.requests import (
    ApplicantRequest,
    find_invitation_to_sign,
    find_request_for_corrections,
    find_request_for_documents,
)
from shared.case.disputes.complaints import list_complaints
from shared.case.disputes.grievances import list_contestable_decisions
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.reduction import find_reduction_hearing
from shared.case.disputes.revocation import find_revocation_hearing
from shared.case.events import CaseEvent
from shared.case.money.demands import list_standing_demands
from shared.case.obligations.reviews import find_review
from shared.case.successors import find_decision_cancelled_event
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.commission import CaseClosed
from shared.contracts.delivery import EarlyDecisionKept, NoticeHandedOver
from shared.contracts.intake import ApplicationRefused, PapersBrought


class LostRight(NamedTuple):
    """A standing decision that presumes the end of the time that `notice` gave. Without a delivery, that time has no `end`."""

    notice: UUID
    at: datetime
    end: datetime | None


class EarlyDecision(NamedTuple):
    """`record` shows that it was early. `kept` is set once the head has said why it stands."""

    record: CaseEvent
    kept: EarlyDecisionKept | None


def find_early_decisions(case: Case) -> dict[UUID, EarlyDecision]:
    """Return the early decisions by the notice whose time had not run."""
    if not case.get_latest_event(NoticeHandedOver):
        return {}
    return {
        lost.notice: EarlyDecision(record, _find_reason_to_keep(case, record))
        for lost in iter_lost_rights(case)
        if (lost.end is None or lost.at < lost.end) and (record := find_latest_record(case, lost.notice))
    }


def _find_reason_to_keep(case: Case, record: CaseEvent) -> EarlyDecisionKept | None:
    bodies = (event.body for event in case.events.values())
    return next((body for body in bodies if isinstance(body, EarlyDecisionKept) and body.record == record.id), None)


def iter_lost_rights(case: Case) -> Iterator[LostRight]:
    ended = case.progress.ended
    if case.is_erased or (ended and ended.outcome == "withdrawn"):
        return
    yield from _iter_rights_lost_after_decision(case)
    yield from _iter_missed_reports(case)
    if not find_decision_cancelled_event(case):
        yield from _iter_refusals_after_hearing(case)
        yield from _iter_missed_requests(case)


def _iter_refusals_after_hearing(case: Case) -> Iterator[LostRight]:
    hearing = find_latest_hearing(case)
    if hearing is None or hearing.state != "refused":
        return
    final_kinds = PROTOCOL_STEP_KINDS if hearing.intent.sitting else ()
    refusing_step = hearing.intent.refusing_step
    times = [done.at for done in case.progress.done if done.step.code == refusing_step or done.step.kind in final_kinds]
    if times:
        yield LostRight(hearing.announcement.id, max(times), hearing.heard_from)


def _iter_rights_lost_after_decision(case: Case) -> Iterator[LostRight]:
    """Yield the hearings that a revocation or a reduction ended, and the open complaints that were marked as late."""
    late = [one.registered for one in list_complaints(case) if one.is_open and one.registered.late]
    for grievance in list_contestable_decisions(case):
        decision = case.events.get(grievance.contested) if grievance.contested else None
        if decision and (announcement := getattr(decision.body, "announcement", None)):
            before = _rewind(case, decision)
            for hearing in (find_revocation_hearing(before), find_reduction_hearing(before)):
                if hearing and hearing.announcement.id == announcement:
                    yield LostRight(announcement, decision.at, hearing.heard_from)
        for complaint in (one for one in late if one.contested == grievance.contested):
            yield from (LostRight(notice, complaint.received_at, grievance.complain_by) for notice in grievance.notices)


def _iter_missed_reports(case: Case) -> Iterator[LostRight]:
    for demand in list_standing_demands(case):
        review = find_review(_rewind(case, demand.event), demand.intent.obligation, demand.intent.review)
        if review and review.awaits_report and (request := review.request):
            delivery = find_delivery(case, request.notice, request.sent_at)
            yield LostRight(
                request.notice, demand.event.at, request.count_from_delivery(delivery) if delivery else None
            )


def _iter_missed_requests(case: Case) -> Iterator[LostRight]:
    for event in case.events.values():
        if event in case.progress.effective_events and (request := _find_missed_request(case, event)):
            delivery = find_delivery(case, request.notice, request.sent_at)
            end = request.count_from_delivery(delivery) if delivery else None
            is_unmoved = delivery is not None and end == request.due  # The command has checked the stated deadline.
            yield LostRight(request.notice, event.at, event.at if is_unmoved else end)


def _find_missed_request(case: Case, event: CaseEvent) -> ApplicantRequest | None:
    match event.body:
        case ApplicationRefused():
            return find_request_for_corrections(_rewind(case, event))
        case PapersBrought(step=step) if step and step.outcome == "missed":
            return find_request_for_documents(_rewind(case, event))
        case CaseClosed(complaint=None, revocation=None):
            return find_invitation_to_sign(_rewind(case, event))
    return None


def _rewind(case: Case, decision: CaseEvent) -> Case:
    """Return the case just before the decision, but with all that is now known about deliveries."""
    events = case.events.values()
    return case.copy_with_events(e for e in events if e.source != decision.source or e.version < decision.version)
