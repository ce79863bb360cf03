"""Finds the members who were removed so that a left-out month could be paid, and whom no other grant covers."""

from collections.abc import Collection, Sequence
from datetime import date

from services.commission.benefits.entitlement.grant_coverage import find_linked_applications
from services.commission.decisions.recalculation.calculation import split_into_periods
from services.commission.decisions.recalculation.household import find_covered_members
from services.commission.decisions.review.causes import Cause
from services.commission.decisions.review.changed_answers import AnswerHistory
from services.commission.decisions.review.left_out import list_months_left_out
from services.commission.decisions.review.members import collect_members
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.payment_status import list_covered_months, list_payment_months
from shared.case.money.recalculations import get_current_benefit
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork


async def select_members_left_out(
    work: UnitOfWork, case: Case, changes: Sequence[BenefitRecalculated], removed: Collection[str]
) -> frozenset[str]:
    """Return those of the `removed` pseudonyms that the first of `changes` removed because of another grant.

    `changes` are the case's last recalculations. The reason is not stored, so it is assumed if the change began in a
    left-out month that another grant for the member has or had.
    """
    since = changes[0].since
    if not (removed and since) or changes[0].undoes:
        return frozenset()
    earlier = (event for event in case.events.values() if all(event.body is not change for change in changes))
    before = case.copy_with_events(earlier)
    gives = get_current_benefit(before)
    if not (gives and since in list_months_left_out(before, gives)):
        return frozenset()
    return frozenset([mark for mark in removed if await _was_ever_covered(work, case, gives, mark, since)])


async def _was_ever_covered(work: UnitOfWork, case: Case, gives: Giving, mark: str, month: date) -> bool:
    """An erased case no longer shows its months, so it counts for all of them."""
    definition = get_benefit_definition(case.procedure, gives)
    if definition.once_for or not definition.family:
        return False
    needed = list_covered_months(gives, [month])
    linked = await find_linked_applications(work, case, definition, [mark]) - get_ids_of_case_and_predecessors(case)
    others = [await load_case(work, application) for application in sorted(linked)]
    return any(
        other.is_erased or needed & _list_months_ever_granted(other, gives.what)
        for other in others
        if other.procedure.code == case.procedure.code
    )


def _list_months_ever_granted(case: Case, benefit: str) -> set[date]:
    bodies = (event.body for event in case.events.values())
    versions = (body.gives for body in bodies if isinstance(body, ApplicationDetermined | BenefitRecalculated))
    granted = (gives for gives in versions if gives and gives.what == benefit)
    return {month for gives in granted for month in list_covered_months(gives, list_payment_months(gives))}


async def find_causes_of_freed_members(work: UnitOfWork, case: Case, history: AnswerHistory) -> list[Cause]:
    rows_by_mark = {mark: rows for mark, rows in history.left_out_rows.items() if rows}
    if not (rows_by_mark and (gives := get_current_benefit(case))):
        return []
    members = collect_members(history)
    causes = []
    for mark, rows in rows_by_mark.items():
        member = members[mark]
        covered = await find_covered_members(work, case, gives, (member,), sorted(rows))
        if edits := {month: rows[month] for month in covered if not covered[month]}:
            first = min(edits)
            barred = [month for month in list_payment_months(gives) if month > first and covered.get(month)]
            split_at = min(split_into_periods(case, [first, *barred])[0][1:], default=None)
            origin = " ".join([*map(str, edits), mark])
            causes.append(Cause("member-freed", origin, edits, {"name": member.name.text}, split_at=split_at))
    return causes
