"""The signed decision that revokes a grant. It is stored as a PDF when the head makes it."""

from decimal import Decimal

from fastapi import Request

from shared.case.case import Case
from shared.case.disputes.remedies import describe_how_to_complain_in_document
from shared.case.disputes.revocation import REVOCATION_DOCUMENT_KIND, list_revocations
from shared.case.people.officials import load_official_name
from shared.contracts.revocations import GrantRevoked, RevocationIntended
from shared.documents.decisions import build_signed_decision_values
from shared.documents.hearing import add_objection_answers_to_refusal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.repayment import add_how_to_repay
from shared.documents.values import format_date_in_case_time_zone, to_bilingual_text
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_participant_title
from shared.procedure.general_law import find_revocation_rule
from shared.refusal import NotFound
from shared.texts.paragraphs import format_paragraph_reference
from shared.web.documents import issues_specimens
from shared.web.documents_by_code import load_case_and_log_anonymous_access


async def issue_revocation(
    work: UnitOfWork, issuer: DocumentIssuer, case: Case, revoked: GrantRevoked, signature: str | None
) -> None:
    """Sign and store the decision, and record the revocation with the document's verification code."""
    document = _build_document(case, revoked, await load_official_name(work, work.actor.account), issuer.specimens)
    intent = case.events[revoked.announcement].body
    if isinstance(intent, RevocationIntended) and Decimal(intent.debt or 0):
        document = await add_how_to_repay(work, case, document)
    location = build_revocation_location(case, len(list_revocations(case)) + 1)
    stored = await issuer.store_and_sign_document(work, case, document, location, signature)
    codes = {REVOCATION_DOCUMENT_KIND: stored.code}
    work.record_integration_event(case.subject, revoked.model_copy(update={"codes": codes}))


async def find_revocation_by_code(
    request: Request, work: UnitOfWork, ordinal: int | None, application: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return await load_revocation_document(request, work, case, ordinal or 1)


def build_revocation_location(case: Case, ordinal: int) -> str:
    return build_document_location(REVOCATION_DOCUMENT_KIND, case.application, version=ordinal)


async def load_revocation_document(request: Request, work: UnitOfWork, case: Case, ordinal: int) -> PdfDocument:
    revocations = list_revocations(case)
    if not 1 <= ordinal <= len(revocations):
        raise NotFound
    event = revocations[ordinal - 1]
    assert isinstance(event.body, GrantRevoked)
    head = await load_official_name(work, event.author)
    return _build_document(case, event.body, head, issues_specimens(request))


def _build_document(case: Case, revoked: GrantRevoked, head: str | None, specimen: bool) -> PdfDocument:
    at, role = revoked.happened_at, to_bilingual_text(get_participant_title(case.edition, Role.HEAD))
    day = case.calendar.to_local_date(at)
    rule = find_revocation_rule(day)
    assert rule, "a grant is revoked only under a known law"
    values = {
        **build_signed_decision_values(case, revoked.reasons.text, head, role, at),
        "announced": format_date_in_case_time_zone(case, case.events[revoked.announcement].at),
        "law": {language: format_paragraph_reference(rule.paragraph, language) for language in ("kk", "ru")},
        "remedies": describe_how_to_complain_in_document(case, at, at),
    }
    document = PdfDocument(REVOCATION_DOCUMENT_KIND, case.edition, day, values, specimen)
    return add_objection_answers_to_refusal(document, case, revoked.answers)
