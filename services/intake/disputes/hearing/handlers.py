"""Command handlers for the hearing, in which the applicant can object before being refused.

They announce a refusal that is planned at the document check, and record replies to a refusal planned at any step.
The replies to an announced revocation are recorded here too.
"""

from datetime import datetime
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.handlers import authorize_procedure_step, load_current_case
from services.intake.cases.conversation.access import authorize_message_sender
from services.intake.disputes.hearing import refusals
from services.intake.disputes.hearing.commands import HearingReply, ObjectToRefusal, WaiveHearing
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.delivery.guard import require_time_from_delivery_over
from shared.case.delivery.requests import find_request_for_corrections
from shared.case.disputes.hearing import MAX_OBJECTIONS_TO_REFUSAL, AnyHearing
from shared.case.disputes.hearing_guard import (
    build_intended_refusal_event,
    find_hearing_of_refusal,
    require_any_open_hearing,
)
from shared.case.disputes.hearing_refusals import AnnouncementReplaced
from shared.case.refusals import StepTimeBeforePrerequisite
from shared.contracts.hearing import ApplicantObjected, HearingChannel, HearingWaived
from shared.contracts.personal import Personal
from shared.documents.hearing import (
    build_preliminary_decision,
    build_preliminary_decision_storage_path,
    record_refusal_announcement,
)
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import find_document_metadata_by_digest
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.hearing_routes import AnnounceRefusal, announce_refusal_in_step

MAX_OBJECTIONS_PER_ANNOUNCEMENT = 5

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/hearing", tags=["hearing"])


@router.command("/announcements", "Announce that the check is going to refuse the application", roles=OFFICIAL_ROLES)
async def announce_refusal(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: AnnounceRefusal, issuer: DocumentIssuer
) -> str:
    case = await load_current_case(work, acting, application)
    step, _, _ = await authorize_procedure_step(work, acting.caller, case, "check", None)
    require_time_from_delivery_over(find_request_for_corrections(case), work.now)
    return await announce_refusal_in_step(work, case, step, command, issuer)


async def announce_refusal_by_system(
    work: UnitOfWork, issuer: DocumentIssuer, case: Case, ground: str, reasons: str
) -> None:
    """Automatically warn the applicant that the office plans to refuse the application at the document check.

    Do nothing if that refusal is already announced. No official takes part, so the preliminary decision is unsigned.
    """
    step = case.get_current_step("check").code
    if find_hearing_of_refusal(case, step) is None:
        intent = build_intended_refusal_event(case, step, ground, reasons, work.now)
        document = build_preliminary_decision(case, intent, None, issuer.specimens)
        location = build_preliminary_decision_storage_path(case, step)
        record_refusal_announcement(
            work, case, intent, await issuer.store_document(work, case.person, document, location)
        )


@router.command("/objections", "Object to the announced refusal", roles=[Role.APPLICANT, Role.CHANCELLERY])
async def object_to_refusal(work: UnitOfWork, acting: ActorContext, application: UUID, command: ObjectToRefusal) -> str:
    """Record the applicant's objection to an announced refusal. A late objection is accepted until the refusal is made."""
    case = await load_current_case(work, acting, application)
    hearing, channel, at = _authorize_reply_to_announced_refusal(work, acting, case, command)
    objected = ApplicantObjected(
        happened_at=at,
        announcement=hearing.announcement.id,
        text=Personal(person=case.person, text=command.text) if command.text else None,
        scans=tuple(dict.fromkeys(command.scans)),
        handed_in_through=channel,
    )
    earlier = [o.body for o in hearing.objections if o.body.announcement == objected.announcement]
    if any((body.text, body.scans) == (objected.text, objected.scans) for body in earlier):
        return case.subject
    if len(earlier) >= MAX_OBJECTIONS_PER_ANNOUNCEMENT or len(hearing.objections) >= MAX_OBJECTIONS_TO_REFUSAL:
        raise refusals.TooManyObjections
    await _require_reply_scans_are_stored(work, case, channel, objected.scans)
    if not (command.text or command.scans):
        raise refusals.ObjectionEmpty
    work.record_integration_event(case.subject, objected)
    return case.subject


@router.command(
    "/waiver", "Waive the hearing, so that the office may decide at once", roles=[Role.APPLICANT, Role.CHANCELLERY]
)
async def waive_hearing(work: UnitOfWork, acting: ActorContext, application: UUID, command: WaiveHearing) -> str:
    """Record that the applicant waives the hearing, so that the office may decide at once. A repeat changes nothing."""
    case = await load_current_case(work, acting, application)
    hearing, channel, at = _authorize_reply_to_announced_refusal(work, acting, case, command)
    if command.announcement not in (None, hearing.announcement.id):
        raise AnnouncementReplaced
    if hearing.waiver is None:
        scans = tuple(dict.fromkeys(command.scans))
        await _require_reply_scans_are_stored(work, case, channel, scans)
        waived = HearingWaived(
            happened_at=at, announcement=hearing.announcement.id, scans=scans, handed_in_through=channel
        )
        work.record_integration_event(case.subject, waived)
    return case.subject


def _authorize_reply_to_announced_refusal(
    work: UnitOfWork, acting: ActorContext, case: Case, command: HearingReply
) -> tuple[AnyHearing, HearingChannel, datetime]:
    """Check that the hearing is open and that the caller is the applicant, a representative or a clerk.

    Return the hearing, the channel through which the reply came, and the time of the reply.
    """
    is_online = authorize_message_sender(work, acting.caller, case, [Role.CHANCELLERY]) == "applicant"
    require_no_annulment_request(case)
    hearing = require_any_open_hearing(case)
    announced_at = hearing.announcement.body.happened_at
    if is_online or command.at is None:  # the announcing service's clock may be a little ahead
        return hearing, "cabinet" if is_online else "chancellery", max(work.now, announced_at)
    if (at := command.resolve_action_time(work)) < announced_at:
        raise StepTimeBeforePrerequisite(stated=case.format_local_time(at), ground=case.format_local_time(announced_at))
    return hearing, "chancellery", at


async def _require_reply_scans_are_stored(
    work: UnitOfWork, case: Case, channel: HearingChannel, scans: tuple[str, ...]
) -> None:
    if channel == "chancellery" and not scans:
        raise refusals.HearingScanNeeded
    if len(await find_document_metadata_by_digest(work.store.pool, case.person, list(scans))) < len(scans):
        raise refusals.HearingScanNotUploaded
