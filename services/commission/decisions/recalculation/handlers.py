"""The command with which the deciding official recalculates a running benefit, after a hearing if a payment falls."""

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.handlers import is_confirmation_required
from services.commission.benefits.confirmation.unconfirmed_grants import queue_grant, require_grant_confirmed
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import require_no_overlapping_grant
from services.commission.benefits.entitlement.indexation import apply_recalculation
from services.commission.benefits.entitlement.indexation_queue import load_indexation_queue, queue_for_indexation
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.updates import reapply_reasons_to_stop_benefit
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from services.commission.decisions.recalculation import refusals
from services.commission.decisions.recalculation.calculation import recalculate_from_month
from services.commission.decisions.recalculation.commands import RecalculateBenefit
from services.commission.decisions.recalculation.documents import sign_recalculation
from services.commission.decisions.recalculation.household import accept_household, require_members_not_paid_for
from services.commission.duties import require_not_barred_from_deciding_case
from shared.case.case import Case
from shared.case.disputes.hearing_guard import collect_answers
from shared.case.disputes.hearing_periods import calculate_hearing_periods
from shared.case.disputes.reduction import ReductionHearing, find_open_reduction_hearing
from shared.case.disputes.revocation import find_open_revocation_hearing, is_grant_revoked
from shared.case.loading import load_case
from shared.case.money.payment_status import get_granted_benefit, get_granted_sum_by_month
from shared.case.money.recalculations import (
    find_calculation_of_month,
    find_household_of_month,
    list_calculations_in_force,
)
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.commission import Giving
from shared.contracts.personal import Personal
from shared.contracts.recalculations import BenefitRecalculated, ReductionIntended
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import HearingRule, find_hearing_time_limits
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/determinations/{application}", tags=["determinations"])


@router.command("/recalculations", "Recalculate a running benefit with changed answers", roles=OFFICIAL_ROLES)
async def recalculate_benefit(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RecalculateBenefit, issuer: DocumentIssuer
) -> str:
    """Recalculate the benefit, or announce its reduction. The hearing is held whether or not the policy `hearing` is on."""
    case, entitlement = await _load_benefit_as_deciding_official(work, acting, application)
    indexation = await load_indexation_queue(work, case.edition.act.code)
    before, since, hearing = entitlement.gives, command.since.replace(day=1), find_open_reduction_hearing(case)
    household = accept_household(acting, case, command, since)
    gives, calculation = await recalculate_from_month(work, case, entitlement, since, command.answers, household)
    present = (before, find_calculation_of_month(case, since).answers, find_household_of_month(case, since))
    if (gives, calculation.answers, household) == present:
        raise refusals.RecalculationChangesNothing
    await require_members_not_paid_for(work, case, entitlement, gives, since, household)
    _require_stated_sums_kept(acting, case, command, gives, before)
    reasons = Personal(person=case.person, text=command.reasons)
    change = BenefitRecalculated(
        happened_at=work.now, since=since, gives=gives, calculation=calculation, household=household, reasons=reasons
    )
    rule = find_hearing_time_limits(case.calendar.to_local_date(work.now))
    if rule and _lowers_a_payment(gives, before) and not _was_reduction_heard(case, hearing, gives, before, work.now):
        entitlement.require_may_recalculate(gives)
        if not command.announce:
            raise refusals.ReductionNotAnnounced(before=before.total, total=gives.total)
        work.record_integration_event(case.subject, _build_announcement(case, rule, change, reasons))
        return case.subject
    if command.total_confirmed is False:
        raise refusals.NewTotalNotConfirmed(before=before.total, total=gives.total)
    replies = collect_answers(case, hearing.objections if hearing else (), command.replies, is_required=True)
    change = change.model_copy(update={"announcement": hearing and hearing.announcement.id, "answers": replies})
    change = await apply_recalculation(work, entitlement, change)
    work.record_integration_event(case.subject, await sign_recalculation(work, issuer, case, change, command.signature))
    await _update_claims(work, case, entitlement)
    if _raises_a_payment(gives, before) and await is_confirmation_required(work, case.registered.provider):
        await queue_grant(work, case, "raise", get_applicant_name(case), acting.account)
    queue_for_indexation(work, indexation, case, gives, calculation)
    return case.subject


def has_recalculable_benefit(case: Case) -> bool:
    gives = get_granted_benefit(case)
    if not (gives and gives.schedule and list_calculations_in_force(case)) or case.is_erased:
        return False
    return not (find_decision_cancelled_event(case) or is_grant_revoked(case) or find_open_revocation_hearing(case))


async def _load_benefit_as_deciding_official(
    work: UnitOfWork, acting: ActorContext, application: UUID
) -> tuple[Case, Entitlement]:
    case = await load_case(work, application)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    acting.caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
    await acting.set_event_actor_for_procedure_step(work, case, step, work.now)
    await require_not_barred_from_deciding_case(work, case, acting.account)
    if not has_recalculable_benefit(case):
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


def _lowers_a_payment(gives: Giving, *others: Giving) -> bool:
    """Return whether some month gets less than in each of the `others`."""
    new, earlier = get_granted_sum_by_month(gives), [get_granted_sum_by_month(other) for other in others]
    return any(new.get(month, 0) < min(sums.get(month, Decimal(0)) for sums in earlier) for month in earlier[0])


def _raises_a_payment(gives: Giving, before: Giving) -> bool:
    return _lowers_a_payment(before, gives)


def _was_reduction_heard(
    case: Case, hearing: ReductionHearing | None, gives: Giving, before: Giving, now: datetime
) -> bool:
    """Return False if no reduction was announced, or only a smaller one. Raises ReductionNotHeardYet."""
    if not (hearing and hearing.intent.gives) or _lowers_a_payment(gives, before, hearing.intent.gives):
        return False
    if now < hearing.earliest_refusal_time:
        raise refusals.ReductionNotHeardYet(reduce_from=case.format_local_time(hearing.earliest_refusal_time))
    return True


def _build_announcement(
    case: Case, rule: HearingRule, change: BenefitRecalculated, reasons: Personal
) -> ReductionIntended:
    periods = calculate_hearing_periods(rule, case.calendar, change.happened_at)
    return ReductionIntended(
        happened_at=change.happened_at,
        since=change.since,
        gives=change.gives,
        calculation=change.calculation,
        household=change.household,
        reasons=reasons,
        told_at=change.happened_at,
        object_until=periods.object_until,
        reduce_from=periods.refuse_from,
    )


async def _update_claims(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    """Claim the new rows, people and months, and stop a sum that has become due to a person who has died meanwhile."""
    await require_no_overlapping_grant(work, case, entitlement)
    await reapply_reasons_to_stop_benefit(work, case, entitlement)
