"""REST routes by which an outside agency reads personal data. Each route logs the access before it returns any data."""

from collections.abc import Collection, Iterable, Mapping
from functools import partial
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.intake.agencies.agency.access import CurrentAgency, require_agency_permission
from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.queries import build_agency_identity_for_access_log
from services.intake.agencies.disclosure.benefits import load_benefits_granted_in_case
from services.intake.agencies.disclosure.commands import LookUpPerson
from services.intake.agencies.disclosure.filing import (
    build_filed_application_response,
    find_household_and_representative_ids,
    get_access_log_id_of_person,
    is_scan_part_of_application,
)
from services.intake.agencies.disclosure.lookup import find_benefit_periods
from services.intake.agencies.disclosure.people import load_page_of_people_in_case
from services.intake.agencies.disclosure.schemas import (
    FilingResponse,
    GivenBenefitResponse,
    LookupResponse,
    NamedPersonResponse,
)
from services.intake.cases.application.documents_api import load_signed_application_pdf
from services.intake.cases.application.queries_api import build_scan_download_response
from services.intake.identity.account.accounts import find_account_by_iin_or_bin
from services.intake.identity.account.login import get_installation_secret
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.questions import has_open_question_for_agency
from shared.case.refusals import UnknownApplication
from shared.contracts.disclosures import DisclosedPerson
from shared.documents.issuing import build_document_location
from shared.identity.agencies import AGENCIES_API_PREFIX, AgencyRight
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.store.access_log import record_agency_access
from shared.kernel.store.documents import MEDIA_TYPE_BY_MAGIC_BYTES
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.pagination import Cursor, Page, PageSize
from shared.refusal import NotFound
from shared.web.agency_readings import group_people_by_case, record_names_disclosed_to_agency
from shared.web.command_execution import get_service_node
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf_with_verification_code
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

router = APIRouter(prefix=AGENCIES_API_PREFIX, tags=["people"])


@router.get("/cases/{application}/people", summary="List whom a case is about")
async def list_case_people(
    request: Request, application: UUID, agency: CurrentAgency, cursor: Cursor = None, limit: PageSize = 100
) -> Page[NamedPersonResponse]:
    """Return the applicant, or the people on the case's list of recipients.

    Erased people are left out, so a page may have fewer items than `limit`. The agency needs the permission `people`.
    The permission `answers` is enough while the case has a question that the agency has not answered yet.
    """
    require_agency_permission(agency, AgencyRight.PEOPLE, AgencyRight.ANSWERS)
    work, case = await _load_case_readable_by_agency(request, agency, application)
    if not has_open_question_for_agency(case, agency.name, agency.settings.questions):
        require_agency_permission(agency, AgencyRight.PEOPLE)
    people, next_cursor = await load_page_of_people_in_case(work, case, cursor, limit)
    await _record_agency_access_to_people_in_case(request, agency, case, [person.id for person in people])
    return Page(items=[person.named for person in people], next=next_cursor)


@router.post(
    "/lookups", summary="Find out whether a person has help", dependencies=[Depends(allow_without_idempotency_key)]
)
async def look_up_person(request: Request, agency: CurrentAgency, command: LookUpPerson) -> LookupResponse:
    """Return the benefits and grants that a person had on any day of the given year, under the agency's procedures.

    The agency needs the permission `lookup`. The person can see that they were looked up, even if nothing was found.
    """
    require_agency_permission(agency, AgencyRight.LOOKUP)
    work, secret = await get_service_node(request).begin_unit_of_work(), get_installation_secret(request)
    account = await find_account_by_iin_or_bin(work, secret, command.number)
    person = await get_access_log_id_of_person(work, secret, command.number)
    found = await find_benefit_periods(work, account, agency.settings.procedures, command.year) if account else []
    if found:
        disclosed = [DisclosedPerson(application=period.case, person=person) for period in found]
        await _record_agency_access_to_personal_data(request, agency, disclosed)
    else:
        await _write_agency_access_to_log(request, agency, {person: None})
    return LookupResponse(items=found)


@router.get("/cases/{application}/benefits", summary="List who was given what in a case")
async def list_case_benefits(
    request: Request,
    application: UUID,
    agency: CurrentAgency,
    language: RequestLanguage,
    cursor: Cursor = None,
    limit: PageSize = 100,
) -> Page[GivenBenefitResponse]:
    """Return the benefit or grant that each person received in a case. The agency needs the permission `benefits`.

    People who received nothing or were erased are left out, so a page may have fewer items than `limit`.
    """
    require_agency_permission(agency, AgencyRight.BENEFITS)
    work, case = await _load_case_readable_by_agency(request, agency, application)
    people, next_cursor = await load_page_of_people_in_case(work, case, cursor, limit)
    benefits = await load_benefits_granted_in_case(work, case, people, language)
    await _record_agency_access_to_people_in_case(request, agency, case, benefits.keys())
    return Page(items=[*benefits.values()], next=next_cursor)


@router.get("/cases/{application}/application", summary="Get a filed application")
async def get_filed_application(
    request: Request, application: UUID, agency: CurrentAgency, language: RequestLanguage
) -> FilingResponse:
    """Return an application with its later corrections. The agency needs the permission `applications`.

    The response is 404 if the applicant's data was erased or the application was annulled.
    """
    work, case = await _load_application_readable_by_agency(request, agency, application)
    others = await _record_that_agency_read_application(request, agency, work, case)
    return build_filed_application_response(
        case, others, f"{AGENCIES_API_PREFIX}/cases/{application}/application", language
    )


@router.get(
    "/cases/{application}/application/form",
    summary="Download the form that the applicant signed online",
    **PDF_ROUTE_OPTIONS,
)
async def download_filed_form(request: Request, application: UUID, agency: CurrentAgency) -> Response:
    work, case = await _load_application_readable_by_agency(request, agency, application)
    form = await load_signed_application_pdf(request, case)
    await _record_that_agency_read_application(request, agency, work, case)
    return await serve_pdf_with_verification_code(request, form, build_document_location("application", application))


@router.get(
    "/cases/{application}/application/documents/{digest}",
    summary="Download a scan of a filed application",
    response_class=Response,
    responses=describe_file_response(*MEDIA_TYPE_BY_MAGIC_BYTES.values()),
)
async def download_filed_scan(request: Request, application: UUID, digest: str, agency: CurrentAgency) -> Response:
    work, case = await _load_application_readable_by_agency(request, agency, application)
    if not is_scan_part_of_application(case, digest):
        raise NotFound
    await _record_that_agency_read_application(request, agency, work, case)
    return await build_scan_download_response(request, case.person, digest)


async def _load_case_readable_by_agency(request: Request, agency: Agency, application: UUID) -> tuple[UnitOfWork, Case]:
    """Load a case that belongs to one of the agency's procedures.

    Raise NotFound both for an unknown id and for another procedure's case, so the agency cannot tell which cases exist.
    """
    work = await get_service_node(request).begin_unit_of_work()
    try:
        case = await load_case(work, application)
    except UnknownApplication, EventDependencyMissing:
        raise NotFound from None
    if not agency.covers_procedure(case.registered.procedure):
        raise NotFound
    return work, case


async def _load_application_readable_by_agency(
    request: Request, agency: Agency, application: UUID
) -> tuple[UnitOfWork, Case]:
    require_agency_permission(agency, AgencyRight.APPLICATIONS)
    work, case = await _load_case_readable_by_agency(request, agency, application)
    if case.is_erased or is_annulment_pending_or_done(case):
        raise NotFound
    return work, case


async def _record_that_agency_read_application(
    request: Request, agency: Agency, work: UnitOfWork, case: Case
) -> dict[str, UUID]:
    """Record that an agency read an application. Return the ids of the representative and household members, by IIN.

    Who lives with the applicant is sensitive. So these other people are recorded only in the access log, and not in a
    Kafka event. They can see that their data was read, but not in which case.

    They are looked up again after the log entry is written. A person erased before that is left out of the result, and
    a later erasure finds the entry and is passed on to the agency.
    """
    secret = get_installation_secret(request)
    others = await find_household_and_representative_ids(work, secret, case)
    await _emit_names_disclosed_event(
        request, agency, [DisclosedPerson(application=case.application, person=case.person)]
    )
    entries = {case.application: [case.person, *others.values()], **dict.fromkeys(others.values())}
    await _write_agency_access_to_log(request, agency, entries)
    return await find_household_and_representative_ids(work, secret, case)


async def _record_agency_access_to_people_in_case(
    request: Request, agency: Agency, case: Case, people: Iterable[UUID]
) -> None:
    await _record_agency_access_to_personal_data(
        request, agency, [DisclosedPerson(application=case.application, person=p) for p in people]
    )


async def _record_agency_access_to_personal_data(
    request: Request, agency: Agency, people: Collection[DisclosedPerson]
) -> None:
    if people:
        await _emit_names_disclosed_event(request, agency, people)
        await _write_agency_access_to_log(request, agency, group_people_by_case(people))


async def _emit_names_disclosed_event(request: Request, agency: Agency, people: Collection[DisclosedPerson]) -> None:
    """Emit the event `NamesDisclosed`, which records that the agency received these people's personal data.

    The agency is then notified if any of their data is erased, even if that happens during this request.
    """
    publish = partial(record_names_disclosed_to_agency, agency=agency.name, people=people)
    await get_service_node(request).execute_command(publish, SYSTEM_ACTOR)


async def _write_agency_access_to_log(
    request: Request, agency: Agency, people_by_subject: Mapping[UUID, list[UUID] | None]
) -> None:
    """Write the agency's access to the access log, where the people concerned and the auditor can see it."""
    pool, route = get_service_node(request).store.pool, request.scope["route"].path
    await record_agency_access(pool, build_agency_identity_for_access_log(agency), people_by_subject, route)
