"""Grants or revokes a benefit when an official decides an application.

Granting checks for earlier grants, calculates the amount and reserves it in the budget.
"""

from contextlib import suppress
from datetime import date, datetime
from decimal import Decimal
from typing import Annotated

from fastapi import Path

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.case_benefit import calculate_benefit_of_case
from services.commission.benefits.entitlement.chain_changes import ReservationChange
from services.commission.benefits.entitlement.corrected_stops import fit_stops_to_corrected_grant
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import (
    EarlierGrant,
    find_earlier_grants,
    load_case_answers,
    require_no_overlapping_grant,
)
from services.commission.benefits.entitlement.grant_coverage import (
    PendingDecision,
    link_application_to_beneficiaries,
    load_coverage_in_force,
)
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyGrantedThisYear,
    NoBudgetForYear,
    NothingToPay,
)
from services.commission.benefits.entitlement.renewal import RenewableNonCashBenefit, find_renewable_non_cash_benefits
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.benefits.entitlement.succession import (
    add_sum_paid_before,
    annul_entitlement_and_restore_earlier_one,
    find_earlier_entitlement,
    replace_earlier_entitlement,
)
from services.commission.benefits.entitlement.updates import (
    adjust_money_reserved_in_budgets,
    apply_reasons_to_stop_benefit,
    save_budget,
    save_entitlement_and_budget_on_exit,
)
from shared.calendar.deadline import ONE_DAY
from shared.case.case import Case
from shared.case.money.held_grant import require_benefit_not_below_cancelled_grant
from shared.case.money.payment_status import list_payment_months
from shared.case.successors import get_year_that_grant_counts_for
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving, Proposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitRules

BudgetYear = Annotated[int, Path(ge=2000, le=2098)]


async def grant_benefit(
    work: UnitOfWork,
    case: Case,
    gives: BenefitRules,
    proposal: Proposed,
    at: datetime,
    renewed: RenewableNonCashBenefit | None,
    stated: Decimal | None = None,
    advice: Calculation | None = None,
) -> Giving:
    """Grant the benefit in the same commit as the official's decision, so that two concurrent grants cannot both
    succeed.

    `at` is the time of the decision, which may have been made on paper last year. Raises BenefitAlreadyGrantedThisYear,
    LessThanBefore, ShorterThanBefore, NoBudgetForYear, InsufficientBudget, NothingToPay,
    ValueAlreadyPaidFor or one of `CALCULATION_OBSTACLES`.
    """
    day, definition = case.calendar.to_local_date(at), gives.get_benefit(proposal.what)
    earlier_grants = await find_earlier_grants(work, case, definition)
    starts_on = renewed.last_day + ONE_DAY if renewed else day
    benefit = await calculate_benefit_of_case(
        work, case, proposal, earlier_grants, starts_on, stated=stated, advice=advice
    )
    benefit = benefit.model_copy(update={"renews": renewed and renewed.number})
    claim_year = get_year_that_grant_counts_for(case, at, benefit)
    applied_in = case.calendar.to_local_date(case.applied_at).replace(day=1)
    if benefit.schedule == () and not any(applied_in in grant.covered_months for grant in earlier_grants):
        raise NothingToPay
    cancelled = await find_earlier_entitlement(work, case)
    is_regranted = cancelled is not None and cancelled[1].gives.what == benefit.what
    _require_benefit_not_granted_yet(gives, benefit, earlier_grants, None if is_regranted else claim_year)
    require_benefit_not_below_cancelled_grant(case, benefit)
    before = await load_coverage_in_force(work, case)
    entitlement = await _reserve_and_save_entitlement(work, case, gives, benefit, at)
    await fit_stops_to_corrected_grant(work, case, entitlement)
    pending = PendingDecision(claim_year, await load_case_answers(work, case) if definition.once_for else {})
    await require_no_overlapping_grant(work, case, entitlement, before, pending)
    if applicant := await link_application_to_beneficiaries(work, case, entitlement, pending):
        await apply_reasons_to_stop_benefit(work, case, entitlement, applicant)
    return entitlement.gives


async def require_benefit_not_below_earlier_grant(
    work: UnitOfWork, case: Case, gives: BenefitRules, proposal: Proposed
) -> None:
    """Raise LessThanBefore or ShorterThanBefore if the proposed benefit gives a complainant less than their earlier
    grant.

    The benefit is calculated as if granted today. A non-cash benefit is assumed to renew the existing one that ends
    last. If today's monthly calculation index is unknown, the check is skipped here and made when the official decides.
    """
    if not case.registered.held:
        return
    rights = (
        right for right in await find_renewable_non_cash_benefits(work, case) if right.benefit_code == proposal.what
    )
    starts_on = max([case.calendar.to_local_date(work.now), *(right.last_day + ONE_DAY for right in rights)])
    earlier_grants = await find_earlier_grants(work, case, gives.get_benefit(proposal.what))
    with suppress(*CALCULATION_OBSTACLES):
        require_benefit_not_below_cancelled_grant(
            case, await calculate_benefit_of_case(work, case, proposal, earlier_grants, starts_on)
        )


async def _reserve_and_save_entitlement(
    work: UnitOfWork, case: Case, gives: BenefitRules, benefit: Giving, at: datetime
) -> Entitlement:
    """Save the application's `Entitlement` (granted benefit), and reserve its cost in the budget of the decision's year.

    If the case makes a cancelled decision again, the new entitlement replaces the old one and reserves only the
    difference.
    """
    year, by_payment_year = await _select_budget_year(work, case, gives, benefit, case.calendar.to_local_date(at).year)
    if earlier := await find_earlier_entitlement(work, case):
        benefit = await add_sum_paid_before(work, case, benefit)
        entitlement = await _create_or_reuse_entitlement(work, case, benefit, at, year, by_payment_year=by_payment_year)
        await replace_earlier_entitlement(work, case, entitlement, *earlier, at)
        return entitlement
    entitlement = await _create_or_reuse_entitlement(work, case, benefit, at, year, by_payment_year=by_payment_year)
    if by_payment_year:
        change = ReservationChange(case.application, entitlement.gives, {}, entitlement.reservations)
        await adjust_money_reserved_in_budgets(work, change)
    else:
        await reserve_money_in_budget(work, case, gives, benefit, year)
        if stopped_amount := Decimal(benefit.total) - entitlement.cost_to_budget:
            await release_money_reserved_in_budget(work, case, gives, stopped_amount, year)
    work.save_aggregate(entitlement)
    return entitlement


async def _select_budget_year(
    work: UnitOfWork, case: Case, gives: BenefitRules, benefit: Giving, year: int
) -> tuple[int, bool]:
    """Return the year of the benefit's budget, and whether later years pay for their own months. Raises NoBudgetForYear.

    A year after the decision's `year` needs no budget yet. A calculated payment of an earlier year belongs to that year.
    """
    if benefit.schedule and gives.budget:
        for needed in sorted({month.year for month in list_payment_months(benefit) if month.year <= year}):
            await _find_yearly_budget(work, case, gives, needed)
        return benefit.first.year, True
    await _find_yearly_budget(work, case, gives, year)
    return year, reaches_later_budget(gives, benefit, year)


def reaches_later_budget(gives: BenefitRules, benefit: Giving, year: int) -> bool:
    return bool(gives.budget) and any(month.year > year for month in list_payment_months(benefit))


async def _create_or_reuse_entitlement(
    work: UnitOfWork, case: Case, benefit: Giving, at: datetime, year: int, *, by_payment_year: bool
) -> Entitlement:
    """Create the case's entitlement. If a corrected decision left one behind, reuse it, so that its stops still apply."""
    if entitlement := await work.find_aggregate(Entitlement, Entitlement.create_id(case.application)):
        entitlement.grant_benefit_again(benefit, get_yearly_budget_stream_id(case, year), by_payment_year)
        return entitlement
    return Entitlement(
        case.application, benefit, at, get_yearly_budget_stream_id(case, year), by_payment_year=by_payment_year
    )


async def revoke_benefit(work: UnitOfWork, case: Case) -> None:
    """Annul the benefit that an official granted, and undo everything else that `grant_benefit` did."""
    entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(case.application))
    if earlier := await find_earlier_entitlement(work, case):
        await annul_entitlement_and_restore_earlier_one(work, case, entitlement, *earlier)
    else:
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            entitlement.annul_grant()


def get_yearly_budget_stream_id(case: Case, year: int) -> str | None:
    """Return the stream id of the provider's budget for the year, or None if the act sets no budget limit."""
    gives = case.procedure.gives
    return YearlyBudget.create_id(case.registered.provider, year) if gives and gives.budget else None


async def reserve_money_in_budget(
    work: UnitOfWork, case: Case, gives: BenefitRules, benefit: Giving, year: int
) -> None:
    """Reserve the benefit's total in the provider's yearly budget, if the act has one.

    Raises NoBudgetForYear or InsufficientBudget.
    """
    if budget := await _find_yearly_budget(work, case, gives, year):
        budget.reserve_money(case.application, Decimal(benefit.total))
        await save_budget(work, budget)


async def _find_yearly_budget(work: UnitOfWork, case: Case, gives: BenefitRules, year: int) -> YearlyBudget | None:
    """Return the year's budget, or None if the act sets no budget limit. Raises NoBudgetForYear."""
    if gives.budget is None:
        return None
    budget = await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(case.registered.provider, year))
    if budget is None:
        raise NoBudgetForYear(year=year, paragraph=gives.budget.paragraph)
    return budget


async def release_money_reserved_in_budget(
    work: UnitOfWork, case: Case, gives: BenefitRules, amount: Decimal, year: int
) -> None:
    """Release money that was reserved in the provider's yearly budget but will not be paid."""
    if gives.budget is None:
        return
    budget = await work.load_aggregate(YearlyBudget, YearlyBudget.create_id(case.registered.provider, year))
    budget.release_reserved_money(case.application, amount)
    await save_budget(work, budget)


def _require_benefit_not_granted_yet(
    gives: BenefitRules, benefit: Giving, earlier_grants: list[EarlierGrant], year: int | None
) -> None:
    """Raise BenefitAlreadyGrantedThisYear if an earlier grant of the same benefit prevents granting it again.

    That is so in two situations:

    - The benefit is allowed only once a year and another grant holds the `year`. A successor with the same benefit
      passes none, because it may inherit a stop or keep the people of the cancelled decision.
    - The benefit is recurring, and earlier grants already cover all the months that it would pay for.
    """
    definition = gives.get_benefit(benefit.what)
    same = next((grant for grant in earlier_grants if any(slot.period == year for slot in grant.barred)), None)
    if gives.once_a_year and same:
        raise BenefitAlreadyGrantedThisYear(
            number=same.number, what=definition.title, paragraph=gives.once_a_year.paragraph
        )
    if definition.every and not benefit.payments:
        raise BenefitAlreadyGrantedThisYear(
            number=max(earlier_grants, key=lambda grant: max(grant.covered_months, default=date.min)).number,
            what=definition.title,
        )
