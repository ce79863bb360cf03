"""The aggregates of an import: the import itself, its batches of rows, the rows' keys and the sums without a person."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from collections.abc import Iterable, Iterator
from datetime import datetime
from itertools import islice
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.cases.takeover.refusals import (
    ImportNeedsAnotherOfficial,
    ImportNotAwaitingApproval,
    ReversalAlreadyProposed,
    ReversalNeedsAnotherOfficial,
    ReversalNotAwaitingApproval,
)
from services.intake.cases.takeover.rows import RowKind
from shared.contracts.common import Digest
from shared.contracts.personal import Personal
from shared.contracts.sensitive import FreeText, SensitiveText
from shared.contracts.takeover import ImportState, ProviderSecret, SpendingTakenOver
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

ROWS_PER_BATCH = 50


def split_into_batches[RowT](rows: Iterable[RowT]) -> Iterator[list[RowT]]:
    remaining = iter(rows)
    while batch := list(islice(remaining, ROWS_PER_BATCH)):
        yield batch


class ImportSummary(ProviderSecret):
    """What the head confirmed. The fields are those of the event `ImportChanged`."""

    model_config = ConfigDict(frozen=True)

    file: FreeText
    digest: Digest
    rows: int
    officials: int
    unusual: int
    paid: SensitiveText
    due: SensitiveText


class RowResult(BaseModel):
    """What became of a row. `record` is the id of its case or its spending. A skipped row has none."""

    model_config = ConfigDict(frozen=True)

    row: int
    sheet: Personal
    kind: RowKind
    record: UUID | None


class ProposedReversal(BaseModel):
    """A head's request to reverse a row, which waits for a second official."""

    model_config = ConfigDict(frozen=True)

    record: UUID
    reason: Personal
    by: UUID


class Import(Aggregate):
    class ImportConfirmed(Aggregate.Created):
        key: UUID
        summary: ImportSummary
        needs_approval: bool
        by: UUID
        at: datetime

    class ImportDecided(Aggregate.Event):
        state: Literal["running", "rejected"]
        by: UUID

    class BatchDone(Aggregate.Event):
        imported: int

    class ReversalRequested(Aggregate.Event):
        record: UUID

    class ReversalProposed(Aggregate.Event):
        proposal: ProposedReversal

    class ReversalRejected(Aggregate.Event):
        record: UUID

    @staticmethod
    def create_id(key: UUID) -> str:
        return f"import:{key}"

    @event(ImportConfirmed)
    def __init__(self, key: UUID, summary: ImportSummary, needs_approval: bool, by: UUID, at: datetime) -> None:
        self.key, self.summary, self.by, self.at = key, summary, by, at
        self.state: ImportState = "awaiting-approval" if needs_approval else "running"
        self.second_official: UUID | None = None
        self.done = self.skipped = 0
        self.reversals: frozenset[UUID] = frozenset()
        self.proposed_reversals: dict[UUID, ProposedReversal] = {}

    @property
    def parts(self) -> range:
        return range(1, -(-self.summary.rows // ROWS_PER_BATCH) + 1)

    @property
    def next_part(self) -> int:
        return self.done // ROWS_PER_BATCH + 1

    def approve(self, by: UUID) -> None:
        self._require_awaiting_approval()
        if by == self.by:
            raise ImportNeedsAnotherOfficial
        self._record_decided("running", by)

    def reject(self, by: UUID) -> None:
        self._require_awaiting_approval()
        self._record_decided("rejected", by)

    def _require_awaiting_approval(self) -> None:
        if self.state != "awaiting-approval":
            raise ImportNotAwaitingApproval

    @event(ImportDecided)
    def _record_decided(self, state: Literal["running", "rejected"], by: UUID) -> None:
        self.state, self.second_official = state, by

    @event(BatchDone)
    def finish_batch(self, imported: int) -> None:
        size = min(ROWS_PER_BATCH, self.summary.rows - self.done)
        self.done, self.skipped = self.done + size, self.skipped + size - imported
        if self.done == self.summary.rows:
            self.state = "finished"

    @event(ReversalRequested)
    def record_reversal_request(self, record: UUID) -> None:
        self.reversals |= {record}
        self.proposed_reversals.pop(record, None)

    def propose_reversal(self, proposal: ProposedReversal) -> None:
        if proposal.record in self.proposed_reversals:
            raise ReversalAlreadyProposed
        self._record_reversal_proposed(proposal)

    def get_reversal_to_approve(self, record: UUID, by: UUID) -> ProposedReversal:
        self._require_proposed_reversal(record)
        if (proposal := self.proposed_reversals[record]).by == by:
            raise ReversalNeedsAnotherOfficial
        return proposal

    def reject_reversal(self, record: UUID) -> None:
        self._require_proposed_reversal(record)
        self._record_reversal_rejected(record)

    def _require_proposed_reversal(self, record: UUID) -> None:
        if record not in self.proposed_reversals:
            raise ReversalNotAwaitingApproval

    @event(ReversalProposed)
    def _record_reversal_proposed(self, proposal: ProposedReversal) -> None:
        self.proposed_reversals[proposal.record] = proposal

    @event(ReversalRejected)
    def _record_reversal_rejected(self, record: UUID) -> None:
        del self.proposed_reversals[record]


class ImportBatch(Aggregate):
    """`rows` is JSON under the import's own key. That key is deleted when the import ends, so no copy outlives it."""

    class BatchStored(Aggregate.Created):
        key: UUID
        part: int
        rows: Personal

    class BatchTakenOver(Aggregate.Event):
        results: tuple[RowResult, ...]

    @staticmethod
    def create_id(key: UUID, part: int) -> str:
        return f"import-batch:{key}:{part}"

    @event(BatchStored)
    def __init__(self, key: UUID, part: int, rows: Personal) -> None:
        self.rows = rows
        self.results: tuple[RowResult, ...] = ()

    @event(BatchTakenOver)
    def record_results(self, results: tuple[RowResult, ...]) -> None:
        self.results = results


class RowKey(Aggregate):
    """Names the latest record that a row with this key became. Two imports of one row conflict on this stream."""

    class KeyTaken(Aggregate.Created):
        key: str
        content: str
        record: UUID

    class KeyTakenAgain(Aggregate.Event):
        content: str
        record: UUID

    @staticmethod
    def create_id(key: str) -> str:
        return f"import-row:{key}"

    @event(KeyTaken)
    def __init__(self, key: str, content: str, record: UUID) -> None:
        self.content, self.record = content, record

    @event(KeyTakenAgain)
    def take_again(self, content: str, record: UUID) -> None:
        self.content, self.record = content, record


class Spending(Aggregate):
    """Money that was spent before the takeover, without a named recipient."""

    class SpendingImported(Aggregate.Created):
        record: UUID
        spent: SpendingTakenOver

    class SpendingReversed(Aggregate.Event):
        reason: Personal
        by: UUID
        at: datetime

    @staticmethod
    def create_id(record: UUID) -> str:
        return f"spending:{record}"

    @event(SpendingImported)
    def __init__(self, record: UUID, spent: SpendingTakenOver) -> None:
        self.record, self.spent = record, spent

    @event(SpendingReversed)
    def reverse(self, reason: Personal, by: UUID, at: datetime) -> None:
        self.spent = self.spent.model_copy(update={"is_reversed": True, "by": by, "happened_at": at})


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "import.confirmed": Import.ImportConfirmed,
    "import.decided": Import.ImportDecided,
    "import.batch-done": Import.BatchDone,
    "import.reversal-requested": Import.ReversalRequested,
    "import.reversal-proposed": Import.ReversalProposed,
    "import.reversal-rejected": Import.ReversalRejected,
    "import-batch.stored": ImportBatch.BatchStored,
    "import-batch.taken-over": ImportBatch.BatchTakenOver,
    "import-row.taken": RowKey.KeyTaken,
    "import-row.taken-again": RowKey.KeyTakenAgain,
    "spending.imported": Spending.SpendingImported,
    "spending.reversed": Spending.SpendingReversed,
}
