"""The documents of a complaint: its receipt, and the notice of each decision on it.

Each document is stored as a PDF when it is issued, so a later change to a name, an office or a template cannot alter
it.
"""

from typing import Any
from uuid import UUID

from fastapi import Request

from services.intake.cases.application.complaint_links import (
    COMPLAINT_ANSWER_DOCUMENT_KIND,
    COMPLAINT_RECEIPT_DOCUMENT_KIND,
)
from services.intake.disputes.complaint.refusals import ComplaintNoticeRetracted, UnknownComplaint
from services.intake.identity.account.accounts import find_account_holder_name
from shared.case.case import Case
from shared.case.disputes.complaints import (
    ADVERSE_DECISIONS,
    CaseComplaint,
    describe_complaint_decision,
    describe_complaint_subject,
    find_complaint,
)
from shared.case.people.representation import get_representative, get_representative_name
from shared.contracts.complaints import ComplaintDecided, ComplaintRegistered
from shared.documents.issuing import DocumentToStore, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.values import (
    build_applicant_template_values,
    format_date_in_case_time_zone,
    format_datetime_in_case_time_zone,
    to_bilingual_text,
)
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names, get_participant_title
from shared.refusal import NotFound
from shared.web.documents import issues_specimens
from shared.web.documents_by_code import DocumentFinder, load_case_and_log_anonymous_access


async def load_complaint_receipt(work: UnitOfWork, case: Case, complaint_id: UUID, specimen: bool) -> DocumentToStore:
    complaint = _get_complaint(case, complaint_id)
    registered = complaint.registered
    is_online = registered.handed_in_through == "cabinet"
    values = _build_common_template_values(case, complaint) | {
        "registered": format_datetime_in_case_time_zone(case, registered.happened_at),
        "representative": _find_representative_who_filed_complaint(work, case, registered),
        "text": registered.text and registered.text.text,
        "files": len(registered.scans),
        "late": registered.late,
        "halts_debt": complaint.about in ADVERSE_DECISIONS,
        "pass_on_by": format_datetime_in_case_time_zone(case, registered.pass_on_by),
        "answer_by": format_datetime_in_case_time_zone(case, registered.answer_by),
        "signers": [] if is_online else [await _load_event_author_as_signer(work, case, registered, Role.CHANCELLERY)],
    }
    day = case.calendar.to_local_date(registered.happened_at)
    location = build_document_location(COMPLAINT_RECEIPT_DOCUMENT_KIND, case.application, complaint_id)
    return DocumentToStore(
        case.person, PdfDocument(COMPLAINT_RECEIPT_DOCUMENT_KIND, case.edition, day, values, specimen), location
    )


async def load_decision_notice(
    work: UnitOfWork, case: Case, complaint_id: UUID, ordinal: int, specimen: bool
) -> DocumentToStore:
    """Return the notice of the complaint's decision number `ordinal`. Raise NotFound or ComplaintNoticeRetracted."""
    complaint = _get_complaint(case, complaint_id)
    if (decision := complaint.decisions_by_ordinal.get(ordinal)) is None:
        raise ComplaintNoticeRetracted if ordinal in complaint.retracted_ordinals else NotFound
    role = Role.HEAD if decision.decided_by == "provider" else Role.CHANCELLERY
    is_withdrawal = decision.decided_by == "applicant"
    values = _build_common_template_values(case, complaint) | {
        **describe_complaint_decision(case, decision),
        "day": format_date_in_case_time_zone(case, decision.happened_at),
        "reasons": decision.reasons and decision.reasons.text,
        "signers": [] if is_withdrawal else [await _load_event_author_as_signer(work, case, decision, role)],
    }
    day = case.calendar.to_local_date(decision.happened_at)
    location = build_document_location(COMPLAINT_ANSWER_DOCUMENT_KIND, case.application, complaint_id, ordinal)
    return DocumentToStore(
        case.person, PdfDocument(COMPLAINT_ANSWER_DOCUMENT_KIND, case.edition, day, values, specimen), location
    )


def _get_complaint(case: Case, complaint_id: UUID) -> CaseComplaint:
    case.require_not_erased()
    if (complaint := find_complaint(case, complaint_id)) is None:
        raise UnknownComplaint
    return complaint


def _build_common_template_values(case: Case, complaint: CaseComplaint) -> dict[str, Any]:
    return {
        "number": complaint.number,
        "application": case.registered.number,
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "applicant": build_applicant_template_values(case),
        "about": {language: describe_complaint_subject(case, complaint, language) for language in ("kk", "ru")},
        "received": format_datetime_in_case_time_zone(case, complaint.registered.received_at),
    }


def _find_representative_who_filed_complaint(
    work: UnitOfWork, case: Case, registered: ComplaintRegistered
) -> str | None:
    """Return the name of the applicant's representative if they filed the complaint online, or else None."""
    representative = get_representative(case)
    if representative is None or registered.handed_in_through != "cabinet":
        return None
    is_author = representative.account == _get_event_author(work, case, registered)
    return get_representative_name(case, representative) if is_author else None


def _get_event_author(work: UnitOfWork, case: Case, body: ComplaintRegistered | ComplaintDecided) -> UUID | None:
    """Return the account that caused the event.

    An event that the current command has just added has no author yet, so the command's own actor is returned for it.
    """
    return next(event.author for event in case.events.values() if event.body is body) or work.actor.account


async def _load_event_author_as_signer(
    work: UnitOfWork, case: Case, body: ComplaintRegistered | ComplaintDecided, role: Role
) -> dict[str, Any]:
    name = await find_account_holder_name(work, _get_event_author(work, case, body))
    return {"name": name, "role": to_bilingual_text(get_participant_title(case.edition, role))}


async def _load_complaint_receipt_to_verify(
    request: Request, work: UnitOfWork, _: int | None, application: str, complaint: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return (await load_complaint_receipt(work, case, UUID(complaint), issues_specimens(request))).document


async def _load_decision_notice_to_verify(
    request: Request, work: UnitOfWork, _: int | None, application: str, complaint: str, ordinal: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return (await load_decision_notice(work, case, UUID(complaint), int(ordinal), issues_specimens(request))).document


VERIFIABLE_DOCUMENT_LOADERS: dict[str, DocumentFinder] = {
    COMPLAINT_RECEIPT_DOCUMENT_KIND: _load_complaint_receipt_to_verify,
    COMPLAINT_ANSWER_DOCUMENT_KIND: _load_decision_notice_to_verify,
}
