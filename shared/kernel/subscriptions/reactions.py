"""Reactions: when a fact is in the log, then a command of this service follows, exactly once.

The reactions to a batch share one unit of work, committed with the cursor. A fact that fails is parked; a fact
whose ground hasn't come waits; both hold back only their subject.
"""

import json
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from uuid import UUID

from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import (
    PUBLIC_EVENTS_FILTER,
    Conflict,
    EventRow,
    EventStore,
    GlobalPosition,
    append_batches,
)
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.held_events import HeldEvent, HoldRequest
from shared.kernel.subscriptions.subscription import (
    TRANSIENT_ERRORS,
    CheckpointMoved,
    DependencyMissing,
    Effect,
    run_subscription,
)
from shared.telemetry.spans import continue_event_trace, get_event_attributes, start_span

Reaction = Callable[[UnitOfWork, EventRow], Awaitable[None]]
WorkFactory = Callable[[], Awaitable[UnitOfWork]]


class _RestartBatch(Exception):
    """The unit of work is of no use: a reaction that failed had changed it, or has to read afresh."""


@dataclass(slots=True)
class _BatchOutcome:
    """`behind`: subjects of which something was parked before; what came now stands behind it."""

    work: UnitOfWork
    blocked_subjects: frozenset[str] = frozenset()
    holds: list[HoldRequest] = field(default_factory=list)
    released: list[GlobalPosition] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Reactor:
    """The reactions of one service under one cursor; `reactions` by event name."""

    name: str
    store: EventStore
    begin_work: WorkFactory
    reactions: Mapping[str, Reaction]

    async def run(self) -> None:
        await run_subscription(self.store, self.name, self.handle, event_filter=PUBLIC_EVENTS_FILTER)

    async def handle(self, rows: Sequence[EventRow]) -> Effect | None:
        """React to these facts and to what was held back for their sake."""
        held_back = await held_events.find_affected(self.store, [self.name], held_events.get_dependency_keys(rows))
        return await self.react(rows, held_back) if self.has_work(rows, held_back) else None

    def has_work(self, rows: Iterable[EventRow], held_back: Iterable[HeldEvent]) -> bool:
        return any(r.type in self.reactions for r in rows) or any(h.subscription == self.name for h in held_back)

    async def react(self, rows: Iterable[EventRow], held_back: Iterable[HeldEvent]) -> Effect | None:
        """React to these facts and to those of what is held back that are this reader's."""
        new_rows, own_held = (
            [r for r in rows if r.type in self.reactions],
            [h for h in held_back if h.subscription == self.name],
        )
        outcome = await self._react_to_batch(new_rows, own_held, frozenset(h.subject for h in own_held if h.error))
        if not (outcome.work.pending_rows or outcome.blocked_subjects or outcome.holds or outcome.released):
            return None  # the cursor alone is one statement, and wakes nobody
        return lambda connection: self._write_outcome(connection, outcome)

    async def retry(self, subject: str, discard_event_id: UUID | None = None) -> None:
        """React anew to what is held back of this subject, in order, but not to the fact that is given up.

        Raises Moved, Conflict: try again.
        """
        held_back = [
            h for h in await held_events.find_affected(self.store, [self.name], [subject]) if h.subject == subject
        ]
        outcome = await self._react_to_batch([], [h for h in held_back if h.event_id != discard_event_id], frozenset())
        outcome.released += [h.global_position for h in held_back if h.event_id == discard_event_id]
        async with self.store.pool.acquire() as connection, connection.transaction():
            await self._write_outcome(connection, outcome)
            if not await held_events.holds_only(connection, self.name, subject, [h.global_position for h in held_back]):
                raise CheckpointMoved
        self.store.notify_commit()

    async def _react_to_batch(
        self, new_rows: Sequence[EventRow], held_back: Sequence[HeldEvent], dead_subjects: frozenset[str]
    ) -> _BatchOutcome:
        pending_rows = sorted(
            [*await self.store.read_at_positions([h.global_position for h in held_back]), *new_rows],
            key=lambda r: r.global_position,
        )
        held_positions = {h.global_position for h in held_back}
        failures: dict[UUID, HoldRequest | None] = {}
        while True:
            with suppress(_RestartBatch):
                return await self._try_batch(pending_rows, held_positions, dead_subjects, failures)

    async def _try_batch(
        self,
        pending_rows: Sequence[EventRow],
        held_positions: set[GlobalPosition],
        dead_subjects: frozenset[str],
        failures: dict[UUID, HoldRequest | None],
    ) -> _BatchOutcome:
        outcome, blocked = _BatchOutcome(await self.begin_work()), set(dead_subjects)
        await outcome.work.prefetch({row.subject for row in pending_rows if row.subject} - blocked)
        for row in pending_rows:
            subject = row.subject or ""
            if subject in blocked:
                if row.global_position not in held_positions:
                    outcome.holds.append(HoldRequest(subject, row.global_position, row.id))
            elif hold := failures.get(row.id) or await self._react_to_event(outcome.work, row, failures):
                outcome.holds.append(hold)
                blocked.add(subject)
            elif row.global_position in held_positions:
                outcome.released.append(row.global_position)
        outcome.blocked_subjects = dead_subjects & {h.subject for h in outcome.holds}
        return outcome

    async def _react_to_event(
        self, work: UnitOfWork, row: EventRow, failures: dict[UUID, HoldRequest | None]
    ) -> HoldRequest | None:
        """Nothing when it is done; else why the fact is held back, noted in `stopped` too."""
        work.cause, work.correlation = row.id, json.loads(row.meta).get("correlation", "")
        row_count_before = len(work.pending_rows)
        try:
            with continue_event_trace(row), start_span(f"reaction {row.type}", get_event_attributes(row)):
                await self.reactions[row.type](work, row)
                await work.require_subjects_read()
        except DependencyMissing as waiting:
            hold = HoldRequest(row.subject or "", row.global_position, row.id, awaits=waiting.awaits)
        except (*TRANSIENT_ERRORS, Conflict):
            raise
        except Exception as error:
            if row.id not in failures:  # between two of its readings somebody may have committed: once more, afresh
                failures[row.id] = None
                raise _RestartBatch from error
            hold = HoldRequest(row.subject or "", row.global_position, row.id, error=held_events.describe_error(error))
        else:
            return None
        failures[row.id] = hold
        if work.has_changes(row_count_before):
            raise _RestartBatch
        return hold

    async def _write_outcome(self, connection: DbConnection, outcome: _BatchOutcome) -> None:
        if outcome.work.pending_rows:
            await append_batches(connection, [outcome.work.build_batch()])
        if not await held_events.lock_dead_letters(connection, self.name, outcome.blocked_subjects):
            raise CheckpointMoved
        await held_events.save_holds(connection, self.name, outcome.holds)
        if outcome.released and not await held_events.release(connection, self.name, outcome.released):
            raise CheckpointMoved
