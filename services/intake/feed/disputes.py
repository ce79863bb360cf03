"""Says what the feed reports of a hearing, a complaint and a cancelled decision. Grounds and texts are left out."""

from typing import Any

from shared.case.case import Case
from shared.case.complaints import find_complaint
from shared.contracts import agency_events as feed
from shared.contracts.common import PublicFact
from shared.contracts.complaints import (
    ComplaintDecided,
    ComplaintDecisionRetracted,
    ComplaintExtended,
    ComplaintPassedOn,
    ComplaintRegistered,
)
from shared.contracts.hearing import AnnouncementDelivered, ApplicantObjected, HearingWaived, RefusalIntended
from shared.contracts.successors import DecisionCancelled, GrantReinstated, GrantReplaced

DescribedEvent = tuple[type[feed.CaseEventData], dict[str, Any]]


def describe_dispute_event(case: Case, body: PublicFact) -> DescribedEvent | None:
    """Return the class and the own fields of the feed's event, or None if the event is about something else."""
    match body:
        case RefusalIntended() | AnnouncementDelivered():
            return feed.RefusalAnnouncedData, {"object_until": body.object_until, "refuse_from": body.refuse_from}
        case ApplicantObjected():
            return feed.HearingAnsweredData, {"answer": "objection"}
        case HearingWaived():
            return feed.HearingAnsweredData, {"answer": "waiver"}
        case ComplaintRegistered():
            fields = {"complaint": body.number, "about": body.about, "late": body.late, "due": body.answer_by}
            return feed.ComplaintRegisteredData, fields
        case ComplaintPassedOn() | ComplaintExtended() | ComplaintDecided() | ComplaintDecisionRetracted():
            return _describe_progress_of_complaint(case, body)
        case DecisionCancelled() | GrantReplaced():
            data_class = feed.GrantReplacedData if isinstance(body, GrantReplaced) else feed.DecisionCancelledData
            return data_class, {"successor": body.successor, "successor_number": body.number}
        case GrantReinstated():
            return feed.GrantReinstatedData, {}
    return None


def _describe_progress_of_complaint(
    case: Case, body: ComplaintPassedOn | ComplaintExtended | ComplaintDecided | ComplaintDecisionRetracted
) -> DescribedEvent:
    complaint = find_complaint(case, body.complaint)
    assert complaint, "intake wrote the complaint's registration before this event"
    match body:
        case ComplaintExtended():
            return feed.ComplaintExtendedData, {"complaint": complaint.number, "due": body.answer_by}
        case ComplaintDecided():
            return feed.ComplaintDecidedData, {"complaint": complaint.number, "outcome": body.outcome}
        case ComplaintDecisionRetracted():
            return feed.ComplaintDecisionRetractedData, {"complaint": complaint.number}
    return feed.ComplaintForwardedData, {"complaint": complaint.number}
