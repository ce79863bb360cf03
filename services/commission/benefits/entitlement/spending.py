"""Counts money in a yearly budget that was spent before a takeover, without a named recipient."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from decimal import Decimal
from uuid import UUID

from eventsourcing.domain import event

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.updates import load_or_open_budget, save_budget
from shared.case.loading import load_regulation_editions
from shared.contracts.takeover import SpendingTakenOver
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing


class CountedSpending(Aggregate):
    """`is_budgeted` is false if the act limits its benefits by no budget."""

    class SpendingCounted(Aggregate.Created):
        record: UUID
        spent: SpendingTakenOver
        is_budgeted: bool

    class SpendingUncounted(Aggregate.Event):
        by: UUID

    @staticmethod
    def create_id(record: UUID) -> str:
        return f"spent:{record}"

    @event(SpendingCounted)
    def __init__(self, record: UUID, spent: SpendingTakenOver, is_budgeted: bool) -> None:
        self.is_budgeted, self.is_reversed = is_budgeted, False

    @event(SpendingUncounted)
    def reverse(self, by: UUID) -> None:
        self.is_reversed = True


async def when_spending_is_taken_over_then_count_it(work: UnitOfWork, row: EventRow) -> None:
    """Follow the record's latest event, so that the order of arrival does not matter."""
    record, rows = UUID(row.subject), await work.load_events(row.subject or "")
    spent = work.parse_event(SpendingTakenOver, max(rows, key=lambda one: one.version))
    counted = await work.find_aggregate(CountedSpending, CountedSpending.create_id(record))
    if counted is None and not spent.is_reversed:
        counted = CountedSpending(record, spent, await _is_budgeted(work, spent))
    elif counted and spent.is_reversed and not counted.is_reversed:
        counted.reverse(spent.by)
    else:
        return
    work.save_aggregate(counted)
    if counted.is_budgeted:
        budget = await load_or_open_budget(work, YearlyBudget.create_id(spent.provider, spent.on.year), spent.by)
        (budget.release_reserved_money if spent.is_reversed else budget.reserve_spent_money)(record, Decimal(spent.sum))
        await save_budget(work, budget)


async def _is_budgeted(work: UnitOfWork, spent: SpendingTakenOver) -> bool:
    if not (published := (await load_regulation_editions(work.store, {spent.edition})).get(spent.edition)):
        raise EventDependencyMissing(spent.edition)
    gives = published.edition.procedure.gives
    return gives is None or gives.budget is not None


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "spent.counted": CountedSpending.SpendingCounted,
    "spent.reversed": CountedSpending.SpendingUncounted,
}
