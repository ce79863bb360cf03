"""Calculates the sums and months of a case's benefit, leaving out what earlier grants cover."""

from datetime import date, datetime
from decimal import Decimal
from itertools import takewhile

from services.commission.benefits.entitlement.earlier_grants import EarlierGrant, collect_covered_months
from services.commission.benefits.entitlement.grant_coverage import get_year_of_grant, load_grants
from services.commission.benefits.entitlement.schedule import (
    calculate_scheduled_benefit,
    find_first_free_month,
    raise_to_cancelled_grant,
    replace_schedule,
)
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from shared.calendar.deadline import add_months
from shared.case.answers import create_case_calculator
from shared.case.award import find_day_of_vote
from shared.case.case import Case
from shared.case.money.benefit_calculation import calculate_benefit
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.coverage import find_all_subjects
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.money.payment_status import list_covered_months, list_payment_months
from shared.case.successors import get_year_that_grant_counts_for
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving, Proposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts


async def calculate_benefit_of_case(
    work: UnitOfWork,
    case: Case,
    proposal: Proposed,
    earlier_grants: list[EarlierGrant],
    day: date,
    people: int | None = None,
    stated: Decimal | None = None,
    advice: Calculation | None = None,
) -> Giving:
    """Calculate the sums and months of the case's benefit, for a decision made on `day`.

    Months that another grant of the same benefit covers are left out.

    A successor case, which makes a cancelled decision again, pays what the first decision should have paid. Its
    payments start in the month of the application. They end with the first decision's year, or where a grant made in
    the meantime begins. Raises one of `CALCULATION_OBSTACLES`.
    """
    gives, entered = case.procedure.gives, await load_entered_reference_amounts(work, case.edition.act.code)
    assert gives
    covered = collect_covered_months(earlier_grants)
    if gives.get_benefit(proposal.what).has_schedule:
        calculator = create_case_calculator(case, day, entered)
        first = await find_first_calculated_month(work, case, proposal.what, covered)
        scheduled = calculate_scheduled_benefit(case, proposal, calculator, first, covered, stated, advice)
        if not stated and await _has_member_moved_for_year(work, case, proposal, earlier_grants):
            scheduled = replace_schedule(scheduled, ())
        pays_stated_sum = stated and scheduled.schedule
        if pays_stated_sum or not case.registered.held:
            return scheduled
        is_highest = bool(stated) or _reaches_ceiling(proposal, calculator, first)
        return await _keep_held_sum(work, case, scheduled, is_highest=is_highest)
    equal = _calculate_equal_payments(case, proposal, earlier_grants, day, people, entered, work.now)
    is_highest = Decimal(proposal.count) >= gives.get_benefit(proposal.what).max_amount
    return await _keep_held_sum(work, case, equal, is_highest=is_highest)


def _calculate_equal_payments(
    case: Case,
    proposal: Proposed,
    earlier_grants: list[EarlierGrant],
    day: date,
    people: int | None,
    entered: OperatorEnteredReferenceAmounts,
    now: datetime,
) -> Giving:
    gives = case.procedure.gives
    assert gives
    covered = collect_covered_months(earlier_grants)
    starts_on = _get_benefit_start_date(case, earlier_grants)
    ordinary = calculate_benefit(gives, proposal, starts_on, day, people, entered, find_day_of_vote(case))
    if not (case.registered.anew_of and ordinary.every):
        return ordinary
    benefit = calculate_benefit(gives, proposal, find_first_free_month(case, covered), day, people, entered)
    months = list_payment_months(benefit)
    free = list(takewhile(lambda month: covered.isdisjoint(list_covered_months(ordinary, [month])), months))
    if gives.get_benefit(proposal.what).times:
        return benefit if len(free) == benefit.payments else ordinary
    payments = sum(month.year <= get_year_that_grant_counts_for(case, now) for month in free)
    return benefit.model_copy(update={"payments": payments, "total": f"{Decimal(benefit.sum) * payments:.2f}"})


async def find_first_calculated_month(work: UnitOfWork, case: Case, what: str | None, covered: set[date]) -> date:
    """Return the first month of a calculated benefit: the first one that no other grant covers.

    A successor starts with the benefit that it replaces, although a former member may be paid for elsewhere by now.
    """
    earlier = await find_earlier_entitlement(work, case)
    gives = earlier[1].gives if earlier else None
    if gives and gives.schedule and gives.what == what:
        covered = {month for month in covered if month < gives.first}
    return find_first_free_month(case, covered)


async def _has_member_moved_for_year(
    work: UnitOfWork, case: Case, proposal: Proposed, earlier_grants: list[EarlierGrant]
) -> bool:
    """Return whether a successor lists somebody who has left the cancelled grant, and whose year another grant holds.

    It then keeps the cancelled decision's sums and people, as it does in a month that another grant holds.
    """
    earlier = await find_earlier_entitlement(work, case)
    if not earlier or earlier[1].gives.what != proposal.what or get_benefit_definition(case.procedure, proposal).up_to:
        return False
    year = get_year_of_grant(earlier[0])
    staying = find_all_subjects(await load_grants(work, *earlier))
    return any(slot.period == year and slot.subject not in staying for grant in earlier_grants for slot in grant.barred)


def _reaches_ceiling(proposal: Proposed, calculator: Calculator, first: date) -> bool:
    definition = get_benefit_definition(calculator.procedure, proposal)
    if not definition.up_to or definition.amount is None:
        return Decimal(proposal.count) >= definition.max_amount
    ceilings = calculator.calculate_payments(definition, first)
    return isinstance(ceilings, list) and all(Decimal(one.sum) <= Decimal(proposal.count) for one in ceilings)


async def _keep_held_sum(work: UnitOfWork, case: Case, benefit: Giving, *, is_highest: bool) -> Giving:
    """Raise a successor's benefit to the total of the cancelled grant, which a complaint must not lower.

    The old sum is kept only if the new one `is_highest`, so that nobody could have proposed more. The old months are
    kept even if another grant has taken some: those were stopped, and the successor inherits the stop.
    """
    held = case.registered.held
    if not (held and held.sum):
        return benefit
    if not (earlier := await find_earlier_entitlement(work, case)) or earlier[1].gives.what != benefit.what:
        return benefit
    cancelled = earlier[1].gives
    least = max(Decimal(held.sum), Decimal(cancelled.total))  # It may have been indexed since the complaint.
    if Decimal(benefit.total) >= least:
        return benefit
    if benefit.schedule is not None:
        return raise_to_cancelled_grant(benefit, cancelled, least) if is_highest else benefit
    if benefit.payments < cancelled.payments:
        benefit = benefit.model_copy(update={"first": cancelled.first, "payments": cancelled.payments})
    if is_highest and Decimal(benefit.sum) < Decimal(cancelled.sum):
        benefit = benefit.model_copy(update={"sum": cancelled.sum, "figure": None, "source": None})
    return benefit.model_copy(update={"total": f"{Decimal(benefit.sum) * benefit.payments:.2f}"})


def _get_benefit_start_date(case: Case, earlier_grants: list[EarlierGrant]) -> date:
    """Return the day from which a new grant of the benefit starts, normally the day of the application.

    A person may apply while an earlier grant is still running. The new grant then starts on the first day of the month
    after the earlier grant ends.
    """
    ends = [add_months(month, 1) for grant in earlier_grants for month in grant.covered_months]
    return max([case.calendar.to_local_date(case.applied_at), *ends])
