"""Command handlers with which the head announces, drops or makes the revocation of a grant."""

from datetime import datetime
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.handlers import load_current_case
from services.intake.disputes.revocation import commands, documents, refusals
from services.intake.disputes.successor.refusals import DecisionAlreadyCancelled
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.disputes.complaints import list_complaints, list_complaints_that_suspend_debt
from shared.case.disputes.hearing_guard import (
    collect_answers,
    require_end_of_hearing,
    resolve_announcement_delivery_time,
)
from shared.case.disputes.hearing_periods import calculate_hearing_periods
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.revocation import (
    RevocationHearing,
    find_open_revocation_hearing,
    find_standing_revocation,
    has_revocable_grant,
)
from shared.case.loading import load_case_with_predecessors
from shared.case.money.revocable_sum import calculate_revocable_sum
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.personal import Personal
from shared.contracts.revocations import GrantRevoked, RevocationDropped, RevocationIntended
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import RevocationRule, find_hearing_time_limits, find_revocation_rule
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/revocation", tags=["hearing"])


@router.command(
    "/announcement", "Announce that a grant is going to be cancelled for false documents", roles=[Role.HEAD]
)
async def announce_revocation(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.AnnounceRevocation
) -> str:
    """Open the hearing, which is held whether or not the policy `hearing` is on."""
    case = await _load_case_as_head(work, acting, application)
    rule = _require_revocable_grant(case, work.now)
    chain = await load_case_with_predecessors(work, case)
    _require_no_disputed_debt(chain)
    if find_open_revocation_hearing(case):
        raise refusals.RevocationAlreadyAnnounced
    hearing_rule = find_hearing_time_limits(case.calendar.to_local_date(work.now))
    assert hearing_rule, "both rules come from the Code"
    told_at = resolve_announcement_delivery_time(case, work.now, command.told_at or work.now)
    periods = calculate_hearing_periods(hearing_rule, case.calendar, told_at)
    debt = calculate_revocable_sum(chain)
    intent = RevocationIntended(
        happened_at=work.now,
        ground=rule.ground,
        reasons=Personal(person=case.person, text=command.reasons),
        told_at=told_at,
        object_until=periods.object_until,
        revoke_from=periods.refuse_from,
        debt=f"{debt:.2f}" if debt else None,
    )
    work.record_integration_event(case.subject, intent)
    return case.subject


@router.command("/dropping", "End the hearing and leave the grant in force", roles=[Role.HEAD])
async def drop_revocation(work: UnitOfWork, acting: ActorContext, application: UUID, _: commands.DropRevocation) -> str:
    case = await _load_case_as_head(work, acting, application)
    hearing = find_open_hearing_on_grant(case) or _require_open_hearing(case)
    dropped = RevocationDropped(happened_at=work.now, announcement=hearing.announcement.id)
    work.record_integration_event(case.subject, dropped)
    return case.subject


@router.command(
    "",
    "Cancel a grant that was obtained with knowingly false documents",
    roles=[Role.HEAD],
    description="Cancel the grant in all cases of the application, after its hearing. What was paid becomes owed, "
    "nothing more is sent, and an unsigned contract is closed.",
)
async def revoke_grant(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RevokeGrant, issuer: DocumentIssuer
) -> str:
    case = await _load_case_as_head(work, acting, application)
    _require_revocable_grant(case, work.now)
    _require_no_disputed_debt(await load_case_with_predecessors(work, case))
    hearing = _require_open_hearing(case)
    if work.now < (end := await require_end_of_hearing(work, case, hearing)):
        raise refusals.RevocationNotHeardYet(revoke_from=case.format_local_time(end))
    revoked = GrantRevoked(
        happened_at=work.now,
        announcement=hearing.announcement.id,
        reasons=Personal(person=case.person, text=command.reasons),
        answers=collect_answers(case, hearing.objections, command.answers, is_required=True),
    )
    await documents.issue_revocation(work, issuer, case, revoked, command.signature)
    return case.subject


async def _load_case_as_head(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    case = await load_current_case(work, acting, application)
    work.actor = build_event_actor(acting.caller, Role.HEAD, provider=case.registered.provider)
    case.require_not_erased()
    return case


def _require_open_hearing(case: Case) -> RevocationHearing:
    if (hearing := find_open_revocation_hearing(case)) is None:
        raise refusals.RevocationNotAnnounced
    return hearing


def _require_revocable_grant(case: Case, now: datetime) -> RevocationRule:
    """Return the rule under which the grant can be revoked. A satisfied complaint would grant it again, so none may be open."""
    require_no_annulment_request(case)
    if cancellation := find_decision_cancelled_event(case):
        raise DecisionAlreadyCancelled(number=cancellation.number)
    rule, gives = find_revocation_rule(case.calendar.to_local_date(now)), case.procedure.gives
    if rule is None or not has_revocable_grant(case) or find_standing_revocation(case):
        raise refusals.NoGrantToRevoke
    if gives and not gives.find_benefit_stop_reason_by_code(rule.ground):
        raise refusals.NoGrantToRevoke
    for complaint in list_complaints(case):
        if complaint.about == "decision" and (complaint.is_open or complaint.outcome == "cancelled"):
            raise refusals.GrantContested(number=complaint.number)
    return rule


def _require_no_disputed_debt(chain: list[Case]) -> None:
    """The benefit, and so the complaint, is in an earlier case if this one ended without a decision."""
    for one in chain:
        for complaint in list_complaints_that_suspend_debt(one):
            if complaint.about != "revocation":
                raise refusals.GrantContested(number=complaint.number)
