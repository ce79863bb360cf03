"""Compares each stored snapshot with a replay of its stream."""

from collections.abc import Sequence

from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.commands.cache import find_person_ids_in_events
from shared.kernel.node import ServiceNode

SELECT_STREAMS_SQL = "select stream from snapshots where stream > $1 order by stream limit $2"
DIFFERS_MESSAGE = "the snapshot does not match its events"


async def compare_snapshots_with_events(
    node: ServiceNode, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Return the differences in one page of streams, and the cursor of the next page, or None after the last."""
    streams = [row["stream"] for row in await node.store.pool.fetch(SELECT_STREAMS_SQL, after, limit)]
    problems = [
        ConsistencyProblem("view", f"snapshots/{stream}", DIFFERS_MESSAGE)
        for stream in await _find_wrong_snapshots(node, streams)
    ]
    return problems, streams[-1] if len(streams) == limit else None


async def _find_wrong_snapshots(node: ServiceNode, streams: Sequence[str]) -> list[str]:
    """Only a snapshot that a command would use can be wrong."""
    snapshots, registry = node.service.snapshots, node.service.event_registry
    stored = await snapshots.fetch(node.store.pool, streams)
    events = await node.store.read_streams(one.stream for one in stored) if stored else []
    keys = await node.vault.load_keys(find_person_ids_in_events(events).union(one.person for one in stored))
    wrong = []
    for one in stored:
        if snapshot := snapshots.unseal(one, keys):
            rows = [row for row in events if row.stream == one.stream][: snapshot.aggregate.version]
            is_usable = snapshot.is_valid_for(rows[-1:], keys)
            if is_usable and vars(registry.replay(type(snapshot.aggregate), rows, keys)) != vars(snapshot.aggregate):
                wrong.append(one.stream)
    return wrong
