"""Convert events about hearings, complaints and cancelled decisions to the events that outside agencies read.

The converted events contain no reasons for refusal and no free text.
"""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from shared.case.case import Case
from shared.case.disputes.complaints import find_complaint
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
from shared.contracts.notification import ActionEscalated
from shared.contracts.successors import DecisionCancelled, GrantReinstated, GrantReplaced

AgencyEventClassAndFields = tuple[type[feed.CaseEventData], dict[str, Any]]


def list_causes_of_dispute_event(body: PublicFact, earlier: Mapping[UUID, PublicFact]) -> list[UUID]:
    """Return the `earlier` events that this one must follow in the feed, although it lists no grounds.

    A dispute about the decision follows all steps, because a later step than the decision may end the case.
    """
    match body:
        case ApplicantObjected() | HearingWaived() if body.announcement in earlier:
            return [body.announcement]
        case ComplaintRegistered(about="decision") | DecisionCancelled():
            return [key for key, one in earlier.items() if getattr(one, "step", None)]
        case ComplaintRegistered(contested=UUID() as contested) if contested in earlier:
            return [contested]
        case GrantReplaced():
            return [key for key, one in earlier.items() if isinstance(one, DecisionCancelled)]
        case ActionEscalated(complaint=UUID() as complaint):
            complaints = {one.complaint: key for key, one in earlier.items() if isinstance(one, ComplaintRegistered)}
            return [complaints[complaint]] if complaint in complaints else []
    return []


def convert_dispute_event_for_agencies(case: Case, body: PublicFact) -> AgencyEventClassAndFields | None:
    """Return the data class and fields of the agencies' event for a hearing, a complaint or a cancelled decision.

    Return None for any other event. The caller adds the fields that all events of a case share.
    """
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
            return _convert_complaint_event_for_agencies(case, body)
        case DecisionCancelled() | GrantReplaced():
            data_class = feed.GrantReplacedData if isinstance(body, GrantReplaced) else feed.DecisionCancelledData
            return data_class, {"successor": body.successor, "successor_number": body.number}
        case GrantReinstated():
            return feed.GrantReinstatedData, {}
    return None


def _convert_complaint_event_for_agencies(
    case: Case, body: ComplaintPassedOn | ComplaintExtended | ComplaintDecided | ComplaintDecisionRetracted
) -> AgencyEventClassAndFields:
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
