"""Routes with which an operator reads a sample contract and uploads the office's standard terms."""

from typing import Annotated

from fastapi import APIRouter, Depends, File, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.contract.standard_terms import handlers
from services.commission.contract.standard_terms.joining import find_terms_file
from services.commission.contract.standard_terms.sample import build_sample_contract
from services.commission.contract.standard_terms.schemas import StandardTermsResponse
from shared.documents.annexes import MAX_ANNEX_PAGES, prepare_annex
from shared.documents.rendering import render_pdf_in_thread
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES, MAX_STANDARD_TERMS_MEGABYTES
from shared.web.access import allow_roles
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, begin_unit_of_work_for_reading, command_request_for_roles
from shared.web.documents import PDF_ROUTE_OPTIONS, build_pdf_response

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/procedures/{act}/{procedure}", tags=["contracts"])
OperatorCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR))]


@router.get("/standard-terms", summary="Whether standard terms are joined to a procedure's contracts")
async def get_standard_terms(
    act: str, procedure: str, request: Request, caller: OperatorCaller
) -> StandardTermsResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    file = await find_terms_file(work, await handlers.load_edition_with_contract(work, f"{act}/{procedure}"))
    return StandardTermsResponse(
        pages=file.pages if file else 0,
        uploaded_at=file.at if file else None,
        max_megabytes=MAX_STANDARD_TERMS_MEGABYTES,
    )


@router.post(
    "/standard-terms",
    summary="Upload the office's standard terms, to be joined to new contracts",
    openapi_extra=declare_upload_size_limit(MAX_DOCUMENT_MEGABYTES),
)
async def upload_standard_terms(
    act: str,
    procedure: str,
    by: Annotated[CommandRequest, command_request_for_roles(Role.OPERATOR)],
    file: Annotated[
        bytes, File(description=f"A PDF of up to {MAX_STANDARD_TERMS_MEGABYTES} MB and {MAX_ANNEX_PAGES} pages")
    ],
) -> CommandAcceptedResponse:
    """The file replaces any earlier one. An existing contract gets it only if it is drafted again before its first signature."""
    annex = await prepare_annex(file, MAX_STANDARD_TERMS_MEGABYTES)
    return await by.execute(handlers.upload_standard_terms, f"{act}/{procedure}", annex)


@router.get("/sample-contract", summary="A procedure's contract with an invented applicant", **PDF_ROUTE_OPTIONS)
async def download_sample_contract(act: str, procedure: str, request: Request, caller: OperatorCaller) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    edition = await handlers.load_edition_with_contract(work, f"{act}/{procedure}", or_bundled=True)
    content = await render_pdf_in_thread(await build_sample_contract(work, edition))
    return build_pdf_response(content, "sample-contract.pdf")
