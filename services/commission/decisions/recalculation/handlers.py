"""The command with which the deciding official recalculates a running benefit, after a hearing if a payment falls."""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.unconfirmed_grants import queue_grant, require_grant_confirmed
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import claim_coverage
from services.commission.benefits.entitlement.grant_coverage import load_coverage
from services.commission.benefits.entitlement.indexation import apply_recalculation
from services.commission.benefits.entitlement.indexation_queue import load_indexation_queue, queue_for_indexation
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.updates import reapply_reasons_to_stop_benefit
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from services.commission.decisions.recalculation import refusals
from services.commission.decisions.recalculation.calculation import recalculate_from_month
from services.commission.decisions.recalculation.commands import RecalculateBenefit
from services.commission.decisions.recalculation.corrected_index import apply_corrected_index
from services.commission.decisions.recalculation.documents import sign_recalculation
from services.commission.decisions.recalculation.hearing import add_outcome_of_hearing, announce_unheard_reduction
from services.commission.decisions.recalculation.household import (
    accept_household,
    is_split_needed_to_add_member,
    require_members_not_paid_for,
)
from services.commission.decisions.recalculation.in_force import has_recalculable_benefit
from services.commission.duties import require_not_barred_from_deciding_case
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.coverage import Coverage
from shared.case.money.payment_status import lowers_a_payment
from shared.case.money.recalculations import (
    find_calculation_of_month,
    find_household_of_month,
)
from shared.contracts.commission import Giving
from shared.contracts.personal import Personal
from shared.contracts.recalculations import BenefitRecalculated
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/determinations/{application}", tags=["determinations"])


@router.command("/recalculations", "Recalculate a running benefit with changed answers", roles=OFFICIAL_ROLES)
async def recalculate_benefit(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RecalculateBenefit, issuer: DocumentIssuer
) -> str:
    """Recalculate the benefit, or announce its reduction."""
    case, entitlement = await _load_benefit_as_deciding_official(work, acting, application)
    indexation = await load_indexation_queue(work, case.edition.act.code)
    before = entitlement.gives
    if before.schedule is None:
        change = await _plan_with_corrected_index(work, case, before, command)
    else:
        change = await _plan_with_answers(work, acting, case, entitlement, command)
    change = change.model_copy(update={"reasons": Personal(person=case.person, text=command.reasons)})
    gives = change.gives
    assert gives
    if await announce_unheard_reduction(work, case, before, change, command):
        return case.subject
    if not command.total_confirmed:
        raise refusals.NewTotalNotConfirmed(before=before.total, total=gives.total)
    change = add_outcome_of_hearing(case, before, change, command)
    await decide_recalculations(work, acting, issuer, case, entitlement, [change], command.signature)
    if change.calculation:
        queue_for_indexation(work, indexation, case, gives, change.calculation)
    return case.subject


async def _plan_with_answers(
    work: UnitOfWork, acting: ActorContext, case: Case, entitlement: Entitlement, command: RecalculateBenefit
) -> BenefitRecalculated:
    before = entitlement.gives
    since = command.since.replace(day=1)
    household = accept_household(acting, case, command, since)
    gives, calculation = await recalculate_from_month(work, case, entitlement, since, command.answers, household)
    await require_members_not_paid_for(work, case, entitlement, gives, since, household)
    present = (before, find_calculation_of_month(case, since).answers, find_household_of_month(case, since))
    is_unchanged = (gives, calculation.answers, household) == present
    if is_unchanged and not await is_split_needed_to_add_member(work, case, gives, since):
        raise refusals.RecalculationChangesNothing
    _require_stated_sums_kept(acting, case, command, gives, before)
    return BenefitRecalculated(
        happened_at=work.now, since=since, gives=gives, calculation=calculation, household=household
    )


async def _plan_with_corrected_index(
    work: UnitOfWork, case: Case, before: Giving, command: RecalculateBenefit
) -> BenefitRecalculated:
    first = before.first.replace(day=1)
    if command.since.replace(day=1) != first or command.answers or command.household:
        raise refusals.IndexAppliesToWholeBenefit(first=first)
    return BenefitRecalculated(happened_at=work.now, since=first, gives=await apply_corrected_index(work, case, before))


async def decide_recalculations(
    work: UnitOfWork,
    acting: ActorContext,
    issuer: DocumentIssuer,
    case: Case,
    entitlement: Entitlement,
    changes: list[BenefitRecalculated],
    signature: str | None,
) -> None:
    """Apply the changes of one decision in order. The last one has the whole result, and is signed."""
    before = entitlement.gives
    version = entitlement.version
    covered = await load_coverage(work, case, entitlement)
    for change in changes[:-1]:
        work.record_integration_event(case.subject, await apply_recalculation(work, entitlement, change))
    change = await apply_recalculation(work, entitlement, changes[-1])
    work.record_integration_event(case.subject, await sign_recalculation(work, issuer, case, change, signature))
    await _update_claims(work, case, entitlement, covered)
    if lowers_a_payment(before, entitlement.gives):
        await queue_grant(work, case, "raise", get_applicant_name(case), acting.account, version)


async def load_case_as_deciding_official(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    case = await load_case(work, application)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    acting.caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
    await acting.set_event_actor_for_procedure_step(work, case, step, work.now)
    await require_not_barred_from_deciding_case(work, case, acting.account)
    return case


async def _load_benefit_as_deciding_official(
    work: UnitOfWork, acting: ActorContext, application: UUID
) -> tuple[Case, Entitlement]:
    case = await load_case_as_deciding_official(work, acting, application)
    if not await has_recalculable_benefit(work, case):
        raise refusals.NothingToRecalculate
    await require_grant_confirmed(work, case, ["departure"])  # A raise that waits can be put right.
    return case, await work.load_aggregate(Entitlement, Entitlement.create_id(application))


def _require_stated_sums_kept(
    acting: ActorContext, case: Case, command: RecalculateBenefit, gives: Giving, before: Giving
) -> None:
    """The head may have departed because the formula is wrong, so it does not come back unless the head asks."""
    if any(payment.stated and payment not in (gives.schedule or ()) for payment in before.schedule or ()):
        if not command.replace_stated:
            raise refusals.StatedSumWouldBeReplaced
        office = case.get_step_office(case.get_current_step(OFFICIAL_DECISION_STEP_KIND))
        acting.caller.require_service_provider_role(Role.HEAD, provider=office)


async def _update_claims(work: UnitOfWork, case: Case, entitlement: Entitlement, before: Coverage) -> None:
    """Claim the new rows, people and months, and stop a sum that has become due to a person who has died meanwhile."""
    await claim_coverage(work, case, entitlement, before)
    await reapply_reasons_to_stop_benefit(work, case, entitlement)
