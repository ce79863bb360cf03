"""Command handlers with which the head announces, makes or withdraws a demand. It is dropped like a revocation."""

from decimal import Decimal
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.demand import commands, documents, limits, refusals
from services.intake.disputes.demand.basis import collect_demand_basis
from services.intake.disputes.revocation.hearing import (
    load_case_as_head,
    load_uncontested_chain,
    plan_hearing,
    require_grant_in_force,
    require_heard,
)
from shared.calendar.deadline import compute_applicant_deadline
from shared.case.disputes.hearing_guard import collect_answers
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.revocation import find_open_revocation_hearing
from shared.case.money.demands import list_standing_demands
from shared.case.obligations.periods import get_time_to_repay
from shared.case.obligations.reviews import find_review, list_open_reviews
from shared.contracts.demands import DemandIntended, DemandWithdrawn, RepaymentDemanded
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/demands", tags=["obligations"])


@router.command("/announcement", "Announce that a part of a grant is going to be demanded back", roles=[Role.HEAD])
async def announce_demand(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.AnnounceDemand
) -> str:
    """Open the hearing."""
    case = await load_case_as_head(work, acting, application)
    require_grant_in_force(case)
    chain = await load_uncontested_chain(work, case)
    if find_open_hearing_on_grant(case):
        raise refusals.AnotherHearingOpen
    told_at, periods = plan_hearing(case, work.now, None)
    review = next((one for one in list_open_reviews(case) if one.obligation.code == command.obligation), None)
    if command.obligation:
        await limits.require_breach(work, review)
    days = limits.find_days_for_stop(chain, review, work.now)
    if command.stop_since and not (days and days[0] <= command.stop_since <= days[1]):
        raise refusals.StopNotPossible
    most = limits.calculate_most_to_demand(chain, review)
    limits.require_possible_sum(command.sum or Decimal(0), most, command.stop_since)
    intent = DemandIntended(
        happened_at=work.now,
        ground=review.obligation.stop or "" if review and command.stop_since else "",
        reasons=Personal(person=case.person, text=command.reasons),
        told_at=told_at,
        object_until=periods.object_until,
        revoke_from=periods.refuse_from,
        debt=f"{command.sum:.2f}" if command.sum else None,
        stop_since=command.stop_since,
        obligation=command.obligation or "",
        review=review.number if review else None,
        given_back=f"{limits.add_up_given_back(chain):.2f}",
    )
    basis = await collect_demand_basis(work, chain, review, intent)
    work.record_integration_event(case.subject, intent.model_copy(update={"basis": basis}))
    return case.subject


@router.command("", "Demand a part of a grant back, after its hearing", roles=[Role.HEAD])
async def demand_repayment(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.DemandRepayment, issuer: DocumentIssuer
) -> str:
    case = await load_case_as_head(work, acting, application)
    require_grant_in_force(case)
    chain = await load_uncontested_chain(work, case)
    hearing = find_open_revocation_hearing(case)
    if hearing is None or not isinstance(intent := hearing.intent, DemandIntended):
        raise refusals.DemandNotAnnounced
    review = find_review(case, intent.obligation, intent.review)
    if intent.obligation:
        await limits.require_breach(work, review)
    most = limits.calculate_most_to_demand(chain, review, intent)
    amount = command.sum or most
    limits.require_possible_sum(amount, most, intent.stop_since)
    await require_heard(work, case, hearing)
    time_to_repay = get_time_to_repay(case.procedure, intent.obligation)
    decision = RepaymentDemanded(
        happened_at=work.now,
        announcement=hearing.announcement.id,
        sum=f"{amount:.2f}",
        repay_by=compute_applicant_deadline(work.now, time_to_repay, case.calendar).at,
        reasons=Personal(person=case.person, text=command.reasons),
        answers=collect_answers(case, hearing.objections, command.answers, is_required=True),
    )
    basis = await collect_demand_basis(work, chain, review, intent)
    await documents.issue_demand(work, issuer, case, decision, basis, command.signature)
    return case.subject


@router.command("/{demand}/withdrawal", "Take a mistaken demand back", roles=[Role.HEAD])
async def withdraw_demand(
    work: UnitOfWork, acting: ActorContext, application: UUID, demand: UUID, command: commands.WithdrawDemand
) -> str:
    case = await load_case_as_head(work, acting, application)
    if all(standing.id != demand for standing in list_standing_demands(case)):
        raise refusals.DemandNotStanding
    reason = Personal(person=case.person, text=command.reason)
    work.record_integration_event(case.subject, DemandWithdrawn(happened_at=work.now, demand=demand, reason=reason))
    return case.subject
