"""Sends notices to the applicant, either on an official's command or automatically if the procedure says so."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import UTC, datetime
from uuid import UUID

from services.notification.cabinet.documents import build_notice_document
from services.notification.notice.commands import RecordApplicantNotification
from services.notification.notice.domain import ApplicantNotice, NoticeChannel, derive_notice_id
from shared.case import refusals
from shared.case.case import Case
from shared.case.delivery.guard import is_delivery_required
from shared.case.disputes.complaint_period import find_decision_event
from shared.case.disputes.hearing_guard import require_no_open_hearing_on_decision
from shared.case.disputes.remedies import describe_how_to_complain_in_document
from shared.case.events import CaseEvent
from shared.case.loading import load_case
from shared.case.people.notice_channels import can_notify_applicant_online
from shared.case.people.officials import load_official_name
from shared.case.progress import OpenStep
from shared.contracts.notification import ApplicantNotified
from shared.documents.complaint_notes import does_document_say_how_to_complain
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.samples import build_sample_document
from shared.documents.values import build_signature_line_values, to_bilingual_text
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_participant_title
from shared.procedure.format import ProcedureStep
from shared.procedure.kinds import DECISION_OUTCOMES, NOTIFIABLE_STEP_KINDS
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

NOTIFY_STEP_KIND = "notify"

ROLES_THAT_NOTIFY_APPLICANTS = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY)
"""All roles that notify applicants in at least one procedure.

In a given case, the current step decides which role may do it.
"""
APPLICATION_URL_PREFIX = "/api/notification/v1/applications/{application}"
router = CommandRouter(prefix=APPLICATION_URL_PREFIX, tags=["notices"])


@router.command(
    "/notices",
    "Notify the applicant of the outcome",
    roles=ROLES_THAT_NOTIFY_APPLICANTS,
    status_code=201,
    name="give_notice",
)
async def notify_applicant(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    command: RecordApplicantNotification,
    press: DocumentIssuer,
) -> str:
    """Send the next notice to the applicant on an official's command, and return the notice's id.

    If it was already sent, return the earlier notice's id. Raise CaseAssignedToAnotherExecutor, or another business-rule error if
    the step is not open for the caller.
    """
    case, caller = await load_case(work, application), acting.caller
    step = find_manual_notice_step(case)
    caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
    if existing_id := find_sent_notice_id(case, step):
        return str(existing_id)
    at = command.at.astimezone(UTC) if command.at else work.now
    opened = case.require_open_step(step.code, caller, at, work.now)
    require_no_open_hearing_on_decision(case, step.code, work.now)
    await acting.set_event_actor_for_procedure_step(work, case, step, at)
    new_id = await record_notice_to_applicant(work, case, opened, command.channel, at)
    document_id = (
        new_id if press.pen.requires_certificate_signature(command.signature) else _get_notice_event_id(case, new_id)
    )
    role = to_bilingual_text(get_participant_title(case.edition, case.get_step_performer(step)))
    signature = build_signature_line_values(case, await load_official_name(work, acting.account), role, work.now)
    document = build_notice_document(case, document_id, press.specimens, signature)
    await press.store_and_sign_document(
        work, case, document, build_document_location("notice", application, document_id), command.signature
    )
    return new_id


async def send_automatic_notices(work: UnitOfWork, case: Case) -> None:
    """Notify the applicant for every open step that is marked as automatic.

    A notice is dated now, on the clock used for legal deadlines. If the events that it reports have a later time, that
    time is used.
    """
    for opened in case.progress.open_steps:
        if opened.step.kind == NOTIFY_STEP_KIND and opened.step.automatic:
            at = max([work.now, *(f.at for f in opened.dependencies), *([opened.since] if opened.since else [])])
            await record_notice_to_applicant(work, case, opened, "cabinet", at)


async def record_notice_to_applicant(
    work: UnitOfWork, case: Case, opened: OpenStep, channel: NoticeChannel, at: datetime
) -> str:
    """Record the notice to the applicant for an open step, unless it already exists, and return its id.

    The message template is named after the kind and outcome of the step that the notice reports.
    """
    notice = derive_notice_id(case.application, opened.step.code, tuple(f.id for f in opened.dependencies))
    if notice not in list_sent_notice_ids(case):
        kind, outcome = get_reported_step_kind_and_outcome(case, opened.step)
        is_explained = outcome in DECISION_OUTCOMES and await _will_notice_say_how_to_complain(work, case, at)
        template = f"{kind}-{outcome}"
        is_awaited = channel == "paper" and await _is_hand_over_still_to_come(work, case, at)
        work.save_aggregate(
            ApplicantNotice(
                notice, case.application, opened.step.code, outcome, template, channel, at, is_explained, is_awaited
            )
        )
    return str(notice)


async def _is_hand_over_still_to_come(work: UnitOfWork, case: Case, at: datetime) -> bool:
    """A notice that is signed now cannot have been printed yet. A backdated one states that it was given earlier."""
    return at >= work.now and is_delivery_required(case, at) and not await can_notify_applicant_online(work, case)


async def _will_notice_say_how_to_complain(work: UnitOfWork, case: Case, at: datetime) -> bool:
    """Return whether a notice issued at the time `at` will print the text on how to complain.

    A sample notice is checked, because the real one can be built only after its event has been recorded.
    """
    decided = find_decision_event(case)
    remedies = describe_how_to_complain_in_document(case, decided.at, at) if decided else {}
    if not remedies:
        return False
    sample = build_sample_document(case.edition, "notice")
    values = {**sample.values, "remedies": remedies}
    return await does_document_say_how_to_complain(
        work, replace(sample, issued_on=case.calendar.to_local_date(at), values=values)
    )


def get_reported_step_kind_and_outcome(case: Case, step: ProcedureStep) -> tuple[str, str]:
    """Return the kind and the outcome of the earlier step whose result this notice tells the applicant."""
    completions = (case.progress.get_step_completion(a.step) for a in step.after)
    reported = next(c for c in completions if c and c.step.kind in NOTIFIABLE_STEP_KINDS)
    return reported.step.kind, reported.outcome


def find_manual_notice_step(case: Case) -> ProcedureStep:
    """Return the step in which an official notifies the applicant by hand.

    Prefer a step that is open now, then the next such step, then the last one. Raise NoSuchStep if the procedure has
    none.
    """
    steps = [s for s in case.get_steps_of_kind(NOTIFY_STEP_KIND) if not s.automatic]
    if not steps:
        raise refusals.NoSuchStep
    incomplete = [s for s in steps if not case.progress.get_step_completion(s.code)]
    return next((s for s in steps if case.progress.get_open_step(s.code)), incomplete[0] if incomplete else steps[-1])


def find_sent_notice_id(case: Case, step: ProcedureStep) -> UUID | None:
    """Return the id of the notice that completed this step, if any."""
    done = case.progress.get_step_completion(step.code)
    return next(iter(_iter_notice_ids_in_events(done.events)), None) if done else None


def list_sent_notice_ids(case: Case) -> set[UUID]:
    """Return the ids of all notices sent to the applicant of this case.

    The ids are derived from the case's events, because each notice is committed together with its event.
    """
    return set(_iter_notice_ids_in_events(case.events.values()))


def _get_notice_event_id(case: Case, notice: str) -> str:
    """Return the id of the event that recorded this notice."""
    events = case.events.values()
    return next(str(e.id) for e in events if isinstance(e.body, ApplicantNotified) and str(e.body.notice) == notice)


def _iter_notice_ids_in_events(events: Iterable[CaseEvent]) -> Iterator[UUID]:
    return (f.body.notice for f in events if isinstance(f.body, ApplicantNotified))
