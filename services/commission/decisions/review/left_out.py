"""Finds the months that were left out because another grant covered somebody, and that could be paid after all."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from itertools import groupby

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.decisions.recalculation.calculation import recalculate_from_month, split_into_periods
from services.commission.decisions.recalculation.departures import (
    calculate_months_that_may_have_been_zero,
    list_calculated_months,
)
from services.commission.decisions.recalculation.facts import (
    Facts,
    apply_edits,
    build_answers,
    build_removal,
    list_members,
)
from services.commission.decisions.recalculation.household import find_covered_members
from services.commission.decisions.recalculation.refusals import MonthOutsideBenefit
from services.commission.decisions.review.causes import SUM_DIFFERS_TEXT, Cause, CauseKind
from shared.case.case import Case
from shared.case.entered_answers import AnswersNotValid
from shared.case.money.payment_status import list_payment_months
from shared.case.money.recalculations import (
    find_calculation_of_month,
    get_calculation_of_decision,
    list_calculations_in_force,
    list_months_lost_to_late_start,
)
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.kernel.commands.unit_of_work import UnitOfWork


def list_months_left_out(case: Case, gives: Giving) -> list[date]:
    """Return the months that have no payment because another grant covered somebody."""
    if not gives.every:
        return []
    decided = get_calculation_of_decision(case)
    lost = {
        one for one in list_months_lost_to_late_start(case, gives) if find_calculation_of_month(case, one) is decided
    }
    for since, calculation in list_calculations_in_force(case).items():
        advised = (month for month in list_calculated_months(case, gives, calculation) if month >= since)
        lost.update(month for month in advised if find_calculation_of_month(case, month) is calculation)
    return sorted(lost.difference(list_payment_months(gives)))


async def find_causes_in_months_left_out(
    work: UnitOfWork, case: Case, entitlement: Entitlement, facts: Mapping[date, Facts]
) -> list[list[Cause]]:
    """Return a list of causes for each period, earliest first. A cause's months all have the same covered members."""
    payable: dict[date, list[Relative]] = {}
    months_left_out = [month for month in list_months_left_out(case, entitlement.gives) if month in facts]
    sums = await calculate_months_that_may_have_been_zero(work, case, entitlement.gives, months_left_out)
    for month in (month for month in months_left_out if sums.get(month) != 0):
        members = list_members(facts[month])
        [covered] = (await find_covered_members(work, case, entitlement.gives, members, [month])).values()
        if await _would_be_paid(work, case, entitlement, month, apply_edits(facts[month], build_removal(covered))):
            payable[month] = covered

    def build_cause_of_run(run: list[date]) -> Cause:
        later = sorted(month for month in (*entitlement.months, *payable) if month > run[0] and month not in run)
        is_followed = len(split_into_periods(case, [run[0], *later])[0]) > 1
        cause = _build_cause(run, payable[run[0]], is_followed=is_followed)
        if cause.kind == "month-freed" and run[0] in sums:  # A corrected figure may be the reason instead.
            return replace(cause, origin=f"{cause.origin} {sums[run[0]]}", text=SUM_DIFFERS_TEXT)
        return cause

    return [
        [build_cause_of_run(list(run)) for _, run in groupby(period, payable.get)]
        for period in split_into_periods(case, payable)
    ]


async def _would_be_paid(work: UnitOfWork, case: Case, entitlement: Entitlement, month: date, facts: Facts) -> bool:
    answers = build_answers(case.procedure.form, facts)
    try:
        gives, _ = await recalculate_from_month(work, case, entitlement, month, answers, list_members(facts))
    except (*CALCULATION_OBSTACLES, AnswersNotValid, MonthOutsideBenefit):
        return False
    return month in list_payment_months(gives)


def _build_cause(months: list[date], covered: list[Relative], *, is_followed: bool) -> Cause:
    """`is_followed` means that a later month of the period is paid or payable."""
    kind: CauseKind = "member-covered-elsewhere" if covered else "month-freed"
    origin = " ".join([*map(str, months), *(member.mark for member in covered)])
    edits = dict.fromkeys(months, {} if is_followed else build_removal(covered))
    names = [member.name.text for member in covered]
    return Cause(kind, origin, edits, {"names": names}, lacks_removal=is_followed and bool(covered))
