"""HTTP routes that return one application's part of a sitting's protocol, and that application's annex to the protocol.

The applicant may read both (article 75 of the Administrative Procedural and Process-Related Code), so they say nothing
about other applications.
"""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.body.access import load_deciding_body
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.protocol.api import build_printable_protocol_or_annex
from services.commission.sitting.protocol.documents import build_protocol_extract_for_application
from shared.case.case import Case
from shared.case.disputes.hearing import list_refusal_announcements
from shared.case.loading import load_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.commission import ApplicationDecided
from shared.documents.issuing import build_document_location
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import find_hearing_time_limits
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf, serve_pdf_with_verification_code

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/applications/{application}/sittings/{sitting}", tags=["papers"])
ProtocolExtractReaderCaller = Annotated[
    Caller, Depends(allow_roles(Role.APPLICANT, *READER_ROLES_BY_CASE_PART[CasePart.SITTINGS]))
]


@router.get("/protocol/paper", summary="The part of the protocol about this application", **PDF_ROUTE_OPTIONS)
async def download_protocol_part(
    application: UUID, sitting: UUID, request: Request, caller: ProtocolExtractReaderCaller
) -> Response:
    """Return a PDF of the part of a sitting's protocol (minutes) that concerns this application.

    It is available once the protocol is final, or once a refusal has been announced to the applicant.
    """
    work, case, loaded = await _load_case_and_sitting_for_reader(request, caller, application, sitting)
    body = await load_deciding_body(work, loaded.body)
    return await serve_pdf(
        request, build_protocol_extract_for_application(loaded, body, case, issues_specimens(request)), None
    )


@router.get("/annex/paper", summary="The protocol's annex about this application", **PDF_ROUTE_OPTIONS)
async def download_own_annex(
    application: UUID, sitting: UUID, request: Request, caller: ProtocolExtractReaderCaller
) -> Response:
    """Return a PDF of the protocol's annex with the discussion, votes and decision on this application.

    It is available once the protocol has been drafted and the applicant may read their part of it.
    """
    work, _, loaded = await _load_case_and_sitting_for_reader(request, caller, application, sitting)
    body = await load_deciding_body(work, loaded.body)
    location = build_document_location("protocol", sitting, application, version=len(loaded.protocol_drafted_at))
    document = await build_printable_protocol_or_annex(request, work, loaded, body, application)
    return await serve_pdf_with_verification_code(request, document, location)


async def list_protocol_document_links_for_case(work: UnitOfWork, case: Case, caller: Caller) -> list[tuple[str, str]]:
    """Return the kind and URL of each protocol part and annex about this case that the caller may read, oldest first."""
    documents = []
    for sitting in await _load_sittings_readable_by_caller(work, case, caller):
        url = router.prefix.format(application=case.application, sitting=sitting.sitting)
        documents.append(("protocol-part", f"{url}/protocol/paper"))
        if sitting.protocol:
            documents.append(("protocol-annex", f"{url}/annex/paper"))
    return documents


async def _load_case_and_sitting_for_reader(
    request: Request, caller: Caller, application: UUID, sitting: UUID
) -> tuple[UnitOfWork, Case, Sitting]:
    """Load the case and the sitting, and log an official's access. Raises NotFound or as `require_may_read_case_part` does."""
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    if not can_act_for_applicant(case, caller, work.now):
        require_may_read_case_part(caller, CasePart.SITTINGS, CaseAccessScope(case.registered.provider))
        await log_data_access(request, caller, [application])
    case.require_not_erased()
    found = next((s for s in await _load_sittings_readable_by_caller(work, case, caller) if s.sitting == sitting), None)
    if found is None:
        raise NotFound
    return work, case, found


async def _load_sittings_readable_by_caller(work: UnitOfWork, case: Case, caller: Caller) -> list[Sitting]:
    """Return the sittings that voted on the case and whose record of it the caller may read.

    A record is readable once the protocol is final, or once a refusal has been announced. Whether applicants have the
    right to read it depends on the law in force today, not on the day of the sitting.
    """
    has_right = can_act_for_applicant(case, caller, work.now) and find_hearing_time_limits(
        case.calendar.to_local_date(work.now)
    )
    if not (has_right or can_read_case_part(caller, CasePart.SITTINGS, CaseAccessScope(case.registered.provider))):
        return []
    events = sorted(case.events.values(), key=lambda event: event.version)
    last_votes = {event.body.sitting: event for event in events if isinstance(event.body, ApplicationDecided)}
    announcements = [event for event, _ in list_refusal_announcements(case)]
    sittings = []
    for sitting_id, vote in last_votes.items():
        sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting_id))
        item = sitting.items[case.application]
        is_announced = any(event.source == vote.source for event in announcements)
        if (
            item.vote_count
            and not item.removal_reason
            and (is_announced or (sitting.protocol and sitting.protocol.is_final))
        ):
            sittings.append(sitting)
    return sittings
