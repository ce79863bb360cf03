"""The versions of many officials' work queues, read together.

A version is the sum of the digests of the queue's tasks, so every process computes the same one. A task's digest is
multiplied as its deadlines come and pass.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from services.notification.queues.projections import OfficeRoleTaskSelector, WorkQueueFilter
from shared.calendar.today import end_of_day
from shared.kernel.store.event_store import EventRow, EventStore

SELECT_CHECKPOINT_VERSIONS_SQL = (
    "select string_agg(xmin::text, ' ' order by name) from cursors where name in ('queue', 'deputies')"
)
"""Changes whenever either read model does, because every writer of their rows also updates the checkpoint's row."""
TASK_COLUMNS_SQL = "office, role, holder, parties, digest, first, earliest, due, missed"
SUM_TASK_DIGESTS_SQL = f"""select office, role, holder, escalated_at,
  case when exists(select from unnest(parties) party where party in (select unnest($5::text[]))) then parties end as parties,
  coalesce(sum(digest * (1 + (first < $7)::int + (first < $6)::int + (earliest < $6)::int + ((due < $6) is true)::int))
    filter (where escalated_at is null or missed < $6), 0) as digest,
  min(least(case when first >= $6 then first end, case when earliest >= $6 then earliest end,
    case when due >= $6 then due end, case when missed >= $6 then missed end, $7)) as valid_until
from (
  select null as escalated_at, task.* from unnest($1::text[], $2::text[], $3::uuid[]) lane(office, role, holder), lateral (
    select {TASK_COLUMNS_SQL} from views.queue q
    where q.office = lane.office and q.role = lane.role and q.holder = lane.holder and not at_sitting offset 0) task
  union all select provider, {TASK_COLUMNS_SQL} from views.queue where escalated and provider = any($4::text[])
) task group by 1, 2, 3, 4, 5"""
"""Sums the tasks of each lane. Those of a case to which any of the officials is a party are summed apart."""

QueueVersion = frozenset[tuple[OfficeRoleTaskSelector, int]]
"""The sum of a queue's digests in each of its lanes."""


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
        SUM_TASK_DIGESTS_SQL,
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
    return f"{sum(digest for _, digest in version):x}"


def _build_version(scope: WorkQueueFilter, sums: Mapping[OfficeRoleTaskSelector | str, list[EventRow]]) -> QueueVersion:
    lanes, party_keys = set(scope.lanes), set(scope.party_keys)
    own = [row for lane in lanes for row in sums.get(lane, ())]
    escalated = [row for at in scope.escalation_providers for row in sums.get(at, ()) if _get_lane(row) not in lanes]
    digests = Counter[OfficeRoleTaskSelector]()
    for row in own + escalated:
        if row["digest"] and party_keys.isdisjoint(row["parties"] or ()):
            digests[_get_lane(row)] += int(row["digest"])
    return frozenset(digests.items())


def _get_lane(row: EventRow) -> OfficeRoleTaskSelector:
    return OfficeRoleTaskSelector(row["office"], row["role"], row["holder"])
