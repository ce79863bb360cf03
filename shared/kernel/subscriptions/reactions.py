"""Reactions: event handlers that a service runs exactly once for a stored event.

The reactions to a batch of events share one unit of work, which is committed with the checkpoint. An event whose
reaction fails is dead-lettered. An event whose dependencies have not arrived is deferred. Both block only later events
about the same subject, such as an application.
"""

import json
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from shared.kernel.commands import chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.runtime.priority import give_way
from shared.kernel.store.event_store import (
    INTEGRATION_EVENTS_FILTER,
    Conflict,
    EventRow,
    EventStore,
    EventStorePosition,
    append_event_batches,
)
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.batch_parts import split_batch
from shared.kernel.subscriptions.held_events import EventHoldBackRequest, HeldBackEvent
from shared.kernel.subscriptions.subscription import (
    TRANSIENT_ERRORS,
    CheckpointMovedByAnotherWorker,
    EventDependencyMissing,
    HandlerResultWriter,
    SubscriptionBatch,
    commit_handler_results_and_checkpoint,
    run_subscriptions,
)
from shared.kernel.tracing import trace_event_handler
from shared.telemetry.log import log_failure

Reaction = Callable[[UnitOfWork, EventRow], Awaitable[None]]
UnitOfWorkFactory = Callable[[], Awaitable[UnitOfWork]]


class _EventBatchMustRestart(Exception):
    """Signals that a batch of events must be handled again in a new unit of work.

    This happens when an event handler (reaction) failed after it had already changed the current unit of work. It also
    happens when the handler must run again with fresh data.
    """


@dataclass(slots=True)
class _EventHandlerBatchOutcome:
    """The result of running the event handlers (reactions) on a batch of events.

    `blocked_subjects` lists the subjects (such as applications) that already had a dead-lettered event. Their new
    events are queued behind it.
    """

    work: UnitOfWork
    blocked_subjects: frozenset[str] = frozenset()
    holds: list[EventHoldBackRequest] = field(default_factory=list)
    released: list[EventStorePosition] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class EventHandlerRunner:
    """Runs all of one service's event handlers (reactions) under one checkpoint.

    `reactions` maps event names to handlers. `choose_time` returns the legal time of a reaction, given that of its
    batch and the event's data. They differ only in a demo. `ignores` selects the events after which their reaction
    cannot have anything to do.
    """

    name: str
    store: EventStore
    begin_work: UnitOfWorkFactory
    reactions: Mapping[str, Reaction]
    choose_time: Callable[[datetime, str], datetime] = lambda now, _: now
    ignores: Callable[[EventRow], bool] | None = None

    async def run(self) -> None:
        await run_subscriptions(self.store, [self.name], self._process_batch, event_filter=INTEGRATION_EVENTS_FILTER)

    async def _process_batch(self, batch: SubscriptionBatch) -> None:
        for part in split_batch(batch, lambda row: row.subject if self.reacts_to(row) else None):
            await commit_handler_results_and_checkpoint(self.store, part, await self.handle_events(part.rows))

    def reacts_to(self, row: EventRow) -> bool:
        return row.type in self.reactions and not (self.ignores and self.ignores(row))

    async def handle_events(self, rows: Sequence[EventRow]) -> HandlerResultWriter | None:
        """Run the event handlers (reactions) for these events, and for the deferred events that were waiting for
        them.
        """
        held_back = await held_events.find_held_back_events_to_recheck(
            self.store, [self.name], held_events.get_event_and_subject_ids(rows)
        )
        return await self.react_to_events(rows, held_back) if self.has_events_to_handle(rows, held_back) else None

    def has_events_to_handle(self, rows: Iterable[EventRow], held_back: Iterable[HeldBackEvent]) -> bool:
        return any(map(self.reacts_to, rows)) or any(h.subscription == self.name for h in held_back)

    async def react_to_events(
        self, rows: Iterable[EventRow], held_back: Iterable[HeldBackEvent]
    ) -> HandlerResultWriter | None:
        """Run the event handlers (reactions) for the new events and for this subscription's held-back events.

        Return a function that writes the results, or None if there is nothing to write.
        """
        new_rows, own_held = (
            [r for r in rows if self.reacts_to(r)],
            [h for h in held_back if h.subscription == self.name],
        )
        outcome = await self._handle_event_batch(new_rows, own_held, frozenset(h.subject for h in own_held if h.error))
        if not (outcome.work.pending_rows or outcome.blocked_subjects or outcome.holds or outcome.released):
            return None  # moving only the checkpoint takes one statement and wakes no subscriber
        return lambda connection: self._write_event_handler_results(connection, outcome)

    async def retry_held_back_events(self, subject: str, discard_event_id: UUID | None = None) -> None:
        """Retry, in order, the deferred or failed events about one subject, such as an application.

        The event `discard_event_id` is skipped, if given. Raises CheckpointMovedByAnotherWorker or Conflict, after
        which the caller should retry.
        """
        held_back = [
            h
            for h in await held_events.find_held_back_events_to_recheck(self.store, [self.name], [subject])
            if h.subject == subject
        ]
        outcome = await self._handle_event_batch(
            [], [h for h in held_back if h.event_id != discard_event_id], frozenset()
        )
        outcome.released += [h.global_position for h in held_back if h.event_id == discard_event_id]
        async with self.store.pool.acquire() as connection, connection.transaction():
            await self._write_event_handler_results(connection, outcome)
            if not await held_events.has_no_other_held_back_events(
                connection, self.name, subject, [h.global_position for h in held_back]
            ):
                raise CheckpointMovedByAnotherWorker
        self.store.notify_commit()

    async def _handle_event_batch(
        self, new_rows: Sequence[EventRow], held_back: Sequence[HeldBackEvent], dead_subjects: frozenset[str]
    ) -> _EventHandlerBatchOutcome:
        pending_rows = sorted(
            [*await self.store.read_events_at_positions([h.global_position for h in held_back]), *new_rows],
            key=lambda r: r.global_position,
        )
        held_positions = {h.global_position for h in held_back}
        failures: dict[UUID, EventHoldBackRequest | None] = {}
        while True:
            with suppress(_EventBatchMustRestart):
                return await self._try_handling_event_batch(pending_rows, held_positions, dead_subjects, failures)

    async def _try_handling_event_batch(
        self,
        pending_rows: Sequence[EventRow],
        held_positions: set[EventStorePosition],
        dead_subjects: frozenset[str],
        failures: dict[UUID, EventHoldBackRequest | None],
    ) -> _EventHandlerBatchOutcome:
        outcome, blocked = _EventHandlerBatchOutcome(await self.begin_work()), set(dead_subjects)
        batch_time = outcome.work.now
        async for row in _iter_with_loaded_subjects(outcome.work, pending_rows, blocked):
            subject, outcome.work.now = row.subject or "", self.choose_time(batch_time, row.data)
            if subject in blocked:
                if row.global_position not in held_positions:
                    outcome.holds.append(EventHoldBackRequest(subject, row.global_position, row.id))
            elif hold := failures.get(row.id) or await self._react_to_event(outcome.work, row, failures):
                outcome.holds.append(hold)
                blocked.add(subject)
            elif row.global_position in held_positions:
                outcome.released.append(row.global_position)
        outcome.blocked_subjects = dead_subjects & {h.subject for h in outcome.holds}
        return outcome

    async def _react_to_event(
        self, work: UnitOfWork, row: EventRow, failures: dict[UUID, EventHoldBackRequest | None]
    ) -> EventHoldBackRequest | None:
        """Run the event handler (reaction) for one event, and return None on success.

        On failure, return a request to hold the event back, and also record it in `failures`.
        """
        work.cause, work.correlation = row.id, json.loads(row.meta).get("correlation", "")
        row_count_before = len(work.pending_rows)
        try:
            with trace_event_handler(work, row):
                await self.reactions[row.type](work, row)
                await work.require_events_loaded_before_write()
        except EventDependencyMissing as waiting:
            hold = EventHoldBackRequest(row.subject or "", row.global_position, row.id, awaits=waiting.awaits)
        except (*TRANSIENT_ERRORS, Conflict):
            raise
        except Exception as error:
            # a commit between two of its reads may be the cause: retry once with fresh data
            if row.id not in failures:
                failures[row.id] = None
                raise _EventBatchMustRestart from error
            log_failure("reaction-failed", error, service=self.store.service, event=row.id, type=row.type)
            hold = EventHoldBackRequest(
                row.subject or "", row.global_position, row.id, error=held_events.describe_error(error)
            )
        else:
            return None
        failures[row.id] = hold
        if work.has_changes(row_count_before):
            raise _EventBatchMustRestart
        return hold

    async def _write_event_handler_results(self, connection: DbConnection, outcome: _EventHandlerBatchOutcome) -> None:
        if outcome.work.pending_rows:
            await append_event_batches(connection, [outcome.work.build_append_batch()])
        if not await held_events.lock_dead_letters(connection, self.name, outcome.blocked_subjects):
            raise CheckpointMovedByAnotherWorker
        await held_events.save_held_back_events(connection, self.name, outcome.holds)
        if outcome.released and not await held_events.release_held_back_events(connection, self.name, outcome.released):
            raise CheckpointMovedByAnotherWorker


async def _iter_with_loaded_subjects(
    work: UnitOfWork, rows: Sequence[EventRow], blocked: set[str]
) -> AsyncIterator[EventRow]:
    """New events come in parts, but one of them can release any number of held ones."""
    subjects = {row.subject for row in rows if row.subject} - blocked
    if len(subjects) <= chunks.MAX_CASES_IN_MEMORY:
        await work.prefetch_events(subjects)
        for row in rows:
            await give_way(len(subjects))
            yield row
        return
    async for chunk in chunks.iter_releasing_chunks(work, rows):
        await work.prefetch_events({row.subject for row in chunk if row.subject} - blocked)
        for row in chunk:
            yield row
