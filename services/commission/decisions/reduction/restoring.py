"""Works out what a benefit would be without a quashed reduction. Other changes, such as a later birth, stay."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from itertools import pairwise

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import collect_covered_months, find_earlier_grants
from services.commission.benefits.entitlement.schedule import replace_schedule
from services.commission.decisions.recalculation.calculation import recalculate_from_month
from services.commission.decisions.recalculation.facts import (
    Facts,
    build_answers,
    collect_facts_of_month,
    list_members,
    take_reduction_back,
)
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.payment_status import list_covered_months
from shared.case.money.recalculations import (
    get_current_benefit,
    list_period_starts,
)
from shared.case.money.reductions import Reduction, iter_reductions
from shared.contracts.calculation import CalculatedPayment
from shared.contracts.commission import Giving
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork


async def plan_undoing(
    work: UnitOfWork, case: Case, entitlement: Entitlement, reduction: Reduction
) -> list[BenefitRecalculated]:
    """Return a recalculation of each period that changes. The reduction's own period comes last, with the whole result."""
    if entitlement.gives.schedule is None:
        return [_restore_index(work, entitlement.gives, reduction)]
    starts = [start for start in list_period_starts(case) if start >= reduction.since]
    gives = entitlement.gives
    changes = []
    for since, until in reversed(list(pairwise([*starts, date.max]))):
        present = collect_facts_of_month(case, since)
        facts, earlier = _restore_facts(case, reduction, since)
        is_carried_on = since != reduction.since
        if is_carried_on and facts == present:
            continue
        household = list_members(facts)
        answers = build_answers(case.procedure.form, facts)
        calculated, calculation = await recalculate_from_month(work, case, entitlement, since, answers, household)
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
        if facts == collect_facts_of_month(one.before, month):
            earlier = get_current_benefit(one.before)
    return facts, earlier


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
