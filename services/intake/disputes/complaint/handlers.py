"""Command handlers for complaints."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID, uuid5

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.handlers import authorize_applicant_request
from services.intake.cases.application.received_complaints import (
    ComplaintRequest,
    ReceivedComplaint,
    load_received_complaints,
)
from services.intake.cases.application.schemas import get_corrected_registration_fields
from services.intake.disputes.complaint import commands, documents, refusals
from services.intake.disputes.complaint.domain import (
    Complaint,
    ComplaintDecision,
)
from services.intake.disputes.complaint.registering import (
    get_complaint_law_in_force,
    have_decisions_arrived,
    register_complaint,
    require_case_accepts_complaints,
)
from services.intake.disputes.complaint.subjects import MAX_ONLINE_COMPLAINTS_PER_CASE, require_retractable_decision
from services.intake.disputes.successor.handlers import cancel_decision, cancel_decision_if_complaint_succeeded
from shared.case.case import Case
from shared.case.disputes.complaints import list_complaints
from shared.case.loading import load_case
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.documents.published import load_act_document_settings
from shared.documents.requisites import APPEAL_AUTHORITY_PARTY_CODE, find_party_official_details
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import find_document_metadata_by_digest
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.web.case_version import require_expected_case_version
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/complaints", tags=["complaints"])


@router.command(
    "",
    "Complain of a decision, a stopped or reduced benefit, or an overdue answer",
    roles=[Role.APPLICANT, Role.CHANCELLERY],
    status_code=201,
    description="Register a complaint, even after the time to complain has passed. The response's `id` is the "
    "complaint's id.\n\nWhile other services' events are late, the complaint is stored with its time of receipt. It is "
    "listed as `unregistered` until they have arrived.",
)
async def file_complaint(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.FileComplaint, issuer: DocumentIssuer
) -> str:
    """Register or store a complaint, and return its id.

    The id is derived from the number of complaints in the case, so two concurrent filings cause a version conflict.
    """
    is_current = await have_decisions_arrived(work.store)
    case = await _load_case_at_expected_version(work, acting, application)
    channel, received_at = authorize_applicant_request(work, acting.caller, case, command.at)
    require_case_accepts_complaints(case)
    case.require_time_not_in_future(received_at, work.now)
    get_complaint_law_in_force(case, received_at)
    if not (command.text or command.scans):
        raise refusals.EmptyComplaint
    request = ComplaintRequest(
        about=command.about,
        reduction=command.reduction,
        text=_wrap_as_personal_data(case, command.text),
        scans=await _require_uploaded_scans(work, case, command.scans),
        handed_in_through=channel,
        received_at=received_at,
    )
    if is_current and not case.progress.missing_dependencies:
        complaint = uuid5(application, f"complaint-{len(list_complaints(case)) + 1}")
        await register_complaint(work, case, complaint, request, issuer)
        return str(complaint)
    earlier = await load_received_complaints(work, application)
    if channel == "cabinet" and len(earlier) >= MAX_ONLINE_COMPLAINTS_PER_CASE:
        raise refusals.ComplainAtCounter
    received = ReceivedComplaint(application, len(earlier) + 1, request)
    work.save_aggregate(received)
    return str(received.complaint)


@router.command(
    "/{complaint}/passing-on", "Record that the complaint was sent to the higher body", roles=[Role.CHANCELLERY]
)
async def pass_complaint_on(
    work: UnitOfWork, acting: ActorContext, application: UUID, complaint: UUID, command: commands.PassComplaintOn
) -> str:
    case, aggregate = await _load_complaint_as_official(work, acting, application, complaint, Role.CHANCELLERY)
    to = command.to or await _find_appeal_authority_name(work, case)
    aggregate.pass_on(_wrap_as_personal_data(case, to), command.resolve_action_time(work), case.calendar)
    work.save_aggregate(aggregate)
    return str(complaint)


@router.command(
    "/{complaint}/extension", "Record that the time to answer the complaint was extended", roles=[Role.CHANCELLERY]
)
async def extend_complaint(
    work: UnitOfWork, acting: ActorContext, application: UUID, complaint: UUID, command: commands.ExtendComplaint
) -> str:
    case, aggregate = await _load_complaint_as_official(work, acting, application, complaint, Role.CHANCELLERY)
    reason, rule = (
        Personal(person=case.person, text=command.reason),
        get_complaint_law_in_force(case, aggregate.received_at),
    )
    aggregate.extend(reason, command.until, rule, command.resolve_action_time(work), case.calendar)
    work.save_aggregate(aggregate)
    return str(complaint)


@router.command(
    "/{complaint}/satisfaction",
    "Satisfy the complaint in full",
    roles=[Role.HEAD],
    description="Uphold the complaint. The effect depends on what the complaint is about.\n\nA decision is cancelled, "
    "and a new case is registered to decide the application again. A stopped or revoked grant is restored. "
    "An official gets the task to undo a reduction. For an "
    "overdue answer, the delay is only acknowledged.",
)
async def satisfy_complaint(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    complaint: UUID,
    command: commands.SatisfyComplaint,
    issuer: DocumentIssuer,
) -> str:
    case, aggregate = await _load_complaint_as_official(work, acting, application, complaint, Role.HEAD)
    reasons = _wrap_as_personal_data(case, command.reasons)
    decision = ComplaintDecision(outcome="cancelled", decided_by="provider", reasons=reasons)
    return await _record_decision_and_store_notice(work, issuer, case, aggregate, decision, work.now)


@router.command(
    "/{complaint}/decisions",
    "Record the higher body's or a court's decision",
    roles=[Role.CHANCELLERY],
    status_code=201,
    description="Record the decision of the higher body or a court on the complaint.\n\nThe outcome `cancelled` upholds"
    " the complaint, with the same effects as when the provider upholds it.",
)
async def record_complaint_decision(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    complaint: UUID,
    command: commands.RecordComplaintDecision,
    issuer: DocumentIssuer,
) -> str:
    case, aggregate = await _load_complaint_as_official(work, acting, application, complaint, Role.CHANCELLERY)
    decision = ComplaintDecision(
        outcome=command.outcome,
        decided_by=command.decided_by,
        reasons=_wrap_as_personal_data(case, command.reasons),
        scans=await _require_uploaded_scans(work, case, command.scans),
    )
    return await _record_decision_and_store_notice(
        work, issuer, case, aggregate, decision, command.resolve_action_time(work)
    )


@router.command(
    "/{complaint}/decisions/{ordinal}/retraction",
    "Retract a decision that was recorded by mistake",
    roles=[Role.CHANCELLERY],
    description="Undo a decision on a complaint that was recorded by mistake.\n\nThe complaint gets back its earlier "
    "state and deadlines, and the correct decision can then be recorded.",
)
async def retract_complaint_decision(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    complaint: UUID,
    ordinal: int,
    command: commands.RetractComplaintDecision,
) -> str:
    case, aggregate = await _load_complaint_as_official(work, acting, application, complaint, Role.CHANCELLERY)
    aggregate.retract_decision(ordinal, Personal(person=case.person, text=command.reason), work.now)
    require_retractable_decision(case, complaint)
    work.save_aggregate(aggregate)
    return str(complaint)


@router.command("/{complaint}/withdrawal", "Take the complaint back", roles=[Role.APPLICANT, Role.CHANCELLERY])
async def withdraw_complaint(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    complaint: UUID,
    command: commands.WithdrawComplaint,
    issuer: DocumentIssuer,
) -> str:
    case = await _load_case_at_expected_version(work, acting, application)
    channel, _ = authorize_applicant_request(work, acting.caller, case, command.at)
    aggregate, scans = (
        await _load_complaint(work, case, complaint),
        await _require_uploaded_scans(work, case, command.scans),
    )
    decision = ComplaintDecision(outcome="unconsidered", decided_by="applicant", scans=scans)
    at = work.now if channel == "cabinet" else command.resolve_action_time(work)
    return await _record_decision_and_store_notice(work, issuer, case, aggregate, decision, at)


async def _record_decision_and_store_notice(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    case: Case,
    complaint: Complaint,
    decision: ComplaintDecision,
    at: datetime,
) -> str:
    """Record a decision on a complaint and store the notice of it.

    If the outcome cancels the case's own decision, also register the new case that decides the application again. If it
    cancels the stopping of a benefit, the commission service resumes the benefit when it receives the event.
    """
    complaint.decide(decision, at, case.calendar)
    work.save_aggregate(complaint)
    if decision.outcome == "cancelled" and complaint.about == "decision" and not find_decision_cancelled_event(case):
        reason = decision.reasons.text if decision.reasons else None
        await cancel_decision(work, case, reason=reason, complaint=complaint.complaint, at=at)
    elif decision.outcome == "cancelled" and complaint.about == "revocation":
        await cancel_decision_if_complaint_succeeded(work, case)
    notice = await documents.load_decision_notice(
        work, case, complaint.complaint, complaint.recorded_decisions, issuer.specimens
    )
    await issuer.store_document(work, *notice)
    return str(complaint.complaint)


async def _load_case_at_expected_version(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    case = await load_case(work, application)
    await require_expected_case_version(work, case, acting.expected_versions)
    return case


async def _load_complaint_as_official(
    work: UnitOfWork, acting: ActorContext, application: UUID, complaint: UUID, role: Role
) -> tuple[Case, Complaint]:
    case = await _load_case_at_expected_version(work, acting, application)
    work.actor = build_event_actor(acting.caller, role, provider=case.registered.provider)
    return case, await _load_complaint(work, case, complaint)


async def _load_complaint(work: UnitOfWork, case: Case, complaint: UUID) -> Complaint:
    if (aggregate := await work.find_aggregate(Complaint, Complaint.create_id(case.application, complaint))) is None:
        received = await load_received_complaints(work, case.application)
        if any(one.complaint == complaint and one.is_waiting for one in received):
            raise EventDependencyMissing(case.subject)
        raise refusals.UnknownComplaint
    if case.is_erased:
        raise refusals.ComplaintInErasedCase
    return aggregate


async def _find_appeal_authority_name(work: UnitOfWork, case: Case) -> str | None:
    """Return the name of the body that hears complaints against the provider, in the applicant's language.

    The name comes from the provider's official details. Return None if they name no such body.
    """
    requisites = (await load_act_document_settings(work, case.edition.act.code)).requisites
    name = find_party_official_details(case.edition, APPEAL_AUTHORITY_PARTY_CODE, requisites).to
    language = get_corrected_registration_fields(case)["applicant.language"] or "kk"
    return str(getattr(name, language)) if name else None


async def _require_uploaded_scans(work: UnitOfWork, case: Case, scans: Sequence[str]) -> tuple[str, ...]:
    """Check that each scan was uploaded for the applicant, and return the scans' digests without duplicates.

    Raise ComplaintScanNotUploaded if a scan is missing.
    """
    digests = list(dict.fromkeys(scans))
    if len(await find_document_metadata_by_digest(work.store.pool, case.person, digests)) < len(digests):
        raise refusals.ComplaintScanNotUploaded
    return tuple(digests)


def _wrap_as_personal_data(case: Case, text: str | None) -> Personal | None:
    return Personal(person=case.person, text=text) if text else None
