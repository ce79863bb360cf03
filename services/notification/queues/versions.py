"""The versions of many officials' work queues, read together.

A version covers what the first page shows: the most urgent tasks and the counts. It is computed from them alone, so every
process gets the same one.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from services.notification.queues.my_work import FIRST_PAGE_SIZE
from services.notification.queues.projections import (
    MAX_TASKS_TO_COUNT,
    OfficeRoleTaskSelector,
    TaskCounts,
    WorkQueueFilter,
    summarise_lanes,
)
from shared.calendar.today import end_of_day
from shared.kernel.store.event_store import EventRow, EventStore

SELECT_CHECKPOINT_VERSIONS_SQL = (
    "select string_agg(xmin::text, ' ' order by name) from cursors where name in ('queue', 'deputies')"
)
"""Changes whenever either read model does, because every writer of their rows also updates the checkpoint's row."""

QueueVersion = frozenset[tuple[OfficeRoleTaskSelector, int]]
"""A number for each lane in which the queue has tasks."""


class QueueVersions(NamedTuple):
    """One version for each requested queue. Without a commit, they stay the same until the legal time `valid_until`."""

    versions: list[QueueVersion]
    valid_until: datetime


async def fetch_read_model_marker(store: EventStore) -> str:
    """Return a text that stays the same for as long as the tasks and the deputies do."""
    return str(await store.pool.fetchval(SELECT_CHECKPOINT_VERSIONS_SQL))


async def fetch_queue_versions(store: EventStore, scopes: Sequence[WorkQueueFilter], now: datetime) -> QueueVersions:
    """Read the versions of these queues in one statement, without the tasks that are done at sittings."""
    day_ends = end_of_day(now)
    rows = await summarise_lanes(store, scopes, now, day_ends, FIRST_PAGE_SIZE)
    sums = defaultdict[OfficeRoleTaskSelector | str, list[EventRow]](list)
    for row in rows:
        sums[row["escalated_at"] or _get_lane(row)].append(row)
    valid_until = min((row["valid_until"] for row in rows), default=day_ends)
    return QueueVersions([_build_version(scope, sums) for scope in scopes], valid_until)


def format_queue_version(version: QueueVersion) -> str:
    return f"{sum(number for _, number in version):x}"


def _build_version(scope: WorkQueueFilter, sums: Mapping[OfficeRoleTaskSelector | str, list[EventRow]]) -> QueueVersion:
    lanes, party_keys = set(scope.lanes), set(scope.party_keys)
    own = [row for lane in lanes for row in sums.get(lane, ())]
    escalated = [row for at in scope.escalation_providers for row in sums.get(at, ()) if _get_lane(row) not in lanes]
    visible = defaultdict[OfficeRoleTaskSelector, list[EventRow]](list)
    for row in own + escalated:
        if row["total"] and party_keys.isdisjoint(row["parties"] or ()):
            visible[_get_lane(row)].append(row)
    return frozenset((lane, _compute_lane_number(rows)) for lane, rows in visible.items())


def _compute_lane_number(rows: Sequence[EventRow]) -> int:
    counts = 0
    for name in TaskCounts._fields:
        counts = counts * (MAX_TASKS_TO_COUNT + 1) + min(sum(row[name] for row in rows), MAX_TASKS_TO_COUNT)
    return counts + sum(int(row["digest"]) for row in rows)


def _get_lane(row: EventRow) -> OfficeRoleTaskSelector:
    return OfficeRoleTaskSelector(row["office"], row["role"], row["holder"])
