"""Chooses the month and the facts with which a review's form is filled in.

A month is not divided, so a member who left during it stays in it if that is better for the family.
"""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.decisions.recalculation.available_commands import REFUSALS_OF_EXAMPLE
from services.commission.decisions.recalculation.calculation import recalculate_from_month, split_into_periods
from services.commission.decisions.recalculation.facts import (
    Facts,
    apply_edits,
    build_answers,
    collect_facts_of_month,
    list_members,
)
from services.commission.decisions.recalculation.household import find_covered_members
from services.commission.decisions.review.causes import Cause
from services.commission.decisions.review.review import Review
from shared.case.case import Case
from shared.case.entered_answers import AnswersNotValid
from shared.case.money.payment_status import get_granted_sum_by_month
from shared.case.money.recalculations import has_imported_sum
from shared.kernel.commands.unit_of_work import UnitOfWork


class ProposedRecalculation(NamedTuple):
    """`note` names a text in `names/review-causes.yaml`."""

    since: date
    facts: Facts
    note: str


async def propose_recalculation(work: UnitOfWork, case: Case, review: Review) -> ProposedRecalculation:
    entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(case.application))
    months = sorted({month for cause in review.causes for month in cause.edits})
    note = "filled-in"
    for month in months:
        causes = [cause for cause in review.causes if month in cause.edits]
        if split_at := min((cause.split_at for cause in causes if cause.split_at), default=None):
            return ProposedRecalculation(split_at, collect_facts_of_month(case, split_at), "filled-in-to-split-period")
        if await _must_wait_for_later_month(work, case, entitlement, review, month, months):
            continue
        applied = [one for one in causes if not await _costs_days_of_month(work, case, entitlement, month, one, causes)]
        if applied == causes:
            if any(cause.lacks_removal for cause in causes):
                note = "filled-in-without-removal"
            return ProposedRecalculation(month, review.facts[month], note)
        note = "filled-in-keeping-month"
        if applied:
            return ProposedRecalculation(month, _apply_causes(case, month, applied), note)
    return ProposedRecalculation(months[-1], review.facts[months[-1]], "filled-in-for-last-month")


async def _must_wait_for_later_month(
    work: UnitOfWork, case: Case, entitlement: Entitlement, review: Review, month: date, outdated: list[date]
) -> bool:
    """Return whether a later month of the period must first lose a member whom another grant covers."""
    period = split_into_periods(case, [one for one in outdated if one >= month])[0]
    if not (later := [one for one in period if review.facts[one] != review.facts[month]]):
        return False
    covered = await find_covered_members(work, case, entitlement.gives, list_members(review.facts[month]), later)
    return any(covered.values())


async def _costs_days_of_month(
    work: UnitOfWork, case: Case, entitlement: Entitlement, month: date, cause: Cause, causes: list[Cause]
) -> bool:
    async def calculate(applied: list[Cause]) -> Decimal:
        gives = entitlement.gives
        if applied:
            facts = _apply_causes(case, month, applied)
            answers = build_answers(case.procedure.form, facts)
            gives, _ = await recalculate_from_month(work, case, entitlement, month, answers, list_members(facts))
        return get_granted_sum_by_month(gives).get(month, Decimal(0))

    if not (entitlement.gives.every and cause.left_on and cause.left_on > month):
        return False
    others = [other for other in causes if not (other.left_on and other.left_on > month)]
    try:
        return await calculate([*others, cause]) < await calculate(others)
    except (*REFUSALS_OF_EXAMPLE, AnswersNotValid):
        return has_imported_sum(case, month)  # It has no answers to compare by, so the family keeps its sum.


def _apply_causes(case: Case, month: date, causes: Iterable[Cause]) -> Facts:
    facts = collect_facts_of_month(case, month)
    for cause in causes:
        facts = apply_edits(facts, cause.edits[month])
    return facts
