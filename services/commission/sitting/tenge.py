"""Converts a proposed benefit from monthly calculation indices (MCI) to tenge, so that members see the sum they vote on."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.case_benefit import calculate_benefit_of_case
from services.commission.benefits.entitlement.earlier_grants import find_earlier_grants
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.sitting.model.state import AgendaItem
from shared.case.case import Case
from shared.case.money.benefit_texts import describe_benefit, get_benefit_definition
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.commission import Giving, Proposed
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
    if not gives.get_benefit(item.proposed.what).valid:
        with suppress(*CALCULATION_OBSTACLES):
            return (await calculate_proposed_benefit(work, case, item.proposed, day)).total
    return None


async def calculate_proposed_benefit(work: UnitOfWork, case: Case, proposed: Proposed, day: date) -> Giving:
    """Raises one of `CALCULATION_OBSTACLES`."""
    benefit = get_benefit_definition(case.procedure, proposed)
    earlier = await find_earlier_grants(work, case, benefit) if benefit.every else []
    return await calculate_benefit_of_case(work, case, proposed, earlier, day)


async def describe_calculated_proposal(
    work: UnitOfWork, case: Case, proposed: Proposed | None, day: date
) -> dict[str, str] | None:
    """Return the benefit's title with its payments, by language, if a formula fixes them and they are known."""
    benefit = get_benefit_definition(case.procedure, proposed) if proposed else None
    if proposed and benefit and benefit.amount is not None and not benefit.up_to:
        with suppress(*CALCULATION_OBSTACLES):
            if (calculated := await calculate_proposed_benefit(work, case, proposed, day)).payments:
                words = describe_benefit(case.procedure, calculated)
                return {language: f"{title}: {words['sum'][language]}" for language, title in words["what"].items()}
    return None
