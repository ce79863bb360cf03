"""Command handlers with which the head announces, drops or makes the revocation of a grant."""

from datetime import datetime
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.revocation import commands, documents, refusals
from services.intake.disputes.revocation.hearing import (
    load_case_as_head,
    load_uncontested_chain,
    plan_hearing,
    require_grant_in_force,
    require_heard,
)
from shared.case.case import Case
from shared.case.disputes.hearing_guard import (
    collect_answers,
)
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.revocation import (
    RevocationHearing,
    find_open_revocation_hearing,
)
from shared.case.money.revocable_sum import calculate_revocable_sum
from shared.contracts.demands import DemandIntended
from shared.contracts.personal import Personal
from shared.contracts.revocations import GrantRevoked, RevocationDropped, RevocationIntended
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import RevocationRule, find_revocation_rule
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/revocation", tags=["hearing"])


@router.command(
    "/announcement", "Announce that a grant is going to be cancelled for false documents", roles=[Role.HEAD]
)
async def announce_revocation(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.AnnounceRevocation
) -> str:
    """Open the hearing."""
    case = await load_case_as_head(work, acting, application)
    rule = _require_revocable_grant(case, work.now)
    chain = await load_uncontested_chain(work, case)
    told_at, periods = plan_hearing(case, work.now, command.told_at)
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
    case = await load_case_as_head(work, acting, application)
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
    case = await load_case_as_head(work, acting, application)
    _require_revocable_grant(case, work.now)
    await load_uncontested_chain(work, case)
    hearing = _require_open_hearing(case)
    await require_heard(work, case, hearing)
    revoked = GrantRevoked(
        happened_at=work.now,
        announcement=hearing.announcement.id,
        reasons=Personal(person=case.person, text=command.reasons),
        answers=collect_answers(case, hearing.objections, command.answers, is_required=True),
    )
    await documents.issue_revocation(work, issuer, case, revoked, command.signature)
    return case.subject


def _require_open_hearing(case: Case) -> RevocationHearing:
    hearing = find_open_revocation_hearing(case)
    if hearing is None or isinstance(hearing.intent, DemandIntended):
        raise refusals.RevocationNotAnnounced
    return hearing


def _require_revocable_grant(case: Case, now: datetime) -> RevocationRule:
    """Return the rule under which the grant can be revoked."""
    require_grant_in_force(case)
    rule, gives = find_revocation_rule(case.calendar.to_local_date(now)), case.procedure.gives
    if rule is None or (gives and not gives.find_benefit_stop_reason_by_code(rule.ground)):
        raise refusals.NoGrantToRevoke
    return rule
