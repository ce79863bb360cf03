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
)
from shared.calendar.today import end_of_day
from shared.kernel.store.event_store import EventRow, EventStore

SELECT_CHECKPOINT_VERSIONS_SQL = (
    "select string_agg(xmin::text, ' ' order by name) from cursors where name in ('queue', 'deputies')"
)
"""Changes whenever either read model does, because every writer of their rows also updates the checkpoint's row."""
TASK_COLUMNS_SQL = """office, role, holder, parties, digest, first, earliest, due, missed,
  row_number() over (order by first, subject, step, part) as rank"""
IS_VISIBLE_SQL = "(escalated_at is null or missed < $6)"
SUMMARISE_LANES_SQL = f"""select office, role, holder, escalated_at,
  case when (select jsonb_object($5::text[], $5::text[])) ?| parties then parties end as parties,
  coalesce(sum(digest * (1 + (first < $6)::int + (earliest < $6)::int + ((due < $6) is true)::int))
    filter (where {IS_VISIBLE_SQL} and rank <= {FIRST_PAGE_SIZE}), 0) as digest,
  count(*) filter (where {IS_VISIBLE_SQL}) as total,
  count(*) filter (where {IS_VISIBLE_SQL} and first < $6) as overdue,
  count(*) filter (where {IS_VISIBLE_SQL} and earliest < $6) as late,
  count(*) filter (where {IS_VISIBLE_SQL} and first >= $6 and first < $7) as today,
  min(least(case when first >= $6 then first end, case when earliest >= $6 then earliest end,
    case when due >= $6 then due end, case when missed >= $6 then missed end, $7)) as valid_until
from (
  select null as escalated_at, task.* from unnest($1::text[], $2::text[], $3::uuid[]) lane(office, role, holder), lateral (
    select {TASK_COLUMNS_SQL} from views.queue q
    where q.office = lane.office and q.role = lane.role and q.holder = lane.holder and not at_sitting) task
  union all select told.provider, task.* from unnest($4::text[]) told(provider), lateral (
    select {TASK_COLUMNS_SQL} from views.queue q where escalated and q.provider = told.provider) task
) task group by 1, 2, 3, 4, 5"""
"""Counts each lane's tasks, and sums the digests of the first ones. A digest is multiplied as the task's deadlines pass.

The tasks of a case to which any of the officials is a party get a row of their own. The officials' keys are looked up
in a JSON object, because `&&` would compare every task with every key.
"""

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
    lanes, day_ends = list({lane for scope in scopes for lane in scope.lanes}), end_of_day(now)
    rows = await store.pool.fetch(
        SUMMARISE_LANES_SQL,
        *([lane[n] for lane in lanes] for n in range(3)),
        list({provider for scope in scopes for provider in scope.escalation_providers}),
        list({key for scope in scopes for key in scope.party_keys}),
        now,
        day_ends,
    )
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
