"""Build the download links for the receipts and decision notices of a case's complaints."""

from datetime import datetime

from services.intake.access import INTAKE_API_PREFIX
from shared.case.case import Case
from shared.case.disputes.complaints import CaseComplaint, list_complaints
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.web.documents import PrintableDocumentListItem, build_document_list_item

COMPLAINT_RECEIPT_DOCUMENT_KIND = "complaint-receipt"
COMPLAINT_ANSWER_DOCUMENT_KIND = "complaint-answer"


def list_complaint_document_links(
    case: Case, caller: Caller, now: datetime, language: Language
) -> list[PrintableDocumentListItem]:
    """Return the links to each complaint's receipt and decision notices, if the caller may read the case's complaints."""
    complaints = [] if case.is_erased else list_complaints(case)
    if not complaints or not (
        can_act_for_applicant(case, caller, now)
        or can_read_case_part(caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case))
    ):
        return []
    links = []
    for complaint in complaints:
        number = complaint.number if len(complaints) > 1 else ""
        links.append(
            build_document_list_item(
                COMPLAINT_RECEIPT_DOCUMENT_KIND, build_complaint_receipt_url(case, complaint), language, number
            )
        )
        for ordinal in complaint.decisions_by_ordinal:
            links.append(
                build_document_list_item(
                    COMPLAINT_ANSWER_DOCUMENT_KIND,
                    build_complaint_answer_url(case, complaint, ordinal),
                    language,
                    number,
                )
            )
    return links


def build_complaint_receipt_url(case: Case, complaint: CaseComplaint) -> str:
    return f"{INTAKE_API_PREFIX}/applications/{case.subject}/complaints/{complaint.id}/receipt/paper"


def build_complaint_answer_url(case: Case, complaint: CaseComplaint, ordinal: int) -> str:
    return f"{INTAKE_API_PREFIX}/applications/{case.subject}/complaints/{complaint.id}/decisions/{ordinal}/paper"
