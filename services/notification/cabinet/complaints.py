"""Builds what the applicant sees about their complaints: the summary of an open complaint, and the messages."""

from collections.abc import Mapping
from typing import Any

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.disputes.complaints import (
    COMPLAINT_EVENT_TYPES,
    CaseComplaint,
    describe_complaint_decision,
    find_complaint,
    list_complaints,
)
from shared.case.events import CaseEvent
from shared.contracts.complaints import (
    ComplaintDecided,
    ComplaintDecisionRetracted,
    ComplaintExtended,
    ComplaintPassedOn,
    ComplaintRegistered,
)


class OpenComplaintResponse(BaseModel):
    """A complaint that waits for its answer."""

    number: str = Field(examples=["SZK/2026/000001-C1"])
    answer_by: AwareDatetime


def describe_open_complaint(case: Case) -> dict[str, str] | None:
    """Return the case's open complaint with the earliest deadline, as `OpenComplaintResponse` data, or None if none is open."""
    due_and_numbers = [(c.answer_deadline.at, c.number) for c in list_complaints(case) if c.is_open]
    if not due_and_numbers:
        return None
    due, number = min(due_and_numbers)
    return {"number": number, "answer_by": case.format_local_time(due)}


def select_complaint_message(case: Case, event: CaseEvent) -> tuple[str, Mapping[str, Any]] | None:
    """Return the template and parameters of the applicant's message about a complaint event, or None for any other event."""
    body = event.body
    if not isinstance(body, COMPLAINT_EVENT_TYPES) or (complaint := find_complaint(case, body.complaint)) is None:
        return None
    params, local = {"number": complaint.number}, case.format_local_time
    match body:
        case ComplaintRegistered():
            missed = {"complain_by": local(body.complain_by)} if body.late and body.complain_by else {}
            return "complaint-registered", {**params, "answer_by": local(body.answer_by), **missed}
        case ComplaintPassedOn():
            to = {"to": body.to.text} if body.to else {}
            return "complaint-passed-on", {
                **params,
                **_build_complaint_deadline_message_params(case, event, complaint),
                **to,
            }
        case ComplaintExtended():
            return "complaint-extended", {**params, "answer_by": local(body.answer_by), "reason": body.reason.text}
        case ComplaintDecisionRetracted():
            due = _build_complaint_deadline_message_params(case, event, complaint)
            return "complaint-decision-retracted", {**params, **due, "reason": body.reason.text}
        case ComplaintDecided():
            texts = describe_complaint_decision(case, body)
            # The reasons of a retracted decision may be about somebody else.
            is_standing = any(decision is body for decision in complaint.decisions)
            reasons = {"reasons": body.reasons.text} if body.reasons and is_standing else {}
            return "complaint-decided", {**params, "outcome": texts.pop("title"), **texts, **reasons}


def _build_complaint_deadline_message_params(case: Case, event: CaseEvent, complaint: CaseComplaint) -> dict[str, str]:
    """Return the message parameter `answer_by`: the complaint's deadline just after this event, if it was still open.

    Later events are ignored, so that a message does not change after it was sent.
    """
    until_then = [e for e in case.events.values() if e.source != event.source or e.version <= event.version]
    then = find_complaint(case.copy_with_events(until_then), complaint.id)
    return {"answer_by": case.format_local_time(then.answer_deadline.at)} if then and then.is_open else {}
