"""Command handlers for the reviews of a recipient's obligations."""

from dataclasses import replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.handlers import load_current_case
from services.intake.cases.conversation.access import authorize_message_sender
from services.intake.cases.obligation import commands, refusals
from services.intake.cases.obligation.answers import accept_report_answers, can_close_by_return, check_report_for_breach
from shared.calendar.deadline import ONE_DAY
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.obligations.reviews import ObligationReview, ReviewState, list_reviews
from shared.contracts.answers import pack_answers
from shared.contracts.obligations import ObligationExtended, ObligationReported, ObligationReviewed, ReviewOutcome
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import require_stored_documents
from shared.procedure.display_names import get_built_in_title
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

MAX_EXTENSION = timedelta(days=730)
"""A later day is taken for a mistyped year, because an extension cannot be taken back."""
OPEN_STATES: tuple[ReviewState, ...] = ("waiting", "due", "returned", "handed-in", "breached")

router = CommandRouter(
    prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/obligations/{{review}}", tags=["obligations"]
)


@router.command(
    "/reports",
    "Hand in a report on an obligation, or enter one from paper or after a visit",
    roles=[Role.APPLICANT, Role.CHANCELLERY, Role.EXECUTOR],
)
async def report_on_obligation(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.ReportOnObligation
) -> str:
    """Only an executor can replace a report that has not been returned."""
    case = await load_current_case(work, acting, application)
    sender = authorize_message_sender(work, acting.caller, case, [Role.EXECUTOR, Role.CHANCELLERY])
    found = _get_review(case, review)
    if sender == "office" and acting.caller.has_role(Role.EXECUTOR, provider=case.registered.provider):
        _require_state(found, "due", "returned", "handed-in", "breached")
    else:
        _require_state(found, "due", "returned")
    if case.calendar.to_local_date(work.now) < found.opens_on:
        raise refusals.ReportPeriodNotBegun(since=found.opens_on)
    answers = await accept_report_answers(work, found, command.answers)
    scans = await require_stored_documents(work.store.pool, case.person, command.scans)
    if not (answers or command.text or scans):
        raise refusals.ObligationReportEmpty
    report = ObligationReported(
        happened_at=work.now,
        obligation=found.obligation.code,
        review=found.number,
        answers=pack_answers(case.person, answers),
        text=Personal(person=case.person, text=command.text) if command.text else None,
        scans=scans,
        is_by_official=sender == "office",
    )
    work.record_integration_event(case.subject, await _add_sum_to_return(work, found, report))
    return case.subject


async def _add_sum_to_return(
    work: UnitOfWork, review: ObligationReview, report: ObligationReported
) -> ObligationReported:
    repay = (await check_report_for_breach(work, replace(review, report=report))).repay
    if repay is None:
        return report
    uncovered = repay - review.covered
    to_return = f"{uncovered:.2f}" if await can_close_by_return(work, review, uncovered) else None
    return report.model_copy(update={"repay": f"{repay:.2f}", "to_return": to_return})


@router.command("/acceptance", "Accept the report", roles=[Role.EXECUTOR])
async def accept_obligation_report(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.AcceptObligationReport
) -> str:
    found = await _load_review(work, acting, application, review, Role.EXECUTOR)
    _require_state(found, "handed-in")
    if command.version_seen not in (None, len(found.events)):
        raise refusals.ObligationReportChanged
    finding = await check_report_for_breach(work, found)
    if finding.is_breached and not found.is_made_good(finding.repay):
        raise refusals.ReportShowsBreach
    return _record_outcome(work, found, "accepted", None, finding.repay)


@router.command("/breach", "Record that the report shows a breach, for the head to decide", roles=[Role.EXECUTOR])
async def record_obligation_breach(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.RecordObligationBreach
) -> str:
    found = await _load_review(work, acting, application, review, Role.EXECUTOR)
    _require_state(found, "handed-in")
    if command.beyond_calculation:
        return _record_outcome(work, found, "breached", command.reason)
    finding = await check_report_for_breach(work, found)
    if finding.is_breached is False:
        raise refusals.ReportShowsNoBreach
    if found.is_made_good(finding.repay):
        raise refusals.NothingLeftToReturn
    return _record_outcome(work, found, "breached", command.reason, finding.repay)


@router.command("/return", "Return the report to the recipient", roles=[Role.EXECUTOR])
async def return_obligation_report(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.ExplainObligationReview
) -> str:
    found = await _load_review(work, acting, application, review, Role.EXECUTOR)
    _require_state(found, "handed-in", "breached")
    return _record_outcome(work, found, "returned", command.reason)


@router.command("/excusal", "Close the review without a demand", roles=[Role.HEAD])
async def excuse_obligation(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.ExplainObligationReview
) -> str:
    found = await _load_review(work, acting, application, review, Role.HEAD)
    _require_state(found, *OPEN_STATES)
    return _record_outcome(work, found, "excused", command.reason)


@router.command("/reopening", "Reopen a review that was accepted or excused by mistake", roles=[Role.HEAD])
async def reopen_obligation(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.ExplainObligationReview
) -> str:
    found = await _load_review(work, acting, application, review, Role.HEAD)
    _require_state(found, "met", "excused")
    return _record_outcome(work, found, "reopened", command.reason)


@router.command("/extension", "Give the recipient more time to report", roles=[Role.HEAD])
async def extend_obligation(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, command: commands.ExtendObligation
) -> str:
    found = await _load_review(work, acting, application, review, Role.HEAD)
    _require_state(found, "waiting", "due", "returned")
    case = found.case
    earliest = find_earliest_extension(found, work.now)
    if not earliest <= command.until <= earliest + MAX_EXTENSION:
        raise refusals.ExtensionNotLater(earliest=earliest, latest=earliest + MAX_EXTENSION)
    extension = ObligationExtended(
        happened_at=work.now,
        obligation=found.obligation.code,
        review=found.number,
        until=command.until,
        reason=Personal(person=case.person, text=command.reason),
    )
    work.record_integration_event(case.subject, extension)
    return case.subject


def find_earliest_extension(review: ObligationReview, now: datetime) -> date:
    return review.case.calendar.to_local_date(max(review.due or now, now)) + ONE_DAY


async def _load_review(
    work: UnitOfWork, acting: ActorContext, application: UUID, review: str, role: Role
) -> ObligationReview:
    case = await load_current_case(work, acting, application)
    work.actor = build_event_actor(acting.caller, role, provider=case.registered.provider)
    return _get_review(case, review)


def _get_review(case: Case, review: str) -> ObligationReview:
    require_no_annulment_request(case)
    if (found := next((one for one in list_reviews(case) if one.id == review), None)) is None:
        raise refusals.UnknownObligationReview
    return found


def _require_state(review: ObligationReview, *states: ReviewState) -> None:
    if review.state not in states:
        raise refusals.ObligationInOtherState(state=get_built_in_title("obligations", review.state))


def _record_outcome(
    work: UnitOfWork, review: ObligationReview, outcome: ReviewOutcome, reason: str | None, repay: Decimal | None = None
) -> str:
    case = review.case
    reviewed = ObligationReviewed(
        happened_at=work.now,
        obligation=review.obligation.code,
        review=review.number,
        outcome=outcome,
        reason=Personal(person=case.person, text=reason) if reason else None,
        repay=None if repay is None else f"{repay:.2f}",
        due=review.calculate_deadline(work.now) if outcome == "returned" else None,
    )
    work.record_integration_event(case.subject, reviewed)
    return case.subject
