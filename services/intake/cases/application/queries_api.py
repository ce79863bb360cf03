"""REST routes for reading applications. Access to another person's data is first written to the access log."""

from operator import itemgetter
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic_core import from_json

from services.intake.access import INTAKE_API_PREFIX, OfficialCaller
from services.intake.cases.application.complaints_summary import load_complaints_summary
from services.intake.cases.application.expert_reports import can_read_expert_report
from services.intake.cases.application.findings import load_appeal_options_response
from services.intake.cases.application.message_files import list_readable_correspondence_files
from services.intake.cases.application.receipt import (
    ApplicationReceiptResponse,
    OneTimeCodeOnReceipt,
    build_receipt_response,
)
from services.intake.cases.application.refusals import ScanRemoved
from services.intake.cases.application.schemas import ApplicationResponse, build_application_response
from services.intake.identity.account import accounts
from services.intake.identity.account.counter import get_account_holder_name_in_case
from services.intake.identity.account.login import get_installation_secret
from services.intake.identity.account.redeeming import (
    is_code_on_registration_receipt_usable,
    list_issued_password_codes,
)
from shared.case.answers import create_case_calculator
from shared.case.case import Case
from shared.case.corrections import EVENT_TYPES_WITH_DOCUMENTS, list_digests_of_removed_files
from shared.case.disputes.complaints import list_complaint_file_digests
from shared.case.disputes.hearing import list_hearing_file_digests
from shared.case.entered_answers import load_figures_for_answers
from shared.case.loading import load_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
    require_read_access,
)
from shared.case.people.representation import can_act_for_applicant, get_representative
from shared.case.reports import collect_reports
from shared.contracts.common import CaseFact
from shared.contracts.intake import ApplicationRegistered, MaterialsSent
from shared.identity.digests import derive_one_time_code
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.store import documents
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.refusal import NotFound, ProcedureStepNotOpenYet
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller, log_data_access
from shared.web.etag import format_etag
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response
from shared.web.operations.events import FactShown, list_events_by_subject_id
from shared.web.read_your_writes import ReadYourWrites

CallerAllowedToReadCases = Annotated[
    Caller, Depends(allow_roles(Role.APPLICANT, *READER_ROLES_BY_CASE_PART[CasePart.FILE]))
]
CallerAllowedToReadEvents = Annotated[
    Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.EVENTS], Role.OPERATOR))
]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.get(
    "/{application}",
    name="show",
    summary="One application, with its personal data",
    dependencies=[Depends(ReadYourWrites())],
)
async def get_application(
    request: Request,
    response: Response,
    application: UUID,
    caller: CallerAllowedToReadCases,
    language: RequestLanguage,
    progress: Annotated[bool, Query(description="If false, `way`, `deadlines` and `open` are empty")] = True,
) -> ApplicationResponse:
    case = await load_case_with_access_check(request, application, caller)
    work = await get_service_node(request).begin_unit_of_work()
    remedies = await load_appeal_options_response(work, case, language)
    complaints, figures = await load_complaints_summary(work, case), await load_figures_for_answers(work, case.edition)
    body = build_application_response(case, language, remedies, complaints, figures, with_progress=progress)
    response.headers["ETag"] = format_etag(body.version)
    return body


@router.get(
    "/{application}/receipt", name="receipt", summary="The receipt, with the one-time code while it opens the cabinet"
)
async def get_receipt(
    request: Request, application: UUID, caller: OfficialCaller, language: RequestLanguage
) -> ApplicationReceiptResponse:
    case = await _load_case_for_clerk(request, application, caller)
    clerk = await find_author_of_latest_event_of_type(request, application, ApplicationRegistered)
    code = await find_account_setup_code_for_receipt(request, case, caller)
    work = await get_service_node(request).begin_unit_of_work()
    figures = await load_figures_for_answers(work, case.edition)
    calculator = create_case_calculator(case, case.calendar.to_local_date(work.now), figures)
    return build_receipt_response(case, clerk, code, calculator, language)


@router.get(
    "/{application}/documents/{digest}",
    name="document",
    summary="Download a scan",
    response_class=Response,
    responses=describe_file_response(*documents.MEDIA_TYPE_BY_MAGIC_BYTES.values()),
)
async def download_scan(request: Request, application: UUID, digest: str, caller: CallerAllowedToReadCases) -> Response:
    case = await load_case_with_access_check(request, application, caller)
    if digest in list_digests_of_removed_files(case):
        raise ScanRemoved
    work = await get_service_node(request).begin_unit_of_work()
    readable = {*collect_case_scan_digests(case), *list_readable_correspondence_files(case, caller, work.now)}
    identity = identify_caller(request, caller)
    if digest not in readable and not await can_read_expert_report(work, case, identity, digest):
        raise NotFound
    return await build_scan_download_response(request, case.person, digest)


@router.get("/{application}/facts", name="facts", summary="List its integration events, with personal fields encrypted")
async def list_application_events(
    request: Request, application: UUID, caller: CallerAllowedToReadEvents, language: RequestLanguage
) -> list[FactShown]:
    """List the case's events. An operator sees only each event's step and time."""
    case = await load_case_without_access_check(request, application)
    scope = CaseAccessScope(case.registered.provider)
    if not caller.has_role(Role.OPERATOR):
        require_may_read_case_part(caller, CasePart.EVENTS, scope)
    return await list_events_by_subject_id(
        request, caller, str(application), language, whole=can_read_case_part(caller, CasePart.EVENTS, scope)
    )


async def build_scan_download_response(request: Request, person: UUID, digest: str) -> Response:
    """Return a response with the decrypted content of a person's scan. Raise NotFound if there is no such scan."""
    node = get_service_node(request)
    stored = await documents.load_document(node.store.pool, await node.vault.load_keys([person]), person, digest)
    headers = {"Cache-Control": "private, no-store", "X-Content-Type-Options": "nosniff"}
    return Response(stored.content, media_type=stored.media_type, headers=headers)


def collect_case_scan_digests(case: Case) -> set[str]:
    """Return the digests of the scans that every reader of the case's file may open.

    These are the scans filed with the application or later, the scans sent to the national institute for expert
    review, and the files attached to reports, complaints and hearing replies.
    """
    sent = case.get_latest_event(MaterialsSent)
    scanned = sent.digests if sent else ()
    attached = [file.digest for report in collect_reports(case).values() for file in report.attachments]
    attached += list_complaint_file_digests(case)
    corrected = [
        d for f in case.events.values() if isinstance(f.body, EVENT_TYPES_WITH_DOCUMENTS) for d in f.body.documents
    ]
    attached += list_hearing_file_digests(case)
    return {digest for d in (*case.registered.documents, *corrected) for digest in d.digests} | {*scanned, *attached}


def is_counter_clerk(caller: Caller, case: Case) -> bool:
    """Return whether the user is a clerk at the office that registered the application, or at the service provider
    itself.
    """
    register = case.get_current_step("register")
    return any(
        caller.has_role(register.role, provider=p) for p in (case.get_step_office(register), case.registered.provider)
    )


async def _load_case_for_clerk(request: Request, application: UUID, caller: Caller) -> Case:
    """Load the case for a counter clerk and write the access to the access log.

    Raise CallerLacksRoleInGovernmentOffice if the user is not a clerk who registers applications of this kind.
    """
    case = await load_case_without_access_check(request, application)
    if not is_counter_clerk(caller, case):
        raise CallerLacksRoleInGovernmentOffice(role=case.get_current_step("register").role)
    await log_data_access(request, caller, [application])
    return case


async def find_author_of_latest_event_of_type(
    request: Request, application: UUID, event: type[CaseFact]
) -> UUID | None:
    """Return the account that caused the latest event of this type, or None if the system did."""
    rows = [
        r
        for r in await get_service_node(request).store.read_integration_events_for_subjects([str(application)])
        if r.type == event.name()
    ]
    account = from_json(max(rows, key=lambda r: r.version).meta).get("account")
    return UUID(account) if account else None


async def find_account_setup_code_for_receipt(
    request: Request, case: Case, caller: Caller
) -> OneTimeCodeOnReceipt | None:
    """Return the one-time code to print on an application's receipt, or None if there is no usable code.

    The first choice is the latest password code that a clerk issued for this application. That code gives access to all
    of the account holder's cases at the provider, so only the provider's clerks see it. The second choice is the
    account activation code created at registration, if the applicant can still use it.
    """
    work, secret = await get_service_node(request).begin_unit_of_work(), get_installation_secret(request)
    representative, issued = get_representative(case), []
    holders = [case.person, *([representative.account] if representative and representative.until else [])]
    is_provider_clerk = caller.has_role(case.get_current_step("register").role, provider=case.registered.provider)
    for holder in filter(None, holders) if is_provider_clerk else ():
        account = await accounts.load_account_by_current_or_former_id(work, holder)
        for code in list_issued_password_codes(work, account) if account.account == holder else ():
            if code.application == case.application:
                text, name = derive_one_time_code(secret, code.id), get_account_holder_name_in_case(case, account)
                issued.append((code.until, OneTimeCodeOnReceipt(text, name, code.id in account.counter_requests)))
    if issued:
        return max(reversed(issued), key=itemgetter(0))[1]
    account = await accounts.load_account_by_current_or_former_id(work, case.person)
    usable = account.account == case.person and is_code_on_registration_receipt_usable(account, case)
    return OneTimeCodeOnReceipt(derive_one_time_code(secret, case.application)) if usable else None


async def load_case_with_access_check(request: Request, application: UUID, caller: Caller) -> Case:
    """Load the case if the caller may see it.

    Log the access unless the caller is the applicant or their representative.
    """
    case = await load_case_without_access_check(request, application)
    now = await get_service_node(request).read_clock()
    await require_read_access(get_service_node(request).store, case, caller, now)
    if not can_act_for_applicant(case, caller, now):
        await log_data_access(request, caller, [application])
    return case


async def load_case_without_access_check(request: Request, application: UUID) -> Case:
    try:
        return await load_case(await get_service_node(request).begin_unit_of_work(), application)
    except EventDependencyMissing as waiting:
        raise ProcedureStepNotOpenYet from waiting
