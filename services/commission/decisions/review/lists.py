"""Finds the lists of recipients that were granted at an MCI which has been corrected since."""

from services.commission.benefits.recipient_list.granting import get_benefit_occasion_date
from services.commission.decisions.recalculation.corrected_index import apply_index_of_day
from services.commission.decisions.review.causes import Cause
from shared.case.annulment import is_annulled
from shared.case.case import Case
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.commission import Giving
from shared.kernel.commands.unit_of_work import UnitOfWork


def find_benefit_of_list(case: Case) -> Giving | None:
    gives = get_current_benefit(case) if case.procedure.people and not (case.is_erased or is_annulled(case)) else None
    return gives if gives and gives.figure else None


async def apply_corrected_index_to_list(work: UnitOfWork, case: Case) -> Giving | None:
    gives = find_benefit_of_list(case)
    return gives and await apply_index_of_day(work, case, gives, get_benefit_occasion_date(case))


async def find_causes_of_list(work: UnitOfWork, case: Case, gives: Giving) -> list[Cause]:
    right = await apply_corrected_index_to_list(work, case)
    if right is None:
        return []
    params: dict[str, object] = {"old": gives.figure, "new": right.figure, "granted": gives.sum, "right": right.sum}
    return [Cause("list-outdated", f"{gives.figure} {right.figure}", {gives.first: {}}, params)]
