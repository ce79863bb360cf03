"""HTTP routes that list and print a case's reports, and the letters that ask other state bodies for information."""

from uuid import UUID

from fastapi import APIRouter, Request, Response

from services.expertise.access import API_PREFIX
from services.expertise.conclusions_api import CaseFileReader, list_conclusion_links
from services.expertise.report.documents import build_report_document
from services.expertise.report.domain import OfficialReport
from services.expertise.report.handlers import COMPUTE_INCOME_STEP_KIND
from services.expertise.report.inquiry_letters import (
    INQUIRY_DOCUMENT_KIND,
    build_inquiry_letter_location,
    build_inquiry_letter_pdf,
    load_inquiry_letters,
)
from shared.calendar.reason import format_day
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import load_official_name
from shared.case.people.read_access import require_read_access
from shared.case.people.representation import can_act_for_applicant
from shared.case.reports import ReportHistory, collect_reports
from shared.documents.issuing import build_document_location, require_latest_document_version
from shared.documents.rendering import PdfDocument
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import (
    PDF_ROUTE_OPTIONS,
    DocumentListScope,
    PrintableDocumentListItem,
    build_document_list_item,
    issues_specimens,
    serve_pdf_with_verification_code,
)
from shared.web.documents_by_code import DocumentFinder, load_case_and_log_anonymous_access
from shared.web.language import RequestLanguage

router = APIRouter(prefix=API_PREFIX + "/applications/{application}", tags=["papers"])


@router.get("/papers", name="printable", summary="Documents of this application that I may print")
async def list_printable_documents(
    request: Request,
    application: UUID,
    caller: CaseFileReader,
    language: RequestLanguage,
    scope: DocumentListScope = "printable",
) -> list[PrintableDocumentListItem]:
    work, case = await _load_case_with_read_access(request, application, caller)
    if case.is_erased:
        return []
    base_url = f"{API_PREFIX}/applications/{application}/reports"
    latest_reports = {step: history.latest for step, history in collect_reports(case).items()}
    conclusions = await list_conclusion_links(request, work, case, caller, language, for_file=scope == "file")
    reports = [
        build_document_list_item(
            "income" if case.procedure.steps[step][1].kind == COMPUTE_INCOME_STEP_KIND else "report",
            f"{base_url}/{step}/paper",
            language,
            format_day(case.calendar.to_local_date(version.happened_at), language),
        )
        for step, version in latest_reports.items()
    ]
    letters = [
        build_document_list_item(
            INQUIRY_DOCUMENT_KIND,
            f"{API_PREFIX}/applications/{application}/inquiries/letters/{position}/paper",
            language,
            f"№ {case.registered.number}-{position}",
        )
        for position, _ in enumerate(await load_inquiry_letters(work, case), 1)
    ]
    return reports + letters + conclusions


@router.get("/inquiries/letters/{position}/paper", summary="A letter to another body as a PDF", **PDF_ROUTE_OPTIONS)
async def download_inquiry_letter(
    request: Request, application: UUID, position: int, caller: CaseFileReader
) -> Response:
    work, case = await _load_case_with_read_access(request, application, caller)
    if not can_act_for_applicant(case, caller, work.now):
        await log_data_access(request, caller, [application])
    document = await _build_printable_inquiry_letter(request, work, case, position)
    return await serve_pdf_with_verification_code(request, document, build_inquiry_letter_location(case, position))


@router.get("/reports/{step}/paper", name="paper", summary="A report as a PDF", **PDF_ROUTE_OPTIONS)
async def download_report(request: Request, application: UUID, step: str, caller: CaseFileReader) -> Response:
    work, case = await _load_case_with_read_access(request, application, caller)
    if not can_act_for_applicant(case, caller, work.now):
        await log_data_access(request, caller, [application])
    location = build_document_location(
        "report", application, step, version=len(_get_versions_of_filed_report(case, step).versions)
    )
    return await serve_pdf_with_verification_code(
        request, await _build_printable_report(request, work, case, step), location
    )


async def _load_case_with_read_access(request: Request, application: UUID, caller: Caller) -> tuple[UnitOfWork, Case]:
    """Load the case for a caller with read access. Raises UnknownApplication or CallerLacksRoleInGovernmentOffice."""
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    await require_read_access(work.store, case, caller, work.now)
    return work, case


def _get_versions_of_filed_report(case: Case, step: str) -> ReportHistory:
    """Return all versions of the report filed in this step. Raises NotFound."""
    if (history := collect_reports(case).get(step)) is None:
        raise NotFound
    return history


async def _build_printable_report(request: Request, work: UnitOfWork, case: Case, step: str) -> PdfDocument:
    """Build the printable report of a step, or raise NotFound. The caller must have checked read access."""
    case.require_not_erased()
    version = _get_versions_of_filed_report(case, step).latest
    filed = await work.load_aggregate(OfficialReport, OfficialReport.create_id(case.application, step))
    official = await load_official_name(work, filed.by)
    _, step_definition = case.procedure.steps[step]
    results = filed.outcome, version.findings.text, version.income
    return build_report_document(
        case, step_definition, *results, official, version.happened_at, issues_specimens(request)
    )


async def _load_report_pdf_for_public_verification(
    request: Request, work: UnitOfWork, version_number: int | None, application: str, step: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    require_latest_document_version(
        version_number,
        [
            case.calendar.to_local_date(version.happened_at)
            for version in _get_versions_of_filed_report(case, step).versions
        ],
    )
    return await _build_printable_report(request, work, case, step)


async def _build_printable_inquiry_letter(request: Request, work: UnitOfWork, case: Case, position: int) -> PdfDocument:
    """Build the case's inquiry letter number `position`, counted from 1, or raise NotFound.

    The caller must have checked read access.
    """
    case.require_not_erased()
    letters = await load_inquiry_letters(work, case)
    if not 1 <= position <= len(letters):
        raise NotFound
    return await build_inquiry_letter_pdf(work, case, letters[position - 1], position, issues_specimens(request))


async def _load_letter_pdf_for_public_verification(
    request: Request, work: UnitOfWork, _version: int | None, application: str, position: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return await _build_printable_inquiry_letter(request, work, case, int(position))


DOCUMENT_FINDERS_BY_KIND: dict[str, DocumentFinder] = {
    "report": _load_report_pdf_for_public_verification,
    INQUIRY_DOCUMENT_KIND: _load_letter_pdf_for_public_verification,
}
