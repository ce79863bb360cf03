"""Lists the decisions in a case against which the applicant can file a complaint, each with the filing deadline."""

from collections.abc import Collection, Iterator
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.delivery.record import find_delivery
from shared.case.disputes.complaint_period import (
    ContestableDecision,
    calculate_complaint_deadline,
    find_contestable_decision,
    find_contestable_decision_to_stop_benefit,
    find_decision_event,
    is_notice_of_decision,
)
from shared.case.disputes.complaints import is_money_revoked, list_complaints, list_reductions_to_undo
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.disputes.stops import find_active_decision_to_stop_benefit, get_stop_id
from shared.case.events import CaseEvent
from shared.case.money.demands import list_standing_demands
from shared.case.money.reductions import list_standing_reductions
from shared.case.successors import find_decision_cancelled_event, find_grant_replaced_event
from shared.contracts.commission import GrantStopped
from shared.contracts.complaints import ComplaintSubject

REPEATABLE_DECISIONS: tuple[ComplaintSubject, ...] = ("reduction", "demand")
"""Several of these can stand in one case, so a complaint names the one that it contests."""


class Grievance(NamedTuple):
    """A decision or other matter in a case about which the applicant could file a complaint.

    `contested` is the id of its event, and `complain_by` the deadline, if known. `notices` are the messages that told of it.
    """

    about: ComplaintSubject
    contested: UUID | None = None
    complain_by: datetime | None = None
    notices: tuple[UUID, ...] = ()


def identify_matter(case: Case, about: ComplaintSubject, contested: UUID | None) -> UUID | ComplaintSubject:
    """Return what complaints about the same matter share. A case can have several stops and reductions at once."""
    event = case.events.get(contested) if contested else None
    if event and isinstance(event.body, GrantStopped):
        return get_stop_id(event.body)
    return contested if contested and about in REPEATABLE_DECISIONS else about


def list_contestable_decisions(case: Case, old_notices: Collection[UUID] = ()) -> list[Grievance]:
    """Return the decisions that the applicant can complain against now: demands, a stop, reductions and the decision.

    Each is included only if it is in force and its notice was sent. A revocation stands in for all. A deadline is
    counted from the notice's delivery. Before that there is none, except that `old_notices` count from their sending.
    """
    if case.is_erased or is_annulment_pending_or_done(case):
        return []
    grievances = []
    for about, contested, decision, notices in _iter_decisions_with_notices(case):
        told_at = decision.told_at
        if notices:
            deliveries = (find_delivery(case, notice.id, notice.at) for notice in notices)
            is_old = any(notice.id in old_notices for notice in notices)
            told_at = min((delivery.at for delivery in deliveries if delivery), default=told_at if is_old else None)
        deadline = calculate_complaint_deadline(case, decision._replace(told_at=told_at))
        grievances.append(Grievance(about, contested, deadline, tuple(notice.id for notice in notices)))
    return grievances


def list_uncontested_decisions(case: Case) -> list[Grievance]:
    """Return those whose notice must still reach the applicant. A complaint shows that it has."""
    contested = {complaint.registered.contested for complaint in list_complaints(case)}
    return [grievance for grievance in list_contestable_decisions(case) if grievance.contested not in contested]


def _iter_decisions_with_notices(
    case: Case,
) -> Iterator[tuple[ComplaintSubject, UUID, ContestableDecision, list[CaseEvent]]]:
    if revoked := find_standing_revocation(case):
        yield "revocation", revoked.id, ContestableDecision(revoked.at, revoked.at, explains_complaint=True), [revoked]
        return
    for demand in reversed(list_standing_demands(case)):
        demanded = ContestableDecision(demand.event.at, demand.event.at, explains_complaint=True)
        yield "demand", demand.id, demanded, [demand.event]
    if (
        (stopped := find_active_decision_to_stop_benefit(case))
        and (stop := find_contestable_decision_to_stop_benefit(case))
        and not (find_grant_replaced_event(case) or is_money_revoked(case))
    ):
        yield "stop", stopped.id, stop, [stopped]
    for reduction in [] if is_money_revoked(case) else list_standing_reductions(case):
        if all(reduction.id != quashed.id for quashed in list_reductions_to_undo(case)):
            reduced = ContestableDecision(reduction.event.at, reduction.event.at, explains_complaint=True)
            yield "reduction", reduction.id, reduced, [reduction.event]
    is_withdrawn = case.progress.ended is not None and case.progress.ended.outcome == "withdrawn"
    decided, decision = find_decision_event(case), find_contestable_decision(case)
    if decided and decision and decision.told_at and not (is_withdrawn or find_decision_cancelled_event(case)):
        notices = [e for e in case.events.values() if e.at >= decided.at and is_notice_of_decision(e)]
        yield "decision", decided.id, decision, notices
