"""Routes to find and print the records of packages that were turned away for missing documents."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.incomplete.access import (
    can_applicant_read_incomplete_package,
    can_official_read_incomplete_package,
)
from services.intake.cases.incomplete.commands import SearchIncompletePackages
from services.intake.cases.incomplete.documents import MISSING_DOCUMENTS_LIST_KIND, load_pdf_listing_missing_documents
from services.intake.cases.incomplete.queries import (
    IncompletePackageWithEdition,
    fetch_incomplete_packages_page,
    load_incomplete_package,
)
from services.intake.cases.incomplete.schemas import IncompletePackageResponse, build_incomplete_package_response
from services.intake.identity.account import accounts
from services.intake.identity.account.login import get_installation_secret
from shared.case.people.read_access import (
    CasePart,
    list_offices_where_caller_reads_all_cases,
    list_roles_reading_all_office_cases,
)
from shared.documents.issuing import build_document_location
from shared.documents.rendering import PdfDocument
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import access_log
from shared.pagination import Cursor, Page
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_request import (
    begin_unit_of_work_for_reading,
    log_data_access,
)
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf_with_verification_code
from shared.web.documents_by_code import ANONYMOUS_ACCOUNT, READ_ONLY_POST, DocumentFinder
from shared.web.language import RequestLanguage

ROLES_THAT_LIST_INCOMPLETE_PACKAGES = list_roles_reading_all_office_cases(CasePart.SUMMARY)
CallerAllowedToListIncompletePackages = Annotated[Caller, Depends(allow_roles(*ROLES_THAT_LIST_INCOMPLETE_PACKAGES))]
CallerAllowedToReadIncompletePackage = Annotated[
    Caller, Depends(allow_roles(Role.APPLICANT, *ROLES_THAT_LIST_INCOMPLETE_PACKAGES))
]

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["incomplete packages"])


@router.get("/incomplete-packages", summary="List the packages that the caller's offices turned away, newest first")
async def list_incomplete_packages(
    request: Request, caller: CallerAllowedToListIncompletePackages, language: RequestLanguage, cursor: Cursor = None
) -> Page[IncompletePackageResponse]:
    """List one page of the applications that were not accepted because documents were missing.

    Each applicant whose name is returned is recorded in the access log.
    """
    return await _list_incomplete_packages_for_official(request, caller, language, None, cursor)


@router.post(
    "/incomplete-packages/searches",
    summary="Find one person's incomplete packages",
    dependencies=READ_ONLY_POST,
)
async def search_incomplete_packages(
    request: Request,
    caller: CallerAllowedToListIncompletePackages,
    language: RequestLanguage,
    search: SearchIncompletePackages,
) -> Page[IncompletePackageResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    person = await accounts.find_or_generate_person_id(work, get_installation_secret(request), search.number)
    return await _list_incomplete_packages_for_official(request, caller, language, person, search.cursor)


@router.get("/incomplete-packages/mine", summary="List the caller's own incomplete packages, newest first")
async def list_my_incomplete_packages(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(Role.APPLICANT))],
    language: RequestLanguage,
    cursor: Cursor = None,
) -> Page[IncompletePackageResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    found, next_cursor = await fetch_incomplete_packages_page(work, caller.account, None, cursor)
    items = [
        build_incomplete_package_response(one, language)
        for one in found
        if can_applicant_read_incomplete_package(caller, one.record)
    ]
    return Page(items=items, next=next_cursor)


@router.get("/incomplete-packages/{package}", summary="One incomplete package, with what was missing")
async def get_incomplete_package(
    request: Request, package: UUID, caller: CallerAllowedToReadIncompletePackage, language: RequestLanguage
) -> IncompletePackageResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    return build_incomplete_package_response(
        await _load_incomplete_package_with_access_check(request, work, package, caller), language
    )


@router.get(
    "/incomplete-packages/{package}/paper", summary="The list of missing documents to print", **PDF_ROUTE_OPTIONS
)
async def download_missing_documents_list(
    request: Request, package: UUID, caller: CallerAllowedToReadIncompletePackage
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded = await _load_incomplete_package_with_access_check(request, work, package, caller)
    document = await load_pdf_listing_missing_documents(work, loaded, issues_specimens(request))
    return await serve_pdf_with_verification_code(
        request, document, build_document_location(MISSING_DOCUMENTS_LIST_KIND, package)
    )


async def _list_incomplete_packages_for_official(
    request: Request, caller: Caller, language: Language, person: UUID | None, cursor: str | None
) -> Page[IncompletePackageResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    found, next_cursor = await fetch_incomplete_packages_page(
        work, person, list_offices_where_caller_reads_all_cases(caller, CasePart.SUMMARY), cursor
    )
    await log_data_access(request, caller, {one.record.person for one in found if not one.record.is_erased})
    return Page(items=[build_incomplete_package_response(one, language) for one in found], next=next_cursor)


async def _load_incomplete_package_with_access_check(
    request: Request, work: UnitOfWork, package: UUID, caller: Caller
) -> IncompletePackageWithEdition:
    """Load the record of an application turned away for missing documents, and log an official's access.

    Raise NotFound if the caller may not read it.
    """
    loaded = await load_incomplete_package(work, package)
    if not can_applicant_read_incomplete_package(caller, loaded.record):
        if not can_official_read_incomplete_package(caller, loaded.record):
            raise NotFound
        await log_data_access(request, caller, [loaded.record.person])
    return loaded


async def _find_document_by_verification_code(
    request: Request, work: UnitOfWork, _: int | None, package: str
) -> PdfDocument:
    loaded = await load_incomplete_package(work, UUID(package))
    document = await load_pdf_listing_missing_documents(work, loaded, issues_specimens(request))
    route = request.scope["route"].path
    await access_log.record_personal_data_access(work.store.pool, ANONYMOUS_ACCOUNT, [loaded.record.person], route)
    return document


VERIFIABLE_DOCUMENT_LOADERS: dict[str, DocumentFinder] = {
    MISSING_DOCUMENTS_LIST_KIND: _find_document_by_verification_code
}
