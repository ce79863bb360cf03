"""Calculate the benefit per person on a list of recipients, to check the sums in an uploaded list."""

from decimal import Decimal

from shared.case.case import Case
from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.figures import ReferenceAmountNotSet, get_reference_amount
from shared.procedure.shorthands import calculate_payment_of_count


def get_benefit_per_person_in_mci(case: Case) -> Decimal | None:
    """Return the benefit per recipient in monthly calculation indexes (MCI), the unit in which laws state benefits.

    Return None if the benefit is not a fixed number of MCI.
    """
    benefit = case.procedure.gives.find_benefit(case.registered.what) if case.procedure.gives else None
    return benefit.mci if benefit and not benefit.up_to else None


async def calculate_benefit_per_person_in_tenge(work: UnitOfWork, case: Case) -> Decimal | None:
    """Return each listed person's benefit in tenge, or None if it is not fixed or the year's calculation index is unknown."""
    gives = case.procedure.gives
    benefit = gives.find_benefit(case.registered.what) if gives else None
    if benefit is None or benefit.up_to or benefit.mci is None:
        return benefit.tenge if benefit and not benefit.up_to else None
    day = case.calendar.to_local_date(case.registered.moments["day"])
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    try:
        return calculate_payment_of_count(
            benefit.mci, get_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, entered).tenge
        )
    except ReferenceAmountNotSet:
        return None
