"""Run a service's projections and event handlers (reactions) from a single read of the event store.

All read models are updated first and committed together with their checkpoints. The event handlers run afterwards.

Why: docs/decisions/0026-share-one-subscription-per-service.md
"""

import functools
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from typing import Any

from pydantic_core import to_json

from shared.contracts.intake import ApplicantErased
from shared.kernel.commands import cache as cache_module
from shared.kernel.commands.chunks import split_into_chunks
from shared.kernel.projections.fold import JsonRows
from shared.kernel.projections.overtaking import Lookahead, find_bulk_commands
from shared.kernel.projections.projection import (
    INSERT_ROWS_SQL,
    ProjectionInput,
    Projector,
    load_projection_contexts,
)
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.kernel.projections.shortcut import Shortcuts, SteadyEventFinder, take_shortcuts
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.priority import work_without_pauses
from shared.kernel.store.event_store import PERSON_ERASED_NOTIFY_PAYLOAD, EventRow, EventStore
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.batch_parts import split_batch
from shared.kernel.subscriptions.held_events import EventHoldBackRequest, HeldBackEvent
from shared.kernel.subscriptions.pacing import BatchPacer
from shared.kernel.subscriptions.reactions import EventHandlerRunner
from shared.kernel.subscriptions.subscription import (
    CheckpointMovedByAnotherWorker,
    SubscriptionBatch,
    commit_handler_results_and_checkpoint,
    get_or_create_checkpoint,
    run_subscriptions,
)
from shared.telemetry.spans import (
    EventSpanSpec,
    cache_application_numbers_from_events,
    is_exporting_spans,
    is_recording_spans,
    mark_span_failed,
    trace_events,
)

MOVE_CHECKPOINTS_SQL = """with ready as (
  select from cursors now join cursors seen on now.name = seen.name and now.xmin = seen.xmin
  where now.name = any((select $1::text[])::text[]) and now.tx = $2 and now.position = $3
    and now.xmin::text = coalesce($8::json ->> now.name, now.xmin::text) for update of now
), moved as (
  update cursors set tx = $4, position = $5
  where name = any((select $1::text[])::text[]) and (select count(*) = cardinality($1::text[]) from ready) returning true
), released as (
  delete from held using unnest((select $6::text[]), (select $7::text[])) folded(reader, subject)
  where (held.reader, held.subject) = (folded.reader, folded.subject) and exists(select from moved)
)"""
"""SQL that moves the checkpoints of several subscriptions: either all of them or none.

More SQL is appended to write the read model rows. That part writes nothing if the checkpoints did not move.

Every writer of read model rows also updates the checkpoint's row, even if the position stays the same. This SQL
compares that row's version (`xmin`) to detect a concurrent writer. If rows were derived from stored ones, it also
compares the version at which those were read.

The subselects hide the arrays' lengths from the planner, which would otherwise plan the statement every time.
"""
REPLACE_READ_MODEL_ROWS_SQL = """, gone_{view} as (
  delete from views.{view} where subject = any((select ${gone}::text[])::text[]) and exists(select from moved)
  returning true
), come_{view} as (
  {insert} where exists(select from moved) and (select count(*) from gone_{view}) >= 0
)"""
"""SQL that deletes some rows of one read model and inserts new ones.

Its `count` forces the delete to run before the insert.
"""


@dataclass(frozen=True, slots=True)
class _ReadModelChange:
    """New rows for one read model. They replace all old rows of the same subjects, such as applications."""

    projection_name: str
    deleted_subjects: list[str] = field(default_factory=list)
    json_rows: JsonRows = field(default_factory=list)
    folded_subjects: list[str] = field(default_factory=list)
    holds: list[EventHoldBackRequest] = field(default_factory=list)
    checkpoint_version: str | None = None

    def add_shortcuts(self, taken: Shortcuts) -> _ReadModelChange:
        return replace(
            self,
            deleted_subjects=[*self.deleted_subjects, *taken.rows_by_subject],
            json_rows=[*self.json_rows, *(row for rows in taken.rows_by_subject.values() for row in rows)],
            checkpoint_version=taken.checkpoint_version,
        )


async def run_projections(
    projectors: Sequence[Projector],
    reactor: EventHandlerRunner | None = None,
    pacer: BatchPacer | None = None,
    find_steady: SteadyEventFinder | None = None,
) -> None:
    """Keep the read models up to date, and run the event handlers (reactions) after each batch of events.

    An error in any of them stops all. All projections must use the same event filter.
    """
    for projector in projectors:
        await ensure_read_model_built(projector)
    names = [*(projector.projection.name for projector in projectors), *([reactor.name] if reactor else [])]
    store, event_filter = projectors[0].store, projectors[0].projection.event_filter
    processor = _BatchProcessor(store, projectors, reactor, find_steady, Lookahead(store, event_filter))
    await run_subscriptions(store, names, processor.process_batch, event_filter=event_filter, pacer=pacer)


@dataclass(frozen=True, slots=True)
class _BatchProcessor:
    store: EventStore
    projectors: Sequence[Projector]
    reactor: EventHandlerRunner | None
    find_steady: SteadyEventFinder | None
    lookahead: Lookahead

    async def process_batch(self, batch: SubscriptionBatch) -> None:
        """Only bulk commands' events give way. People wait for the others, however many there are."""
        for part in split_batch(batch, self._find_subject_to_load):
            bulk = find_bulk_commands(part.rows)
            with nullcontext() if bulk else work_without_pauses():
                await self._process_part(part)
            with work_without_pauses():
                await self._fold_overtaking_events(part, bulk)

    def _find_subject_to_load(self, row: EventRow) -> str | None:
        if self.reactor and self.reactor.reacts_to(row):
            return row.subject
        return next(filter(None, (p.projection.find_subject_to_update(row) for p in self.projectors)), None)

    def _select_projectors(self, batch: SubscriptionBatch) -> list[Projector]:
        return [projector for projector in self.projectors if projector.projection.name in batch.names]

    async def _find_steady_subjects(
        self, rows: Sequence[EventRow], held_back: Sequence[HeldBackEvent]
    ) -> Mapping[str, Any]:
        must_fold = {None, *self.lookahead.subjects_ahead, *(held.subject for held in held_back)}
        subjects = set(map(self._find_subject_to_load, rows)) - must_fold
        wanted = [row for row in rows if row.subject in subjects]
        return (
            await self.find_steady(self.store, self.projectors[0].vault, wanted) if self.find_steady and wanted else {}
        )

    async def _process_part(self, batch: SubscriptionBatch) -> None:
        store, reactor = self.store, self.reactor
        held_back = (
            await held_events.find_held_back_events_to_recheck(
                store, batch.names, held_events.get_event_and_subject_ids(batch.rows)
            )
            if batch.has_held_events
            else []
        )
        steady = await self._find_steady_subjects(batch.rows, held_back)
        unsteady = [row for row in batch.rows if row.subject not in steady]
        reacting = reactor and reactor.name in batch.names and reactor.has_events_to_handle(unsteady, held_back)
        projectors = self._select_projectors(batch)
        if names := [projector.projection.name for projector in projectors] if reacting else batch.names:
            await _apply_batch_to_read_models(store, projectors, replace(batch, names=names), held_back, steady)
        if reactor and reacting:
            effect = await reactor.react_to_events(unsteady, held_back)
            await commit_handler_results_and_checkpoint(store, replace(batch, names=[reactor.name]), effect)
        if any(row.type == ApplicantErased.name() for row in batch.rows):
            cache_module.clear_cache()
            store.pending_notifications.add(PERSON_ERASED_NOTIFY_PAYLOAD)
            store.notify_commit(has_new_events=False)

    async def _fold_overtaking_events(self, handled: SubscriptionBatch, bulk: set[str]) -> None:
        """The checkpoints stay where they are."""
        projectors = self._select_projectors(handled)
        rows = await self.lookahead.find_overtaking_events(handled, bulk) if projectors else []
        if changes := await _compute_read_model_changes(projectors, rows, [], {}) if rows else []:
            names = [projector.projection.name for projector in projectors]
            await _commit_read_model_changes(
                self.store, SubscriptionBatch(names, handled.last, handled.last, []), changes
            )
            self.store.notify_commit(has_new_events=False)


async def _apply_batch_to_read_models(
    store: EventStore,
    projectors: Sequence[Projector],
    batch: SubscriptionBatch,
    held_back: Sequence[HeldBackEvent],
    steady: Mapping[str, Any],
) -> None:
    """Update these read models with a batch of events, and move the subscriptions' checkpoints in the same commit."""
    updates = list(_list_traced_updates(projectors, batch.rows)) if is_recording_spans() else []
    with trace_events(EventSpanSpec(row, f"view {', '.join(views)} {row.type}") for row, views in updates) as spans:
        changes = await _compute_read_model_changes(projectors, batch.rows, held_back, steady)
        await _commit_read_model_changes(store, batch, changes)
        for name, hold in ((c.projection_name, hold) for c in changes for hold in c.holds):
            for (_, subjects_by_view), span in zip(updates, spans, strict=True):
                if hold.error and subjects_by_view.get(name) == hold.subject:
                    mark_span_failed(span, hold.error.partition(" ")[0])
    if changes:
        store.notify_commit(has_new_events=False)


def _list_traced_updates(
    projectors: Sequence[Projector], rows: Iterable[EventRow]
) -> Iterator[tuple[EventRow, dict[str, str]]]:
    """Yield an event and its subject by read model for each span. Only a collector gets one span per read model."""
    views = [projector.projection for projector in projectors]
    for row in rows:
        subjects = {v.name: subject for v in views if (subject := v.find_subject_to_update(row))}
        if is_exporting_spans():
            yield from ((row, {name: subject}) for name, subject in subjects.items())
        elif subjects:
            yield row, subjects


async def recompute_read_model_rows(projector: Projector, subject: str) -> None:
    """Recompute the read model rows of one subject, such as an application.

    Raises CheckpointMovedByAnotherWorker, after which the caller should retry.
    """
    store, name = projector.store, projector.projection.name
    after = await get_or_create_checkpoint(store, name)
    await _commit_read_model_changes(
        store,
        SubscriptionBatch([name], after, after, []),
        await _compute_rows_per_projection([projector], {name: {subject}}, {name: set()}),
    )


async def _compute_read_model_changes(
    projectors: Sequence[Projector],
    rows: Sequence[EventRow],
    held_back: Sequence[HeldBackEvent],
    steady: Mapping[str, Any],
) -> list[_ReadModelChange]:
    subjects_by_projection, erased_by_projection = dict[str, set[str]](), dict[str, set[str]]()
    shortcuts: dict[str, Shortcuts] = {}
    for projector in projectors:
        view = projector.projection
        erased_by_projection[view.name] = await projector.find_subjects_of_erased_persons(rows)
        subjects_by_projection[view.name] = erased_by_projection[view.name] | {
            h.subject for h in held_back if h.subscription == view.name
        }
        if view.find_dependents:
            subjects_by_projection[view.name] |= await view.find_dependents(projector.store, rows)
        changed = {subject for r in rows if (subject := view.find_subject_to_update(r))}
        if steady and view.on_steady:
            candidates = {s: steady[s] for s in changed - subjects_by_projection[view.name] if s in steady}
            shortcuts[view.name] = await take_shortcuts(projector.store, view.name, view.on_steady, candidates)
            changed -= shortcuts[view.name].subjects
        subjects_by_projection[view.name] |= changed
    folded = await _compute_rows_per_projection(
        [p for p in projectors if subjects_by_projection[p.projection.name]],
        subjects_by_projection,
        erased_by_projection,
    )
    changes = {change.projection_name: change for change in folded}
    for name, taken in shortcuts.items():
        if taken.rows_by_subject:
            changes[name] = changes.get(name, _ReadModelChange(name)).add_shortcuts(taken)
    return list(changes.values())


async def _compute_rows_per_projection(
    projectors: Sequence[Projector],
    subjects_by_projection: Mapping[str, set[str]],
    erased_by_projection: Mapping[str, set[str]],
) -> list[_ReadModelChange]:
    """Compute each projection's new read model rows for the given subjects, such as applications.

    If the computation fails for a subject, its old rows stay, unless they hold the data of an erased person.
    """
    changes = {p.projection.name: _ReadModelChange(p.projection.name) for p in projectors}
    # One event, such as a late edition, can release any number of held subjects.
    for chunk in split_into_chunks(sorted(set[str]().union(*subjects_by_projection.values()))):
        stored_events = await projectors[0].load_events(chunk)
        cache_application_numbers_from_events(row for rows in stored_events.values() for row in rows)
        events_per_projector = [
            p.keep_event_groups_relevant_to_projection(
                {s: rows for s, rows in stored_events.items() if s in subjects_by_projection[p.projection.name]}
            )
            for p in projectors
        ]
        contexts = await load_projection_contexts(projectors, events_per_projector)
        for projector, events_by_subject in zip(projectors, events_per_projector, strict=True):
            json_rows, holds = await projector.compute_read_model_rows(
                ProjectionInput(events_by_subject, contexts[projector.projection.prepare])
            )
            changes[projector.projection.name].json_rows.extend(json_rows)
            changes[projector.projection.name].holds.extend(holds)
    for name, change in changes.items():
        change.folded_subjects.extend(sorted(subjects_by_projection[name] - {h.subject for h in change.holds}))
        change.deleted_subjects.extend(sorted(erased_by_projection[name].union(change.folded_subjects)))
    return list(changes.values())


async def _commit_read_model_changes(
    store: EventStore, batch: SubscriptionBatch, changes: Sequence[_ReadModelChange]
) -> None:
    """Write the read model rows and the checkpoints in one statement. Raises CheckpointMovedByAnotherWorker."""
    released = [(c.projection_name, subject) for c in changes for subject in c.folded_subjects]
    subscriptions, subjects = [r[0] for r in released], [r[1] for r in released]
    rows = [part for c in changes for part in (c.deleted_subjects, f"[{','.join(c.json_rows)}]")]
    versions = to_json({c.projection_name: c.checkpoint_version for c in changes}).decode()
    statement, has_holds = (
        _build_read_model_update_sql(tuple(c.projection_name for c in changes)),
        any(c.holds for c in changes),
    )
    failpoints.trigger_test_failpoint("follower: before effect")
    async with store.pool.acquire() as connection, connection.transaction() if has_holds else nullcontext():
        if not await connection.fetchval(
            statement, batch.names, *batch.after, *batch.last, subscriptions, subjects, versions, *rows
        ):
            raise CheckpointMovedByAnotherWorker
        for change in changes:
            await held_events.save_held_back_events(connection, change.projection_name, change.holds)
        failpoints.trigger_test_failpoint("follower: before commit")
    failpoints.trigger_test_failpoint("follower: committed")


@functools.cache
def _build_read_model_update_sql(projection_names: tuple[str, ...]) -> str:
    parts = [MOVE_CHECKPOINTS_SQL]
    for number, view in enumerate(projection_names):
        subjects_param, rows_param = 9 + 2 * number, 10 + 2 * number
        parts.append(
            REPLACE_READ_MODEL_ROWS_SQL.format(
                view=view,
                gone=subjects_param,
                insert=INSERT_ROWS_SQL.format(table=f"views.{view}", rows=f"${rows_param}"),
            )
        )
    return f"{''.join(parts)} select exists(select from moved)"
