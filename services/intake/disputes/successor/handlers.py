"""Cancels an ended case's decision and registers its successor: a new case that decides the same application again.

Both happen in one transaction.
"""

from dataclasses import replace
from datetime import datetime
from uuid import UUID, uuid5

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.domain import Application
from services.intake.cases.application.handlers import load_current_case
from services.intake.cases.application.publish import registration_to_integration_event
from services.intake.cases.application.registering import build_provisional_case
from services.intake.cases.application.registration import StoredApplicationRegistration
from services.intake.disputes.successor.commands import CancelRefusal
from services.intake.disputes.successor.refusals import (
    CaseNotEndedYet,
    DecisionAlreadyCancelled,
    GrantCancelledOnlyOnComplaint,
    NoDecisionToCancel,
    RevocationStands,
)
from services.intake.disputes.successor.registration import build_successor_registration
from services.intake.identity.account import accounts
from services.intake.identity.account.notices import save_account
from services.intake.numbers import issue_next_application_number
from services.intake.regulations.act.calls import index_calls_by_code
from shared.case.case import Case
from shared.case.competition import find_call_for_applications
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.loading import load_regulation_edition_contents
from shared.case.money.payment_details import get_payment_details
from shared.case.people.address import get_applicant_address
from shared.case.refusals import StepTimeBeforePrerequisite
from shared.case.successors import find_decision_cancelled_event, find_pending_decision_cancellation
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/cancellation",
    "Cancel a refusal unasked, and have the application decided again",
    roles=[Role.HEAD],
    description="Cancel a refusal and register a new case for the same application. The response's `id` is the new "
    "case's id.\n\nThe refused case stays ended.",
)
async def cancel_refusal(work: UnitOfWork, acting: ActorContext, application: UUID, command: CancelRefusal) -> str:
    """Cancel a refusal on the initiative of the provider's head, and return the id of the new case that replaces it."""
    case = await load_current_case(work, acting, application)
    work.actor = build_event_actor(acting.caller, Role.HEAD, provider=case.registered.provider)
    at = command.at or work.now
    _require_cancellable_decision(case, on_complaint=False)
    _require_time_not_before_case_ended(case, at, work.now)
    return (await _cancel_decision_and_replace_case(work, case, command.reason, None, at)).subject


async def cancel_decision(work: UnitOfWork, case: Case, *, reason: str | None, complaint: UUID, at: datetime) -> None:
    """Cancel a case's decision after a successful complaint, and register a new case for the same application.

    Do nothing yet if the case is still running in the commission service, because its contract may be signed at this
    very moment. When the case has ended, `cancel_decision_if_complaint_succeeded` cancels the decision.

    The caller must have set `work.actor`. Raise RevocationStands, StatedTimeInFuture or the errors of
    `_require_cancellable_decision`.
    """
    if find_standing_revocation(case):
        raise RevocationStands
    ended = case.progress.ended
    if ended is None and case.progress.custodian == "commission":
        return
    _require_cancellable_decision(case, on_complaint=True)
    assert ended
    case.require_time_not_in_future(at, work.now)
    await _cancel_decision_and_replace_case(work, case, reason, complaint, max(at, ended.at))


async def cancel_decision_if_complaint_succeeded(work: UnitOfWork, case: Case) -> None:
    """Cancel an ended case's decision and register a new case, if a successful complaint still requires that.

    This handles a complaint that succeeded while the case was running, when the decision could not be cancelled yet.
    """
    ended = case.progress.ended
    if ended is None or ended.outcome == "withdrawn" or case.is_erased:
        return
    if decided := find_pending_decision_cancellation(case):
        reason = decided.reasons.text if decided.reasons else None
        await _cancel_decision_and_replace_case(
            work, case, reason, decided.complaint, max(decided.happened_at, ended.at)
        )


async def _cancel_decision_and_replace_case(
    work: UnitOfWork, case: Case, reason: str | None, complaint: UUID | None, at: datetime
) -> Case:
    """Cancel an ended case's decision, register a new case for the same application, and return the new case.

    The checks for a new application are skipped, so this works even if the call for applications has closed or the act
    was repealed. Two concurrent cancellations cause a version conflict, so the second is retried and finds the decision
    already cancelled.
    """
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    number = await issue_next_application_number(
        work.store.pool, case.procedure.provider, case.calendar.to_local_date(at)
    )
    is_call_limited = await _is_call_limited(work, case)
    registration = build_successor_registration(
        case, number, at, after_complaint=complaint is not None, is_call_limited=is_call_limited
    )
    successor = build_provisional_case(
        work, uuid5(case.application, "successor"), registration_to_integration_event(registration), case.published
    )
    await _register_replacement_case(work, case, successor, registration)
    application.cancel_decision(successor.application, number, complaint, reason, at, is_call_limited=is_call_limited)
    work.save_aggregate(application)
    return successor


async def _is_call_limited(work: UnitOfWork, case: Case) -> bool:
    """Return whether the latest edition that announces the case's call limits its money."""
    if not (case.procedure.awards_sum and (call := find_call_for_applications(case))):
        return False
    editions = [one for one in await load_regulation_edition_contents(work.store) if one.code == case.edition.code]
    return bool(index_calls_by_code(editions).get(call.code, call).tenge)


def _require_cancellable_decision(case: Case, *, on_complaint: bool) -> None:
    """Raise a refusal unless the case has ended with a decision that can be cancelled.

    Raises NotFound (the applicant's data was erased), CaseNotEndedYet, NoDecisionToCancel, DecisionAlreadyCancelled or
    GrantCancelledOnlyOnComplaint.
    """
    case.require_not_erased()
    if (ended := case.progress.ended) is None:
        raise CaseNotEndedYet
    if ended.outcome == "withdrawn":
        raise NoDecisionToCancel
    if cancellation := find_decision_cancelled_event(case):
        raise DecisionAlreadyCancelled(number=cancellation.number)
    if ended.outcome != "refused" and not on_complaint:
        raise GrantCancelledOnlyOnComplaint


def _require_time_not_before_case_ended(case: Case, at: datetime, now: datetime) -> None:
    assert case.progress.ended
    case.require_time_not_in_future(at, now)
    if at < (ended_at := case.progress.ended.at):
        raise StepTimeBeforePrerequisite(stated=case.format_local_time(at), ground=case.format_local_time(ended_at))


async def _register_replacement_case(
    work: UnitOfWork, case: Case, successor: Case, registration: StoredApplicationRegistration
) -> None:
    """Save the new case that replaces `case`, with a copy of the applicant's address and payment details.

    The system is recorded as the author, because no clerk received the application and no official entered the bank
    account.
    """
    official, work.actor = work.actor, replace(SYSTEM_ACTOR, provider=case.registered.provider, on_behalf=case.person)
    work.loaded_subjects[successor.subject] = successor
    await _add_case_to_applicant_and_representative_accounts(work, successor)
    work.save_aggregate(Application(successor.application, registration, consent=True))
    address, payment = get_applicant_address(case), get_payment_details(case)
    if address or payment:
        lives_at = Personal(person=case.person, text=address) if address else None
        details = ApplicantDetailsGiven(happened_at=registration.happened_at, payment=payment, address=lives_at)
        work.record_integration_event(successor.subject, details)
    work.actor = official


async def _add_case_to_applicant_and_representative_accounts(work: UnitOfWork, successor: Case) -> None:
    """Add the case to the accounts of the applicant and of a representative who acts online.

    Writing to the accounts also makes a concurrent erasure conflict with this command.
    """
    applicant = await accounts.load_account_by_id(work, successor.registered.applicant.account)
    applicant.record_filed_application(successor.application)
    await save_account(work, applicant)
    representative = successor.registered.representative
    if representative and representative.account and representative.until:
        account = await accounts.load_account_by_id(work, representative.account)
        account.record_representative_role(successor.application)
        await save_account(work, account)
