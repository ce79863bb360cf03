"""Check that every event handler (reaction) wrote its results exactly once: none is duplicated and none is missing."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

import asyncpg

from shared.kernel.checks.catch_up import wait_until_subscriptions_caught_up
from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS, ConsistencyProblem
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.projections.projection import SELECT_PAGE_OF_SUBJECT_IDS_SQL
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore
from shared.kernel.store.read_scope import ReadScope
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing, find_checkpoint

# A reaction writes all of its events in one transaction.
SELECT_EVENTS_HANDLED_TWICE_SQL = """select cause, count(distinct tx) as times from (
    select tx, meta::jsonb ->> 'cause' as cause from events where origin is null and meta like '%"cause"%'
  ) written group by cause having count(distinct tx) > 1 order by cause limit 1000"""
DISABLE_TRANSACTION_TIMEOUT_SQL = "set local transaction_timeout = 0"
SUBJECTS_PER_READ = 10
"""The reactions of this many subjects share what they load."""
RECHECK_ATTEMPTS = 3
RECHECK_DELAY_SECONDS = 0.5


async def find_events_handled_twice(store: EventStore) -> list[ConsistencyProblem]:
    """Report the events whose event handler (reaction) wrote its results more than once.

    The check compares transaction ids, which a restore from backup does not keep. Duplicates from before a restore are
    therefore not found.
    """
    async with store.pool.acquire() as connection, connection.transaction():
        await connection.execute(DISABLE_TRANSACTION_TIMEOUT_SQL)
        await connection.execute(ALLOW_SEQSCAN_SQL)
        rows = await connection.fetch(SELECT_EVENTS_HANDLED_TWICE_SQL, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS)
    return [ConsistencyProblem("effect", r["cause"], f"the event was reacted to {r['times']} times") for r in rows]


async def find_missing_event_handler_results(
    node: ServiceNode, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Report event handlers (reactions) whose results are missing, for one page of subjects such as applications.

    Each handler runs again on a read-only event store. If it tries to write an event, that result was missing. Also
    return the cursor of the next page, or None after the last page.
    """
    reactor = node.event_handler_runner.name
    subjects = (
        [r["subject"] for r in await node.store.pool.fetch(SELECT_PAGE_OF_SUBJECT_IDS_SQL, after, limit)]
        if node.reactions
        else []
    )
    last = subjects[-1] if len(subjects) == limit else None
    if subjects and not await wait_until_subscriptions_caught_up(node.store, reactor):
        return [ConsistencyProblem("effect", reactor, "the subscription lags behind the event store")], None
    held_subjects = {
        h.subject
        for h in await held_events.list_dead_letter_events(node.store, include_deferred=True)
        if h.subscription == reactor
    }
    async with _open_read_only_store(node) as read_only_store:
        problems = await _find_missing_handler_results_by_subject(
            node, read_only_store, [s for s in subjects if s not in held_subjects]
        )
        for _ in range(RECHECK_ATTEMPTS):
            if problems:
                await asyncio.sleep(RECHECK_DELAY_SECONDS)  # the reaction may be just about to run
                problems = await _find_missing_handler_results_by_subject(node, read_only_store, sorted(problems))
    return [
        *await _list_dead_letters_as_consistency_problems(node, subjects),
        *(d for wrong in problems.values() for d in wrong),
    ], last


async def _list_dead_letters_as_consistency_problems(
    node: ServiceNode, subjects: Sequence[str]
) -> list[ConsistencyProblem]:
    dead_letters = [
        h
        for h in await held_events.list_dead_letter_events(node.store)
        if h.subscription == node.event_handler_runner.name and h.subject in set(subjects)
    ]
    return [ConsistencyProblem("effect", str(h.event_id), f"its reaction is parked: {h.error}") for h in dead_letters]


async def _find_missing_handler_results_by_subject(
    node: ServiceNode, store: EventStore, subjects: Sequence[str]
) -> dict[str, list[ConsistencyProblem]]:
    problems_by_subject = {}
    for start in range(0, len(subjects), SUBJECTS_PER_READ):
        chunk = subjects[start : start + SUBJECTS_PER_READ]
        scope = ReadScope()
        work = UnitOfWork(store, node.service, node.vault, await node.clock.now(), read_scope=scope)
        await work.prefetch_events(chunk)
        checkpoint = await find_checkpoint(store, node.event_handler_runner.name) or START_POSITION
        for subject in chunk:
            rows = sorted(scope.subjects[subject], key=lambda row: row.global_position)
            if rows and rows[-1].global_position <= checkpoint:
                problems_by_subject[subject] = await _dry_run_handlers_to_find_missing_results(node, work, rows)
    return {subject: wrong for subject, wrong in problems_by_subject.items() if wrong}


async def _dry_run_handlers_to_find_missing_results(
    node: ServiceNode, reader: UnitOfWork, rows: Sequence[EventRow]
) -> list[ConsistencyProblem]:
    """Run the event handlers (reactions) again for one subject, such as an application, and report missing results.

    If a handler matches several of the subject's events, it runs only for the newest one. A handler's result depends on
    the current state of the case, so running it for older events would add nothing.
    """
    last = {node.reactions[row.type]: row for row in rows if row.type in node.reactions}
    results = [(row, await _describe_missing_event_handler_result(node, reader, row)) for row in last.values()]
    return [ConsistencyProblem("effect", str(row.id), f"{row.type}: {message}") for row, message in results if message]


async def _describe_missing_event_handler_result(node: ServiceNode, reader: UnitOfWork, row: EventRow) -> str:
    work = UnitOfWork(reader.store, node.service, node.vault, reader.now, cause=row.id, read_scope=reader.read_scope)
    try:
        await node.reactions[row.type](work, row)
    except asyncpg.ReadOnlySQLTransactionError:
        return ""  # the reaction deletes documents, so it cannot run without writing
    except TRANSIENT_ERRORS:
        raise
    except EventDependencyMissing:
        return ""
    except Exception as error:
        return f"its reaction fails: {held_events.describe_error(error)}"
    return (
        f"its reaction has not yet written {', '.join(r.type for r in work.pending_rows)}" if work.pending_rows else ""
    )


@asynccontextmanager
async def _open_read_only_store(node: ServiceNode) -> AsyncIterator[EventStore]:
    """Open the service's event store over read-only connections."""
    separator = "&" if "?" in node.store.dsn else "?"
    store = await EventStore(
        node.store.service, f"{node.store.dsn}{separator}default_transaction_read_only=on", pool_size=2
    ).open()
    try:
        yield store
    finally:
        await store.close()
