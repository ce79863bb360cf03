"""Response schemas for the complaints in a case."""

from collections.abc import Sequence
from datetime import date
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.cases.application.complaint_links import build_complaint_answer_url, build_complaint_receipt_url
from services.intake.cases.application.received_complaints import ReceivedComplaint
from services.intake.cases.application.schemas import PersonalText, render_deadline_explanation
from shared.case.case import Case, encode_deadline_reasons
from shared.case.disputes.complaints import (
    CaseComplaint,
    ComplaintState,
    describe_complaint_decision,
    describe_complaint_subject,
    is_benefit_resumption_awaited,
    list_complaints,
)
from shared.contracts.complaints import ComplaintDecided, ComplaintDecider, ComplaintOutcome, ComplaintSubject
from shared.texts.languages import Language
from shared.texts.texts import load_problem_texts


class ComplaintDecisionResponse(BaseModel):
    outcome: ComplaintOutcome
    decided_by: ComplaintDecider
    title: str = Field(description="The outcome in words", examples=["The complaint was satisfied"])
    decider: str = Field(description="Who decided, in words")
    reasons: PersonalText
    next_step: str = Field(description="What follows, and what the applicant can do")
    scans: list[str]
    at: AwareDatetime
    paper: str | None = Field(description="The URL of the notice of this decision; null after an erasure")


class ComplaintResponse(BaseModel):
    """A complaint in a case. `scans` holds file digests, which are downloaded through the same route as the case's scans."""

    id: UUID
    number: str = Field(examples=["SZK/2026/000001-C1"])
    about: ComplaintSubject
    about_title: str
    state: ComplaintState
    text: PersonalText
    scans: list[str]
    handed_in_through: Literal["cabinet", "chancellery"]
    received_at: AwareDatetime
    complain_by: date | None = Field(description="The last day for filing this complaint in time, if known")
    late: bool
    pass_on_by: AwareDatetime
    passed_on_at: AwareDatetime | None
    passed_on_to: PersonalText
    answer_by: AwareDatetime = Field(description="The deadline for the answer, including any extension")
    answer_because: list[str]
    extension_reason: PersonalText
    outcome: ComplaintOutcome | None = Field(description="The outcome of the latest decision")
    decisions: list[ComplaintDecisionResponse] = Field(description="Oldest first, without the retracted ones")
    awaits_resumption: bool = Field(description="The complaint was satisfied, but the benefit is not restored yet")
    receipt: str | None = Field(description="The URL of the receipt; null after an erasure")


class UnregisteredComplaintResponse(BaseModel):
    """A complaint that was received while other services' events were late. It keeps its id when it is registered."""

    id: UUID
    text: str | None
    received_at: str
    refusal: str | None = Field(description="Why it could not be registered. Null while it waits")


class ComplaintsResponse(BaseModel):
    items: list[ComplaintResponse] = Field(description="Oldest first")
    unregistered: list[UnregisteredComplaintResponse] = Field(description="Oldest first")


def build_complaints_response(
    case: Case, received: Sequence[ReceivedComplaint], language: Language
) -> ComplaintsResponse:
    return ComplaintsResponse(
        items=[_build_complaint_response(case, c, language) for c in list_complaints(case)],
        unregistered=[_build_unregistered_response(case, one, language) for one in received if not one.is_registered],
    )


def _build_unregistered_response(
    case: Case, received: ReceivedComplaint, language: Language
) -> UnregisteredComplaintResponse:
    request = received.request
    return UnregisteredComplaintResponse(
        id=received.complaint,
        text=request.text.text if request.text else None,
        received_at=case.format_local_time(request.received_at),
        refusal=received.refusal and load_problem_texts()[received.refusal].title.render(language, {}),
    )


def _build_complaint_response(case: Case, complaint: CaseComplaint, language: Language) -> ComplaintResponse:
    registered, passed_on, local = complaint.registered, complaint.passed_on, case.format_local_time
    answer = complaint.answer_deadline
    return ComplaintResponse(
        id=complaint.id,
        number=complaint.number,
        about=complaint.about,
        about_title=describe_complaint_subject(case, complaint, language),
        state=complaint.state,
        text=registered.text.text if registered.text else None,
        scans=[] if case.is_erased else list(registered.scans),
        handed_in_through=registered.handed_in_through,
        received_at=local(registered.received_at),
        complain_by=case.calendar.to_local_date(registered.complain_by) if registered.complain_by else None,
        late=registered.late,
        pass_on_by=local(complaint.pass_on_deadline.at),
        passed_on_at=local(passed_on.happened_at) if passed_on else None,
        passed_on_to=passed_on.to.text if passed_on and passed_on.to else None,
        answer_by=local(answer.at),
        answer_because=render_deadline_explanation(case, encode_deadline_reasons(answer), language),
        extension_reason=complaint.extended.reason.text if complaint.extended else None,
        outcome=complaint.outcome,
        decisions=[
            _build_complaint_decision_response(
                case,
                decision,
                None if case.is_erased else build_complaint_answer_url(case, complaint, ordinal),
                language,
            )
            for ordinal, decision in complaint.decisions_by_ordinal.items()
        ],
        awaits_resumption=is_benefit_resumption_awaited(case, complaint),
        receipt=None if case.is_erased else build_complaint_receipt_url(case, complaint),
    )


def _build_complaint_decision_response(
    case: Case, decision: ComplaintDecided, paper: str | None, language: Language
) -> ComplaintDecisionResponse:
    return ComplaintDecisionResponse(
        outcome=decision.outcome,
        decided_by=decision.decided_by,
        reasons=decision.reasons.text if decision.reasons else None,
        scans=list(decision.scans) if paper else [],
        at=case.format_local_time(decision.happened_at),
        paper=paper,
        **{name: text[language] for name, text in describe_complaint_decision(case, decision).items()},
    )
