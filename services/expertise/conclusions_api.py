"""HTTP routes that show and print a case's expert conclusions."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.expertise.access import API_PREFIX
from services.expertise.conclusion import ExpertConclusion
from services.expertise.conclusion_documents import (
    CONCLUSION_DOCUMENT_KIND,
    COPY_LOCATION_KIND,
    build_conclusion_copy,
    build_signed_conclusion,
)
from services.expertise.conclusion_reading import ReadableConclusions, describe_conclusion, load_readable_conclusions
from services.expertise.domain import ExpertExamination
from services.expertise.refusals import ExpertsWithheld
from services.expertise.schemas import CaseConclusionResponse
from shared.calendar.reason import format_day
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.read_access import READER_ROLES_BY_CASE_PART, CasePart, require_read_access
from shared.case.people.representation import can_act_for_applicant
from shared.documents.issuing import require_latest_document_version
from shared.documents.rendering import PdfDocument
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import (
    PDF_ROUTE_OPTIONS,
    PrintableDocumentListItem,
    build_document_list_item,
    issues_specimens,
    serve_pdf_with_verification_code,
)
from shared.web.documents_by_code import DocumentFinder, load_case_and_log_anonymous_access
from shared.web.language import RequestLanguage

CaseFileReader = Annotated[Caller, Depends(allow_roles(Role.APPLICANT, *READER_ROLES_BY_CASE_PART[CasePart.FILE]))]
SignedConclusionReader = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.CONCLUSION]))]

router = APIRouter(prefix=API_PREFIX + "/applications/{application}/conclusions", tags=["expertises"])


@router.get("", summary="List the experts' conclusions that I may read, with every version")
async def list_case_conclusions(
    request: Request, application: UUID, caller: CaseFileReader, language: RequestLanguage
) -> list[CaseConclusionResponse]:
    """The applicant reads a conclusion once a refusal is announced or the case has ended."""
    work, case, readable = await _open_conclusions(request, application, caller)
    return [await describe_conclusion(work, case, v, readable.are_signed, language) for v in readable.versions]


@router.get("/{position}/paper", summary="The experts' signed conclusion as a PDF", **PDF_ROUTE_OPTIONS)
async def download_conclusion(
    request: Request, application: UUID, position: int, caller: SignedConclusionReader
) -> Response:
    work, case, readable = await _open_conclusions(request, application, caller)
    if not readable.are_signed:
        raise ExpertsWithheld
    version = readable.get_version(position)
    specimen = issues_specimens(request)
    document = await build_signed_conclusion(work, case, version.examination, version.conclusion, specimen)
    return await serve_pdf_with_verification_code(request, document, version.build_location(CONCLUSION_DOCUMENT_KIND))


@router.get("/{position}/copy/paper", summary="The conclusion without the experts' names", **PDF_ROUTE_OPTIONS)
async def download_conclusion_copy(
    request: Request, application: UUID, position: int, caller: CaseFileReader
) -> Response:
    _, case, readable = await _open_conclusions(request, application, caller)
    version = readable.get_version(position)
    document = build_conclusion_copy(case, version.examination, version.conclusion, issues_specimens(request))
    return await serve_pdf_with_verification_code(request, document, version.build_location(COPY_LOCATION_KIND))


async def list_conclusion_links(
    request: Request, work: UnitOfWork, case: Case, caller: Caller, language: Language, *, for_file: bool
) -> list[PrintableDocumentListItem]:
    readable = await load_readable_conclusions(request.app.state.secret, work, case, caller, for_file=for_file)
    return [
        build_document_list_item(
            CONCLUSION_DOCUMENT_KIND if readable.are_signed else COPY_LOCATION_KIND,
            version.build_href(is_signed=readable.are_signed),
            language,
            format_day(case.calendar.to_local_date(version.conclusion.at), language),
        )
        for version in readable.versions
        if for_file or not version.is_replaced
    ]


async def _open_conclusions(
    request: Request, application: UUID, caller: Caller
) -> tuple[UnitOfWork, Case, ReadableConclusions]:
    """Check access to the case, and log the reading unless it is the applicant's."""
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    await require_read_access(work.store, case, caller, work.now)
    readable = await load_readable_conclusions(request.app.state.secret, work, case, caller)
    if readable.versions and not can_act_for_applicant(case, caller, work.now):
        await log_data_access(request, caller, [application])
    return work, case, readable


async def _load_version_to_verify(
    request: Request, work: UnitOfWork, application: str, step: str, number: str
) -> tuple[Case, ExpertExamination, ExpertConclusion]:
    case = await load_case_and_log_anonymous_access(request, work, application)
    examination = await work.load_aggregate(ExpertExamination, ExpertExamination.create_id(case.application, step))
    require_latest_document_version(int(number), [case.calendar.to_local_date(c.at) for c in examination.conclusions])
    return case, examination, examination.conclusions[-1]


async def _find_signed_conclusion(request: Request, work: UnitOfWork, _: int | None, *location: str) -> PdfDocument:
    found = await _load_version_to_verify(request, work, *location)
    return await build_signed_conclusion(work, *found, issues_specimens(request))


async def _find_conclusion_copy(request: Request, work: UnitOfWork, _: int | None, *location: str) -> PdfDocument:
    found = await _load_version_to_verify(request, work, *location)
    return build_conclusion_copy(*found, issues_specimens(request))


DOCUMENT_FINDERS_BY_KIND: dict[str, DocumentFinder] = {
    CONCLUSION_DOCUMENT_KIND: _find_signed_conclusion,
    COPY_LOCATION_KIND: _find_conclusion_copy,
}
