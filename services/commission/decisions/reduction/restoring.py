"""Works out what a benefit would be without a quashed reduction. Other changes, such as a later birth, stay."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from itertools import groupby, pairwise
from typing import NamedTuple

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import collect_covered_months, find_earlier_grants
from services.commission.benefits.entitlement.schedule import replace_schedule
from services.commission.decisions.recalculation.calculation import list_recalculable_months, recalculate_from_month
from services.commission.decisions.recalculation.facts import (
    Facts,
    apply_edits,
    build_answers,
    build_removal,
    collect_facts_of_month,
    list_members,
    take_reduction_back,
)
from services.commission.decisions.recalculation.household import find_covered_members
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.payment_status import list_covered_months
from shared.case.money.recalculations import (
    find_household_of_month,
    get_current_benefit,
    has_imported_sum,
    list_period_starts,
)
from shared.case.money.reductions import Reduction, iter_reductions
from shared.contracts.calculation import CalculatedPayment
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import format_month_run


class _RestoredPeriod(NamedTuple):
    """`earlier` is the benefit before the reduction, if it rested on the same facts."""

    since: date
    until: date
    facts: Facts
    earlier: Giving | None
    left_out: list[Relative]


async def plan_undoing(
    work: UnitOfWork, case: Case, entitlement: Entitlement, reduction: Reduction
) -> list[BenefitRecalculated]:
    """Return a recalculation of each period that changes. The reduction's own period comes last, with the whole result."""
    if entitlement.gives.schedule is None:
        return [_restore_index(work, entitlement.gives, reduction)]
    gives = entitlement.gives
    changes = []
    for since, until, facts, earlier, _ in reversed(await _restore_periods(work, case, entitlement, reduction)):
        is_carried_on = since != reduction.since
        is_unchanged = since in list_period_starts(case) and facts == collect_facts_of_month(case, since)
        if is_carried_on and is_unchanged and not _gets_imported_sum_back(case, reduction, since):
            continue
        household = list_members(facts)
        answers = build_answers(case.procedure.form, facts)
        calculated, calculation = await recalculate_from_month(
            work, case, entitlement, since, answers, household, until, keeps_stopped_months=True
        )
        restored = [payment for payment in _choose_payments(calculated, earlier) if since <= payment.month < until]
        gives = _raise_payments(gives, await _leave_out_months_granted_anew(work, case, entitlement, answers, restored))
        changes.append(
            BenefitRecalculated(
                happened_at=work.now,
                since=since,
                gives=gives,
                calculation=calculation,
                household=household,
                undoes=reduction.id,
                is_carried_on=is_carried_on,
            )
        )
    return changes


async def describe_members_left_out(
    work: UnitOfWork, case: Case, entitlement: Entitlement, reduction: Reduction, language: Language
) -> tuple[str, ...]:
    """Return the name of each member whom the undoing leaves out, with the months."""
    if entitlement.gives.schedule is None:
        return ()
    months = list_recalculable_months(case, entitlement.gives)
    return tuple(
        f"{member.name.text} ({format_month_run([one for one in months if since <= one < until], language)})"
        for since, until, _, _, left_out in await _restore_periods(work, case, entitlement, reduction)
        for member in left_out
    )


async def _restore_periods(
    work: UnitOfWork, case: Case, entitlement: Entitlement, reduction: Reduction
) -> list[_RestoredPeriod]:
    """Split a period where another grant begins or ceases to cover a member, who is left out meanwhile.

    A member stays in a stopped month that still has a sum for them, so that resuming that month is refused.
    """
    gives = entitlement.gives
    starts = [start for start in list_period_starts(case) if start >= reduction.since]
    all_months = list_recalculable_months(case, gives)
    periods = []
    for since, until in pairwise([*starts, date.max]):
        facts, earlier = _restore_facts(case, reduction, since)
        months = [month for month in all_months if since <= month < until]
        listed = {member.mark for member in find_household_of_month(case, since)}
        left_out = {
            month: [member for member in covered if member.mark not in listed or month not in entitlement.months]
            for month, covered in (await find_covered_members(work, case, gives, list_members(facts), months)).items()
        }
        firsts = [next(run) for _, run in groupby(months, left_out.get)]
        for first, end in pairwise([*firsts, until]):
            rest = apply_edits(facts, build_removal(left_out[first]))
            periods.append(_RestoredPeriod(first, end, rest, None if left_out[first] else earlier, left_out[first]))
    return periods


def _restore_index(work: UnitOfWork, gives: Giving, reduction: Reduction) -> BenefitRecalculated:
    """A plain number of MCI gets its earlier sum back, unless it has been raised beyond that since."""
    highest = max(gives, get_current_benefit(reduction.before) or gives, key=lambda one: Decimal(one.sum))
    return BenefitRecalculated(happened_at=work.now, since=reduction.since, gives=highest, undoes=reduction.id)


def _restore_facts(case: Case, reduction: Reduction, month: date) -> tuple[Facts, Giving | None]:
    """Return the month's facts without the reduction, and the earlier benefit if it rested on the same facts.

    The reduction may have replaced an older one that has been undone since, and that one must not come back.
    """
    older = (
        one
        for one in iter_reductions(case)
        if one.undoing and one.since <= month and one.event.version < reduction.event.version < one.undoing.version
    )
    facts = collect_facts_of_month(case, month)
    earlier = None
    for one in (reduction, *older):
        facts = take_reduction_back(facts, one, month)
        if facts == collect_facts_of_month(one.before, month) or _gets_imported_sum_back(case, one, month):
            earlier = get_current_benefit(one.before)
    return facts, earlier


def _gets_imported_sum_back(case: Case, reduction: Reduction, month: date) -> bool:
    """A month that a later reduction has lowered again stays as it is."""
    later = (one for one in iter_reductions(case) if one.event.version > reduction.event.version and not one.undoing)
    return has_imported_sum(reduction.before, month) and not any(reduction.since <= one.since <= month for one in later)


def _choose_payments(calculated: Giving, earlier: Giving | None) -> list[CalculatedPayment]:
    """A final sum of the earlier benefit is a minimum, and one that the head had stated replaces the formula's."""
    final = [payment for payment in (earlier.schedule or () if earlier else ()) if not payment.provisional]
    stated = {payment.month for payment in final if payment.stated}
    return [*final, *(payment for payment in calculated.schedule or () if payment.month not in stated)]


async def _leave_out_months_granted_anew(
    work: UnitOfWork,
    case: Case,
    entitlement: Entitlement,
    answers: Mapping[str, str],
    payments: list[CalculatedPayment],
) -> list[CalculatedPayment]:
    """The applicant may have applied again for the months that the reduction had freed."""
    definition = get_benefit_definition(case.procedure, entitlement.gives)
    taken = collect_covered_months(await find_earlier_grants(work, case, definition, answers, household=()))
    taken -= list_covered_months(entitlement.gives, entitlement.months)
    return [one for one in payments if taken.isdisjoint(list_covered_months(entitlement.gives, [one.month]))]


def _raise_payments(gives: Giving, payments: list[CalculatedPayment]) -> Giving:
    """Keep each month's highest sum, because a complaint must not leave the complainant worse off."""
    ascending = sorted([*(gives.schedule or ()), *payments], key=lambda payment: Decimal(payment.sum))
    return replace_schedule(gives, {payment.month: payment for payment in ascending}.values())
