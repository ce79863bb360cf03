"""Routes to read the result documents of an application."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Path, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.decisions.result.access import (
    ResultDocumentReaderCaller,
    load_result_documents,
    require_result_document_access,
)
from services.commission.decisions.result.documents import build_result_document
from services.commission.decisions.result.domain import ResultDocuments
from services.commission.decisions.result.refusals import ResultDocumentsNotReady
from services.commission.decisions.result.schemas import ResultDocumentsResponse, build_result_response
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import load_official_name
from shared.case.people.representation import can_act_for_applicant
from shared.documents.issuing import build_document_location
from shared.documents.published import load_act_document_settings
from shared.documents.rendering import PdfDocument
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf_with_verification_code
from shared.web.etag import format_etag

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/results/{application}", tags=["results"])


@router.get("", name="one_result", summary="The result documents; the applicant sees them once they are issued")
async def get_result_documents(
    application: UUID, request: Request, response: Response, caller: ResultDocumentReaderCaller
) -> ResultDocumentsResponse:
    case, result = await _load_result_documents_for_reader(application, request, caller)
    if case.is_erased:
        result.terms = result.terms.copy_with_blanks(case.data_owner)
    response.headers["ETag"] = format_etag(result.version)
    return build_result_response(result)


@router.get("/papers/{paper}", name="printed", summary="One result document as a PDF", **PDF_ROUTE_OPTIONS)
async def download_result_document(
    application: UUID,
    paper: Annotated[str, Path(examples=["extract"])],
    request: Request,
    caller: ResultDocumentReaderCaller,
) -> Response:
    case, result = await _load_result_documents_for_reader(application, request, caller)
    work = await begin_unit_of_work_for_reading(request, caller)
    location = build_document_location("result", application, paper, version=len(result.prepared_at))
    return await serve_pdf_with_verification_code(
        request,
        await build_printable_result_document(work, case, result, paper, issues_specimens(request)),
        location,
    )


async def build_printable_result_document(
    work: UnitOfWork, case: Case, result: ResultDocuments, kind: str, specimen: bool
) -> PdfDocument:
    """Build one of an application's result documents for printing. The caller must have checked read access."""
    case.require_not_erased()
    signed_by = await load_official_name(work, result.signed_by)
    document_settings = await load_act_document_settings(work, case.edition.act.code)
    return build_result_document(case, document_settings, result, kind, signed_by, specimen)


async def _load_result_documents_for_reader(
    application: UUID, request: Request, caller: Caller
) -> tuple[Case, ResultDocuments]:
    """Load the case and its result documents for a caller who may read them.

    For the applicant, raises ResultDocumentsNotReady until the documents are issued.
    """
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    is_applicant = can_act_for_applicant(case, caller, work.now)
    if not is_applicant:
        await require_result_document_access(work, caller, case)
    result = await load_result_documents(work, application)
    if is_applicant and result.channel is None:
        raise ResultDocumentsNotReady
    if not is_applicant:
        await log_data_access(request, caller, [application])
    return case, result
