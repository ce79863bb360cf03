"""The API routes for a hearing, in which the applicant can object before the application is refused.

Intake and commission share them, because both can refuse.
"""

from datetime import datetime
from functools import cache
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic import Field

from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.disputes.hearing import MAX_OBJECTIONS_TO_REFUSAL, list_refusal_announcements
from shared.case.disputes.hearing_guard import (
    build_intended_refusal_event,
    build_notice_delivered_event,
    is_hearing_required,
    require_any_open_hearing,
)
from shared.case.disputes.hearing_refusals import HearingNotRequired
from shared.case.disputes.refusal_grounds import require_applicable_refusal_ground
from shared.case.disputes.revocation import GrantHearing
from shared.case.eligibility import accept_ground_or_departure, calculate_for_refusal
from shared.case.events import CaseEvent
from shared.case.loading import load_case
from shared.case.money.held_grant import forbid_refusal_if_granted_before_complaint
from shared.case.people.officials import load_official_name
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant, iter_offices_that_may_read_case
from shared.case.refusals import CaseHandledByAnotherService, StatedTimeInFuture
from shared.contracts.hearing import RefusalIntended
from shared.documents.hearing import (
    PRELIMINARY_DECISION_KIND,
    build_preliminary_decision,
    build_preliminary_decision_storage_path,
    issue_preliminary_decision,
)
from shared.documents.issuing import DocumentIssuer, require_latest_document_version
from shared.documents.rendering import PdfDocument
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse, build_event_actor
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_for_roles,
    log_data_access,
)
from shared.web.commands import ActorContext, Command, PlausibleDatetime, Signature
from shared.web.documents import (
    PDF_ROUTE_OPTIONS,
    PrintableDocumentListItem,
    build_document_list_item,
    issues_specimens,
    serve_pdf_with_verification_code,
)
from shared.web.documents_by_code import load_case_and_log_anonymous_access
from shared.web.printed_text import PrintedText

ROLES_THAT_RECORD_NOTICE_DELIVERY = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY)
NoticeDeliveryCommandRequest = Annotated[CommandRequest, command_request_for_roles(*ROLES_THAT_RECORD_NOTICE_DELIVERY)]
CallerAllowedToReadDecisions = Annotated[
    Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.DECISION], Role.APPLICANT))
]
ObjectionAnswers = Annotated[
    dict[UUID, PrintedText],
    Field(
        max_length=MAX_OBJECTIONS_TO_REFUSAL,
        description="The answer to each objection of the hearing, by the objection's id",
    ),
]


class AnnounceRefusal(Command):
    """Tell the applicant that the application is going to be refused. It cannot be dated in the past."""

    ground: str = Field(max_length=64, examples=["not-resident"])
    reasons: PrintedText
    told_at: PlausibleDatetime | None = Field(
        None, description="When a letter reaches the applicant, if that is later than today"
    )
    signature: Signature | None = None


class RecordAnnouncementDelivery(Command):
    """Record when the applicant received the paper notice of an intended refusal, revocation or reduction.

    This can extend the hearing's deadlines, but never shortens them.
    """

    told_at: PlausibleDatetime = Field(examples=["2026-03-06T11:00:00+05:00"])


async def announce_refusal_in_step(
    work: UnitOfWork,
    case: Case,
    step: str,
    command: AnnounceRefusal,
    issuer: DocumentIssuer,
    departing: str | None = None,
) -> str:
    """Announce an intended refusal to the applicant. The caller must already be authorised to refuse in this step.

    `departing` holds the head's reasons for a ground that the calculation rules out.
    """
    require_no_annulment_request(case)
    if not is_hearing_required(case, work.now):
        raise HearingNotRequired
    forbid_refusal_if_granted_before_complaint(case)
    require_applicable_refusal_ground(case, command.ground, work.now)
    departure = await accept_ground_or_departure(work, case, command.ground, work.now, departing)
    intent = build_intended_refusal_event(
        case, step, command.ground, command.reasons, work.now, told_at=command.told_at
    ).model_copy(update={"calculation": await calculate_for_refusal(work, case, work.now), "departure": departure})
    await issue_preliminary_decision(work, issuer, case, intent, command.signature)
    return case.subject


@cache
def build_hearing_router(prefix: str) -> APIRouter:
    router = APIRouter(prefix=f"{prefix}/applications/{{application}}/hearing", tags=["hearing"])
    router.post("/delivery", summary="Record when the preliminary decision reached the applicant")(record_delivery)
    router.get("/paper", summary="A preliminary decision as a PDF", **PDF_ROUTE_OPTIONS)(download_preliminary_decision)
    return router


async def record_delivery(
    application: UUID, by: NoticeDeliveryCommandRequest, command: RecordAnnouncementDelivery
) -> CommandAcceptedResponse:
    return await by.execute(_record_delivery, application, command)


def authorize_record_of_delivery(work: UnitOfWork, caller: Caller, case: Case) -> None:
    """Admit an official of any office that the case has reached."""
    held_at = {grant.provider for grant in caller.grants if grant.role in ROLES_THAT_RECORD_NOTICE_DELIVERY}
    office = next(
        (office for office in iter_offices_that_may_read_case(case) if office in held_at), case.registered.provider
    )
    work.actor = build_event_actor(caller, *ROLES_THAT_RECORD_NOTICE_DELIVERY, provider=office)


async def _record_delivery(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RecordAnnouncementDelivery
) -> str:
    case = await load_case(work, application)
    authorize_record_of_delivery(work, acting.caller, case)
    hearing = require_any_open_hearing(case)
    custodian = "intake" if isinstance(hearing, GrantHearing) else case.progress.custodian
    if custodian != case.service:
        raise CaseHandledByAnotherService(custodian=custodian)
    if command.told_at > work.now:
        stated, now = case.format_local_time(command.told_at), case.format_local_time(work.now)
        raise StatedTimeInFuture(stated=stated, now=now).attach_to_field("/told_at")
    delivered = build_notice_delivered_event(case, hearing, command.told_at, work.now)
    if not (hearing.delivery and hearing.is_delivery_stated and delivered.told_at == hearing.told_at):
        work.record_integration_event(case.subject, delivered)
    return case.subject


async def open_case_to_read_decision(request: Request, caller: Caller, application: UUID) -> tuple[UnitOfWork, Case]:
    """Load a case for its applicant, or for an official who may read its decision. Log the official's access."""
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    if not can_act_for_applicant(case, caller, work.now):
        require_may_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
        await log_data_access(request, caller, [application])
    case.require_not_erased()
    return work, case


async def download_preliminary_decision(
    application: UUID,
    request: Request,
    caller: CallerAllowedToReadDecisions,
    ordinal: Annotated[
        int | None, Query(ge=1, description="Counts this service's announcements. Default: the latest")
    ] = None,
) -> Response:
    work, case = await open_case_to_read_decision(request, caller, application)
    announcements = _list_refusals_announced_by_this_service(case)[:ordinal]
    if len(announcements) < (ordinal or 1):
        raise NotFound
    step = announcements[-1][1].refusing_step
    location = build_preliminary_decision_storage_path(
        case, step, sum(i.refusing_step == step for _, i in announcements)
    )
    return await serve_pdf_with_verification_code(
        request, await _load_preliminary_decision_document(request, work, case, *announcements[-1]), location
    )


def list_preliminary_decision_links(
    prefix: str, case: Case, caller: Caller, now: datetime, language: Language, *, with_replaced: bool
) -> list[PrintableDocumentListItem]:
    """Return links to this service's notices of an intended refusal, oldest first, if the caller may read them.

    With `with_replaced`, include the announcements that a later one has replaced, because an objection may refer to
    them.
    """
    if case.is_erased or not (announcements := _list_refusals_announced_by_this_service(case)):
        return []
    if not (
        can_act_for_applicant(case, caller, now)
        or can_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
    ):
        return []
    href = f"{prefix}/applications/{case.application}/hearing/paper"
    links = []
    for ordinal, (event, _) in enumerate(announcements[:-1] if with_replaced else (), 1):
        day = f"{case.calendar.to_local_date(event.at):%d.%m.%Y}"
        qualifier = load_display_names("hearing")["replaced"].render(language, {"day": day})
        links.append(
            build_document_list_item(PRELIMINARY_DECISION_KIND, f"{href}?ordinal={ordinal}", language, qualifier)
        )
    return [*links, build_document_list_item(PRELIMINARY_DECISION_KIND, href, language)]


async def find_preliminary_decision_by_code(
    request: Request, work: UnitOfWork, number: int | None, application: str, step: str
) -> PdfDocument:
    """Find a preliminary decision (the notice of an intended refusal) by the verification code printed on it.

    Raise DocumentReplacedByNewerVersion after a new announcement.
    """
    case = await load_case_and_log_anonymous_access(request, work, application)
    announcements = _list_refusals_announced_by_this_service(case, step)
    require_latest_document_version(number, [case.calendar.to_local_date(event.at) for event, _ in announcements])
    return await _load_preliminary_decision_document(request, work, case, *announcements[-1])


def _list_refusals_announced_by_this_service(
    case: Case, step: str | None = None
) -> list[tuple[CaseEvent, RefusalIntended]]:
    return [
        (event, intent)
        for event, intent in list_refusal_announcements(case)
        if event.source == case.service and step in (None, intent.refusing_step)
    ]


async def _load_preliminary_decision_document(
    request: Request, work: UnitOfWork, case: Case, event: CaseEvent, intent: RefusalIntended
) -> PdfDocument:
    official = None if intent.sitting else await load_official_name(work, event.author)
    return build_preliminary_decision(case, intent, official, issues_specimens(request))
