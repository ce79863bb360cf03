"""Converts a proposed benefit from monthly calculation indices (MCI) to tenge, so that members see the sum they vote on."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal

from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.figures import find_reference_amount, round_to_tiyn


async def load_monthly_calculation_index_by_act(work: UnitOfWork, acts: Iterable[str], day: date) -> dict[str, Decimal]:
    """Return the monthly calculation index (MCI) of this day for each legal act for which it is known."""
    indices = {
        act: find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, await load_entered_reference_amounts(work, act))
        for act in set(acts)
    }
    return {act: index.tenge for act, index in indices.items() if index}


def convert_to_tenge(count: str | Decimal, unit: str, index: Decimal | None) -> str | None:
    """Convert a benefit's quantity to tenge. `index` is the value of one monthly calculation index (MCI) in tenge.

    Return None if the benefit is not money, or if it is stated in MCI and `index` is unknown.
    """
    factor = {"tenge": Decimal(1), "mci": index}.get(unit)
    return f"{round_to_tiyn(Decimal(count) * factor):.2f}" if factor else None
