"""Converts a proposed benefit from monthly calculation indices (MCI) to tenge, so that members see the sum they vote on."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.earlier_grants import calculate_benefit_of_case, find_earlier_grants
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.sitting.model.state import AgendaItem
from shared.case.case import Case
from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.figures import find_reference_amount
from shared.procedure.shorthands import calculate_payment_of_count


async def load_monthly_calculation_index_by_act(work: UnitOfWork, acts: Iterable[str], day: date) -> dict[str, Decimal]:
    """Return the monthly calculation index (MCI) of this day for each legal act for which it is known."""
    indices = {
        act: find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, await load_entered_reference_amounts(work, act))
        for act in set(acts)
    }
    return {act: index.tenge for act, index in indices.items() if index}


def convert_to_tenge(count: str | Decimal, unit: str, index: Decimal | None) -> str | None:
    """Convert a benefit's quantity to tenge. `index` is the value of one monthly calculation index (MCI) in tenge.

    Return None if the benefit is not money or has a formula, or if it is stated in MCI and `index` is unknown.
    """
    if not (unit == "tenge" or (unit == "mci" and index)):
        return None
    return f"{calculate_payment_of_count(Decimal(count), index if unit == 'mci' else None):.2f}"


async def calculate_total_granted_for_item(work: UnitOfWork, case: Case, item: AgendaItem, day: date) -> str | None:
    """Return all payments that the vote grants, in tenge at the MCI of `day`, or None if it grants no known sum."""
    if item.vote_count is None or item.vote_count.outcome != "granted" or item.is_sent_back or case.is_erased:
        return None
    if (gives := case.procedure.gives) is None or item.proposed is None:
        return item.sum or case.requested_amount if case.procedure.awards_sum else None
    benefit = gives.get_benefit(item.proposed.what)
    earlier = await find_earlier_grants(work, case, benefit) if benefit.every else []
    with suppress(*CALCULATION_OBSTACLES):
        return (
            None if benefit.valid else (await calculate_benefit_of_case(work, case, item.proposed, earlier, day)).total
        )
    return None
