"""Find events that were lost, duplicated, altered, reordered or stuck, using the event stores and the clients'
responses.

Each check returns one line per problem, so an empty result means no damage.
"""

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any
from uuid import UUID

from shared.contracts.topics import READERS, is_read_by
from shared.kernel.checks.stream_integrity import find_event_stream_integrity_problems
from shared.kernel.node import ServiceNode
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.subscription import find_checkpoint
from shared.transport.dead_letters import list_dead_letters
from tests.faults.journal import SentCommand
from tests.support.aggregate_read_models import (
    are_read_models_of_aggregates_current,
    list_read_models_of_integration_events,
)

SELECT_ALL_EVENTS_SQL = "select * from events order by tx, position"
COUNT_EVENTS_SQL = "select count(*) from events"
SELECT_READ_MODEL_SQL = "select to_jsonb(v)::text as row from views.{} v order by 1"

EventsByService = Mapping[str, Sequence[EventRow]]
"""All events in each service's store, in order."""


async def find_damage(stores: Mapping[str, EventStore], commands: Iterable[SentCommand] = ()) -> list[str]:
    """Return every problem in these services' event stores, checked together."""
    rows: EventsByService = {
        service: await store.pool.fetch(SELECT_ALL_EVENTS_SQL) for service, store in stores.items()
    }
    problems = [line for service in rows for line in check_streams_complete(service, rows[service])]
    problems += [*check_copies(rows), *check_acknowledged(rows, commands), *check_single_effects(rows)]
    return problems + [line for store in stores.values() for line in await list_stuck(store)]


def check_streams_complete(service: str, rows: Sequence[EventRow]) -> Iterator[str]:
    """Yield gaps, duplicates and broken hash chains in streams, and own events that are stored out of order."""
    for problem in find_event_stream_integrity_problems(sorted(rows, key=lambda r: (r.stream, r.version))):
        yield f"{service}: {problem.subject}: {problem.what}"
    for name, count in Counter(name for r in rows for name in (f"{r.stream}@{r.version}", f"fact {r.id}")).items():
        if count > 1:
            yield f"{service}: {name} stands there {count} times"


def check_copies(events_by_service: EventsByService) -> Iterator[str]:
    """Yield every integration event that a receiving service lacks, has altered, or has although its owner does not."""
    for source in events_by_service:
        published = [r for r in events_by_service[source] if r.subject is not None and r.origin is None]
        for reader in READERS[source]:
            if reader in events_by_service:
                own = {r.id: _get_comparable_fields(r) for r in published if is_read_by(reader, source, r.type)}
                yield from _compare_copies(
                    source, own, reader, {r.id: r for r in events_by_service[reader] if r.origin == source}
                )


def _compare_copies(
    source: str, own: Mapping[UUID, object], reader: str, received: Mapping[UUID, EventRow]
) -> Iterator[str]:
    yield from (f"{reader} lacks {source}'s fact {id}" for id in own.keys() - received.keys())
    yield from (f"{reader} has a fact {id} that {source} doesn't know" for id in received.keys() - own.keys())
    yield from (
        f"{reader} has {source}'s fact {id} changed"
        for id, r in received.items()
        if own.get(id) != _get_comparable_fields(r)
    )


def check_acknowledged(events_by_service: EventsByService, commands: Iterable[SentCommand]) -> Iterator[str]:
    """Yield each command that was never acknowledged, or whose acknowledged event is missing or was written by another
    command.
    """
    rows_by_token = {(s, f"{r.stream}@{r.version}"): r for s, rows in events_by_service.items() for r in rows}
    for command in commands:
        if command.id is None:
            yield f"{command.route} was never acknowledged ({command.key})"
        elif command.after:
            row = rows_by_token.get((command.after.partition(":")[0], command.after))
            if row is None:
                yield f"{command.route} was acknowledged with {command.after}, which is lost"
            elif _parse_meta(row).get("correlation") != command.key:
                yield f"{command.route} was acknowledged with {command.after}, which another command wrote"


def check_single_effects(events_by_service: EventsByService) -> Iterator[str]:
    """Yield each command (by correlation id) or reaction (by cause) that wrote in more than one transaction."""
    written: dict[tuple[str, str, str], set[int]] = {}
    for service, rows in events_by_service.items():
        for row in (r for r in rows if r.origin is None):
            meta = _parse_meta(row)
            source_key = ("reaction to", meta["cause"]) if "cause" in meta else ("command", meta.get("correlation", ""))
            written.setdefault((service, *source_key), set()).add(row.tx)
    for (service, kind, name), transactions in written.items():
        if len(transactions) > 1 and name:
            yield f"{service}: {kind} {name} took effect {len(transactions)} times"


async def list_stuck(store: EventStore) -> list[str]:
    """Describe the events that subscriptions hold back, and the dead-lettered records."""
    held_lines = [
        f"{store.service}: {h.subscription} holds back {h.event_id}: {h.error or h.awaits}"
        for h in await held_events.list_dead_letter_events(store, True)
    ]
    return held_lines + [
        f"{store.service}: a record of {p.location.topic} is parked: {p.reason}" for p in await list_dead_letters(store)
    ]


async def check_read_models(node: ServiceNode) -> list[str]:
    """Rebuild each read model, and report those whose rows changed."""
    problems = []
    for projector in node.read_model_projectors:
        before = await _read_rows(node.store, projector.projection.name)
        await rebuild_read_model(projector)
        if before != await _read_rows(node.store, projector.projection.name):
            problems.append(f"{node.service.name}: the view {projector.projection.name} wasn't what its facts say")
    return problems


async def list_lagging(nodes: Mapping[str, ServiceNode]) -> list[str]:
    """Report the copies, reactions and projections that have not caught up yet.

    The stores cannot be read at the same instant, so any write during the check also counts as lag. Otherwise a
    reaction's events could be missed.
    """
    events_by_service: EventsByService = {
        name: await node.store.pool.fetch(SELECT_ALL_EVENTS_SQL) for name, node in nodes.items()
    }
    problems = list(check_copies(events_by_service))
    for name, node in nodes.items():
        last = max(
            (r.global_position for r in events_by_service[name] if r.subject is not None), default=START_POSITION
        )
        for reader in [
            *list_read_models_of_integration_events(node),
            *([node.event_handler_runner.name] if node.reactions else []),
        ]:
            if (await find_checkpoint(node.store, reader) or START_POSITION) < last:
                problems.append(f"{name}: {reader} is behind")
        if not await are_read_models_of_aggregates_current(node):
            problems.append(f"{name}: a read model of aggregates is behind")
    for name, node in nodes.items():
        if await node.store.pool.fetchval(COUNT_EVENTS_SQL) != len(events_by_service[name]):
            problems.append(f"{name} goes on writing")
    return problems


async def count_own_events(stores: Mapping[str, EventStore]) -> dict[str, int]:
    """Return the number of each service's own events."""
    return {
        s: await store.pool.fetchval("select count(*) from events where origin is null") for s, store in stores.items()
    }


def count_damage_by_kind(problems: list[str]) -> dict[str, int]:
    """Count the problem descriptions by kind of damage."""
    kinds = {
        "lost": ("lacks", "is lost", "never acknowledged", "missing after version", "has not arrived", "is missing"),
        "doubled": ("times",),
        "out_of_order": ("earlier version", "is out of order"),
        "stuck": ("holds back", "is parked", "is stuck"),
    }
    counts = dict.fromkeys((*kinds, "otherwise"), 0)
    for line in problems:
        matching = [kind for kind, words in kinds.items() if any(word in line for word in words)]
        # "stuck" wins, because its description quotes an error, which may contain any words.
        counts["stuck" if "stuck" in matching else next(iter(matching), "otherwise")] += 1
    return counts


async def _read_rows(store: EventStore, projection_name: str) -> list[str]:
    return [r["row"] for r in await store.pool.fetch(SELECT_READ_MODEL_SQL.format(projection_name))]


def _get_comparable_fields(row: EventRow) -> tuple[object, ...]:
    return row.id, row.stream, row.version, row.subject, row.type, row.data, row.meta, row.at


def _parse_meta(row: EventRow) -> dict[str, Any]:
    meta: dict[str, Any] = json.loads(row.meta)
    return meta
