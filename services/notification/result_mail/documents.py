"""Loads the notice that is a case's result, so that a copy of it can be e-mailed to the applicant."""

from services.notification.cabinet.documents import build_notice_document, find_notice_document_location
from services.notification.mail.result_rules import find_decision_notice
from shared.case.case import Case
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork


async def load_result_email_attachments(
    work: UnitOfWork, case: Case, secret: bytes, specimen: bool
) -> dict[str, PdfDocument]:
    """Return the documents to attach to the e-mail with a case's result."""
    notice = find_decision_notice(case)
    assert notice, "this service is the issuer only if the case has such a notice"
    location = await find_notice_document_location(work, secret, case, notice.id)
    return {location: build_notice_document(case, str(notice.id), specimen)}
