"""Applies a corrected monthly calculation index to a benefit that is a plain multiple of it."""

from datetime import date
from decimal import Decimal

from shared.case.case import Case
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.figures import find_reference_amount
from shared.procedure.shorthands import calculate_payment_of_count


async def apply_corrected_index(work: UnitOfWork, case: Case, gives: Giving) -> Giving | None:
    """Return the benefit at the index of its decision's day, or None if that index has not changed or was not used here."""
    if not gives.figure or case.procedure.people or has_taken_over_grant(case):
        return None
    return await apply_index_of_day(work, case, gives, get_day_of_decision(case))


async def apply_index_of_day(work: UnitOfWork, case: Case, gives: Giving, day: date) -> Giving | None:
    """Return None if the benefit already has that index."""
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    index = find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, entered)
    if index is None or index.tenge == Decimal(gives.figure or 0):
        return None
    each = calculate_payment_of_count(Decimal(gives.count), index.tenge)
    sums = {"sum": f"{each:.2f}", "total": f"{each * gives.payments * (gives.people or 1):.2f}"}
    return gives.model_copy(update={"figure": f"{index.tenge:.2f}", "source": index.source.en, **sums})


def get_day_of_decision(case: Case) -> date:
    decision = case.get_latest_event(ApplicationDetermined)
    assert decision
    return case.calendar.to_local_date(decision.happened_at)
