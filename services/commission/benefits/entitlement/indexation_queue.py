"""The `IndexationQueue` aggregate: an act's benefits whose provisional months wait for a figure."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date
from uuid import UUID

from eventsourcing.domain import event

from shared.case.case import Case
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


class IndexationQueue(Aggregate):
    """`waiting` holds, for each application, how many of the act's figures had been counted before its last calculation.

    Grants and new figures both write to this stream, so a grant cannot miss a figure that arrives at the same moment.
    """

    is_cached = True

    class QueueOpened(Aggregate.Created):
        act: str

    class FiguresCounted(Aggregate.Event):
        entries: int

    class FilesChanged(Aggregate.Event):
        """A release or the operator's file brought other figures, so every waiting benefit is outdated."""

        digest: str

    class BenefitQueued(Aggregate.Event):
        application: UUID
        entries: int

    class BenefitsKept(Aggregate.Event):
        """The counted figures change none of these benefits, so they go on waiting."""

        applications: tuple[UUID, ...]

    class BenefitDequeued(Aggregate.Event):
        application: UUID

    @staticmethod
    def create_id(act: str) -> str:
        return f"indexation:{act}"

    @event(QueueOpened)
    def __init__(self, act: str) -> None:
        self.entries, self.files_digest = 0, ""
        self.waiting: dict[UUID, int] = {}

    def list_outdated_applications(self) -> list[UUID]:
        return [application for application, seen in self.waiting.items() if seen < self.entries]

    @event(FiguresCounted)
    def count_figures(self, entries: int) -> None:
        self.entries = entries

    @event(FilesChanged)
    def change_files(self, digest: str) -> None:
        self.files_digest, self.waiting = digest, dict.fromkeys(self.waiting, -1)

    @event(BenefitQueued)
    def add_benefit(self, application: UUID, entries: int) -> None:
        self.waiting[application] = entries

    @event(BenefitsKept)
    def keep_benefits(self, applications: tuple[UUID, ...]) -> None:
        self.waiting.update(dict.fromkeys(applications, self.entries))

    @event(BenefitDequeued)
    def remove_benefit(self, application: UUID) -> None:
        del self.waiting[application]


async def load_indexation_queue(work: UnitOfWork, act: str) -> IndexationQueue:
    return await work.find_aggregate(IndexationQueue, IndexationQueue.create_id(act)) or IndexationQueue(act)


def list_provisional_months(gives: Giving, calculation: Calculation) -> set[date]:
    """Include the months whose provisional sum was zero, or lower than the sum kept from a cancelled decision.

    A month that was left out for another grant is not provisional. Only an official can grant it.
    """
    is_provisional = {figure.day: True for figure in calculation.figures if figure.provisional}
    calculated = {payment.month for payment in calculation.payments_by_formula}
    left_out = calculated - {payment.month for payment in gives.schedule or ()}
    is_provisional |= dict.fromkeys(left_out, False)
    is_provisional |= {payment.month: payment.provisional for payment in gives.schedule or () if not payment.kept}
    return {month for month in is_provisional if is_provisional[month]}


def queue_for_indexation(
    work: UnitOfWork, queue: IndexationQueue, case: Case, gives: Giving, calculation: Calculation
) -> None:
    """Queue the case if a month is provisional. Load `queue` before calculating."""
    if gives.schedule is not None and list_provisional_months(gives, calculation):
        queue.add_benefit(case.application, queue.entries)
        work.save_aggregate(queue)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "indexation.opened": IndexationQueue.QueueOpened,
    "indexation.figures-counted": IndexationQueue.FiguresCounted,
    "indexation.files-changed": IndexationQueue.FilesChanged,
    "indexation.added": IndexationQueue.BenefitQueued,
    "indexation.kept": IndexationQueue.BenefitsKept,
    "indexation.removed": IndexationQueue.BenefitDequeued,
}
