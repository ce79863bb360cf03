"""Finds the members who were removed so that a left-out month could be paid, and whom no other grant covers."""

from collections.abc import Collection, Sequence

from services.commission.benefits.entitlement.grant_coverage import find_linked_applications
from services.commission.decisions.recalculation.household import find_covered_members
from services.commission.decisions.review.causes import Cause
from services.commission.decisions.review.changed_answers import AnswerHistory
from services.commission.decisions.review.left_out import list_months_left_out
from services.commission.decisions.review.members import collect_members
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.recalculations import get_current_benefit
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork


async def select_members_left_out(
    work: UnitOfWork, case: Case, changes: Sequence[BenefitRecalculated], removed: Collection[str]
) -> frozenset[str]:
    """Return those of the `removed` pseudonyms that the first of the case's last `changes` removed for another grant.

    The reason is not stored. It is assumed if the change began in a left-out month, and the member ever had such a grant.
    """
    if not removed or changes[0].undoes:
        return frozenset()
    before = case.copy_with_events(one for one in case.events.values() if all(one.body is not later for later in changes))
    gives = get_current_benefit(before)
    assert gives
    definition = get_benefit_definition(case.procedure, gives)
    if definition.once_for or not definition.family or changes[0].since not in list_months_left_out(before, gives):
        return frozenset()
    own = get_ids_of_case_and_predecessors(case)
    return frozenset([mark for mark in removed if await find_linked_applications(work, case, definition, [mark]) - own])


async def find_causes_of_freed_members(work: UnitOfWork, case: Case, history: AnswerHistory) -> list[Cause]:
    causes = []
    for mark, rows in history.left_out_rows.items():
        gives = get_current_benefit(case)
        assert gives
        member = collect_members(history)[mark]
        covered = await find_covered_members(work, case, gives, (member,), rows)
        if edits := {month: rows[month] for month in sorted(rows) if not covered[month]}:
            origin = " ".join([*map(str, edits), mark])
            causes.append(Cause("member-freed", origin, edits, {"name": member.name.text}))
    return causes
