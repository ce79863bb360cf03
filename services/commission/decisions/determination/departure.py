"""Lets the head grant otherwise than the calculation advises, because rules can be wrong and a case keeps its edition."""

from datetime import datetime
from decimal import Decimal

from services.commission.benefits.confirmation.handlers import (
    close_confirmation_request,
    load_confirmation_queue,
    load_confirmation_request,
)
from services.commission.benefits.confirmation.unconfirmed_grants import (
    find_unconfirmed_grants,
    queue_grant,
)
from services.commission.benefits.entitlement.eligibility import (
    calculate_advice,
    complete_advice_for_departure,
    require_free_month,
    require_grant_advised,
)
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.decisions.determination.commands import GrantApplication
from services.commission.decisions.determination.refusals import (
    DepartureNeedsReasons,
    LowerSumNotAnnounced,
    SumNotCalculated,
)
from shared.case.case import Case
from shared.case.disputes.hearing_guard import (
    find_hearing_of_refusal,
    is_hearing_required,
    require_applicant_heard,
)
from shared.case.eligibility import NothingToDepartFrom
from shared.case.money.payment_details import pays_by_contract
from shared.contracts.calculation import Calculation, Departure
from shared.contracts.commission import Giving, Proposed
from shared.contracts.hearing import ObjectionAnswer
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.figures import ReferenceAmountNotSet
from shared.procedure.format import ProcedureStep
from shared.web.commands import ActorContext


def require_head_if_departing(acting: ActorContext, case: Case, step: ProcedureStep, reasons: str | None) -> None:
    if reasons:
        acting.caller.require_service_provider_role(Role.HEAD, provider=case.get_step_office(step))


async def accept_grant_or_departure(
    work: UnitOfWork, case: Case, command: GrantApplication, proposal: Proposed | None, at: datetime
) -> tuple[Calculation | None, Departure | None]:
    """Check that the grant follows the calculation, or that it gives reasons for a real departure."""
    gives, stated = case.procedure.gives, command.departure_sum
    benefit = gives.get_benefit(proposal.what) if gives and proposal else None
    if stated and not command.departure:
        raise DepartureNeedsReasons
    if stated and not (benefit and benefit.amount is not None):
        raise SumNotCalculated
    if not case.procedure.is_calculated:
        if command.departure:
            raise NothingToDepartFrom
        return None, None
    what = proposal.what if proposal else None
    try:
        calculation = await calculate_advice(work, case, what, at, may_fail=bool(command.departure))
    except ReferenceAmountNotSet:
        if benefit:  # The figure may be that of a month after the benefit's end.
            await require_free_month(work, case, benefit)
        raise
    if not command.departure:
        require_grant_advised(case, calculation, benefit)
        return calculation, None
    if calculation.outcome == "grant" and (not stated or {p.sum for p in calculation.payments} == {f"{stated:.2f}"}):
        raise NothingToDepartFrom
    if benefit and benefit.has_schedule:
        calculation = await complete_advice_for_departure(work, case, calculation, benefit, at, is_stated=bool(stated))
    return calculation, Departure(reasons=Personal(person=case.person, text=command.departure), sets_sum=bool(stated))


def require_lower_sum_heard(
    case: Case, step: str, command: GrantApplication, calculation: Calculation | None, at: datetime
) -> tuple[ObjectionAnswer, ...]:
    """Treat a stated sum below a calculated payment as a refusal of the rest. Return the answers to the objections.

    A ceiling gives no claim to its sum. A successor cannot announce a refusal, and cannot give less than before.
    """
    gives, stated = case.procedure.gives, command.departure_sum
    if not (gives and stated and calculation and calculation.what) or case.registered.held:
        return ()
    if gives.get_benefit(calculation.what).up_to or all(stated >= Decimal(p.sum) for p in calculation.payments):
        return ()
    if hearing := find_hearing_of_refusal(case, step):
        return require_applicant_heard(case, step, hearing.intent.ground, at, command.replies)
    if is_hearing_required(case, at):
        raise LowerSumNotAnnounced
    return ()


async def queue_departure(work: UnitOfWork, acting: ActorContext, case: Case, gives: Giving | None) -> None:
    """Keep the payments, or the office's signature on a contract, back until a second official confirms the departure."""
    if case.procedure.people or pays_by_contract(case.procedure) or (gives and gives.payments):
        await queue_grant(work, case, "departure", get_applicant_name(case), acting.account)


async def withdraw_departure(work: UnitOfWork, acting: ActorContext, case: Case) -> None:
    """A corrected decision leaves nothing to confirm."""
    if (entry := (await find_unconfirmed_grants(work, case)).get(case.application)) is None:
        return
    if (request := await load_confirmation_request(work, entry.request)).state == "waiting":
        await close_confirmation_request(work, request, "replaced", None, acting.account)
    else:
        queue = await load_confirmation_queue(work, case.registered.provider)
        queue.forget_rejected_grant(case.application)
        work.save_aggregate(queue)
