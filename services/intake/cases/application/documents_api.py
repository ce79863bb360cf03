"""HTTP routes to list and print an application's documents, and to check that a PDF was issued here."""

from dataclasses import replace
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response, UploadFile

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import documents
from services.intake.cases.application.case_file import add_correspondence_and_scan_links, build_correspondence_document
from services.intake.cases.application.complaint_links import list_complaint_document_links
from services.intake.cases.application.domain import Application
from services.intake.cases.application.queries_api import (
    CallerAllowedToReadCases,
    find_account_setup_code_for_receipt,
    find_author_of_latest_event_of_type,
    is_counter_clerk,
    load_case_with_access_check,
    load_case_without_access_check,
)
from services.intake.cases.application.receipt import OneTimeCodeOnReceipt
from services.intake.cases.application.revocation_links import list_revocation_links
from services.intake.identity.account import accounts
from shared.case.case import Case
from shared.case.disputes.remedies import describe_remedies_against_refusal, find_refusal
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part, require_read_access
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.intake import ApplicationRefused, ApplicationRegistered
from shared.documents.calculations import add_calculation_to_refusal
from shared.documents.decisions import build_refusal_document
from shared.documents.issuing import build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.seal import derive_pdf_signing_public_key
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.documents import (
    PDF_ROUTE_OPTIONS,
    DocumentListScope,
    DocumentVerificationKeyResponse,
    DocumentVerificationResponse,
    PrintableDocumentListItem,
    build_document_list_item,
    get_seal_secret,
    issues_specimens,
    serve_pdf,
    serve_pdf_with_verification_code,
    verify_document,
)
from shared.web.documents_by_code import DocumentFinder, load_case_and_log_anonymous_access
from shared.web.hearing_routes import find_preliminary_decision_by_code, list_preliminary_decision_links
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])
verification_router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/papers", tags=["papers"])


@verification_router.get(
    "/key",
    name="show_key",
    summary="Get the public key that verifies issued documents",
    dependencies=[Depends(allow_anyone)],
)
async def get_document_verification_key(request: Request) -> DocumentVerificationKeyResponse:
    return DocumentVerificationKeyResponse(key=derive_pdf_signing_public_key(get_seal_secret(request)))


@verification_router.post(
    "/checks",
    name="check_paper",
    summary="Check that a document was issued here and is unchanged",
    dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)],
)
async def verify_issued_document(request: Request, file: UploadFile) -> DocumentVerificationResponse:
    """Verify an uploaded PDF. No login is needed and nothing is stored."""
    return verify_document(await file.read(), get_seal_secret(request))


@router.get("/{application}/papers", name="printable", summary="List the documents I can print")
async def list_printable_documents(
    request: Request,
    application: UUID,
    caller: CallerAllowedToReadCases,
    language: RequestLanguage,
    scope: DocumentListScope = "printable",
) -> list[PrintableDocumentListItem]:
    case, now = await load_case_without_access_check(request, application), await get_service_node(request).read_clock()
    await require_read_access(get_service_node(request).store, case, caller, now)
    links = _list_issued_document_links(case, language)
    links += list_preliminary_decision_links(
        INTAKE_API_PREFIX, case, caller, now, language, with_replaced=scope == "file"
    )
    links += list_revocation_links(case, caller, now, language)
    links += list_complaint_document_links(case, caller, now, language)
    return add_correspondence_and_scan_links(case, links, caller, now, language) if scope == "file" else links


def _list_issued_document_links(case: Case, language: Language) -> list[PrintableDocumentListItem]:
    base_url = f"{INTAKE_API_PREFIX}/applications/{case.application}"
    has_form = documents.has_form_signed_online(case)
    refused = case.get_latest_event(ApplicationRefused) is not None
    kinds = [*(["application"] if has_form else []), "receipt", *(["refusal"] if refused else [])]
    if case.is_erased:
        kinds = ["receipt"]  # It is rendered anew each time, without the erased data.
    return [build_document_list_item(kind, f"{base_url}/{kind}/paper", language) for kind in kinds]


@router.get(
    "/{application}/application/paper",
    name="application_paper",
    summary="Get the signed online application as a PDF",
    **PDF_ROUTE_OPTIONS,
)
async def download_application(request: Request, application: UUID, caller: CallerAllowedToReadCases) -> Response:
    case = await load_case_with_access_check(request, application, caller)
    return await serve_pdf_with_verification_code(
        request, await load_signed_application_pdf(request, case), build_document_location("application", application)
    )


@router.get("/{application}/receipt/paper", name="receipt_paper", summary="The receipt to print", **PDF_ROUTE_OPTIONS)
async def download_receipt(
    request: Request, application: UUID, caller: CallerAllowedToReadCases, for_file: bool = False
) -> Response:
    """Return the application's receipt as a PDF.

    Only a counter clerk gets a receipt with the one-time code that activates the applicant's cabinet (personal account
    page). `for_file=true` leaves it out, for a copy that others will see.
    """
    case = await load_case_with_access_check(request, application, caller)
    document = await _load_receipt(
        request,
        case,
        await find_account_setup_code_for_receipt(request, case, caller)
        if not for_file and is_counter_clerk(caller, case)
        else None,
    )
    return await serve_pdf_with_verification_code(request, document, build_document_location("receipt", application))


@router.get(
    "/{application}/refusal/paper",
    name="refusal_paper",
    summary="The reasoned refusal after the check, to print",
    **PDF_ROUTE_OPTIONS,
)
async def download_refusal_document(request: Request, application: UUID, caller: CallerAllowedToReadCases) -> Response:
    case = await load_case_with_access_check(request, application, caller)
    work = await get_service_node(request).begin_unit_of_work()
    document = await _load_refusal_document(work, case, issues_specimens(request))
    return await serve_pdf_with_verification_code(request, document, build_document_location("refusal", application))


@router.get("/{application}/correspondence/paper", summary="The messages and objections to print", **PDF_ROUTE_OPTIONS)
async def download_correspondence(request: Request, application: UUID, caller: CallerAllowedToReadCases) -> Response:
    case = await load_case_with_access_check(request, application, caller)
    if not can_act_for_applicant(case, caller, await get_service_node(request).read_clock()):
        require_may_read_case_part(caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case))
    return await serve_pdf(request, build_correspondence_document(case, issues_specimens(request)), None)


async def load_signed_application_pdf(request: Request, case: Case) -> PdfDocument:
    """Return the signed application form. Raise NotFound if the application was filed at the counter."""
    case.require_not_erased()
    work = await get_service_node(request).begin_unit_of_work()
    signed_application = (await work.load_aggregate(Application, Application.create_id(case.application))).signed
    if signed_application is None:
        raise NotFound
    return documents.build_signed_application_pdf(case, signed_application, issues_specimens(request))


async def _load_receipt(request: Request, case: Case, code: OneTimeCodeOnReceipt | None) -> PdfDocument:
    work = await get_service_node(request).begin_unit_of_work()
    clerk = await accounts.find_account_holder_name(
        work, await find_author_of_latest_event_of_type(request, case.application, ApplicationRegistered)
    )
    return documents.build_receipt(case, clerk, code, issues_specimens(request))


async def load_result_email_attachments(
    work: UnitOfWork, case: Case, _: bytes, specimen: bool
) -> dict[str, PdfDocument]:
    """Return the PDF to e-mail to an applicant who was refused at the document check, keyed by its storage location."""
    return {build_document_location("refusal", case.application): await _load_refusal_document(work, case, specimen)}


async def _load_refusal_document(work: UnitOfWork, case: Case, specimen: bool) -> PdfDocument:
    """Return the refusal document. Raise NotFound if the application was not refused."""
    case.require_not_erased()
    if (refused := case.get_latest_event(ApplicationRefused)) is None:
        raise NotFound
    author = next(event.author for event in case.events.values() if event.body is refused)
    official = await accounts.find_account_holder_name(work, author)
    reasons = refused.reasons.text
    document = build_refusal_document(case, "check", refused.ground, reasons, official, refused.happened_at, specimen)
    document = add_calculation_to_refusal(document, case.procedure, refused.ground, refused.calculation)
    if refused.step:
        return document
    # A refusal for an unpaid fee has no signer. Its PDF is rendered each time, so an older refusal must keep its old text.
    values = {**document.values, "signers": (), "signed": ()}
    if not refused.explains_complaint and (refusal := find_refusal(case)):
        values["remedies"] = describe_remedies_against_refusal(case, refusal)
    return replace(document, values=values)


async def _load_application_form_to_verify(
    request: Request, work: UnitOfWork, _: int | None, application: str
) -> PdfDocument:
    return await load_signed_application_pdf(
        request, await load_case_and_log_anonymous_access(request, work, application)
    )


async def _load_receipt_to_verify(request: Request, work: UnitOfWork, _: int | None, application: str) -> PdfDocument:
    """Return the application's receipt without the one-time code that activates the applicant's cabinet (personal
    account page).
    """
    return await _load_receipt(request, await load_case_and_log_anonymous_access(request, work, application), None)


async def _load_refusal_document_to_verify(
    request: Request, work: UnitOfWork, _: int | None, application: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return await _load_refusal_document(work, case, issues_specimens(request))


VERIFIABLE_DOCUMENT_LOADERS: dict[str, DocumentFinder] = {
    "application": _load_application_form_to_verify,
    "receipt": _load_receipt_to_verify,
    "refusal": _load_refusal_document_to_verify,
    "preliminary-decision": find_preliminary_decision_by_code,
}
