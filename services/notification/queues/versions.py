"""The versions of many officials' work queues, read together.

A version covers what the first page shows: the most urgent tasks and the counts. It is computed from them alone, so every
process gets the same one.
"""

from collections import defaultdict
from collections.abc import Sequence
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
    rows = await summarise_lanes(store, scopes, now, end_of_day(now), FIRST_PAGE_SIZE)
    rows_by_queue = defaultdict[int | None, list[EventRow]](list)
    for row in rows:
        rows_by_queue[row["queue"]].append(row)
    return QueueVersions([_build_version(rows_by_queue[queue]) for queue in range(len(scopes))], rows[0]["valid_until"])


def format_queue_version(version: QueueVersion) -> str:
    return f"{sum(number for _, number in version):x}"


def _build_version(rows: Sequence[EventRow]) -> QueueVersion:
    return frozenset(
        (OfficeRoleTaskSelector(row["office"], row["role"], row["holder"]), _compute_lane_number(row)) for row in rows
    )


def _compute_lane_number(row: EventRow) -> int:
    counts = 0
    for name in TaskCounts._fields:
        counts = counts * (MAX_TASKS_TO_COUNT + 1) + min(row[name], MAX_TASKS_TO_COUNT)
    return counts + int(row["digest"])
