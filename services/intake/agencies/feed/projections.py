"""The database tables of the event feed that outside agencies read, and the functions that create, read and write them.

`views.feed` has the events for agencies. `views.feed_subjects` records, for each subject (such as a case), the event
store position up to which its events have been processed.

Agencies see only the rows up to the feed's checkpoint, although later rows may already exist. No row is ever inserted
before the checkpoint, so an agency cannot miss one.
"""

from collections.abc import Sequence

from pydantic_core import to_json

from services.intake.agencies.feed.fold import FeedRowsResult
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.projections.projection import INSERT_ROWS_SQL
from shared.kernel.projections.sequential import SequentialTables
from shared.kernel.store.event_store import EventStore, EventStorePosition
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.subscription import CheckpointMovedByAnotherWorker, SubscriptionBatch

FEED_NAME = "feed"
FEED_PROJECTION_VERSION = 2
"""Increase this number when a code change alters the feed's rows. The feed is then rebuilt at the next start."""
CREATE_TABLES_SQL = """drop table if exists views.feed, views.feed_subjects;
create table views.feed(
  tx xid8 not null, -- the place: a position in the event store
  position bigint not null,
  time timestamptz not null,
  id uuid not null,
  ordinal int not null, -- among the subject's entries at this place
  subject text collate "C" not null, -- what was folded
  about text not null, -- the event's subject
  channel text collate "C" not null,
  type text not null,
  data json not null, -- without the sum
  key_owner uuid,
  encrypted_sum text,
  derived_with_key uuid -- once this key is erased, the row cannot be computed again
);
create index on views.feed(channel, tx, position);
create index on views.feed(subject);
create table views.feed_subjects(subject text collate "C" primary key, tx xid8 not null, position bigint not null)"""
FEED_TABLES = SequentialTables(FEED_NAME, FEED_PROJECTION_VERSION, CREATE_TABLES_SQL)

SELECT_PAGE_SQL = f"""with built as ({FEED_TABLES.select_checkpoint_sql}), places as materialized (
  select next.* from unnest((select $1::text[])) channels(name), lateral (
    select channel, tx, position from views.feed
    where channel = channels.name and (tx, position) > ((select $2::xid8), (select $3::bigint))
    order by tx, position limit (select $4::int)
  ) next
), page_end as (
  (select tx, position from places order by tx, position offset (select $4::int - 1) limit 1)
  union all select * from built order by tx, position limit 1
)
select page_end.tx as end_tx, page_end.position as end_position, built.tx as built_tx, built.position as built_position,
  entries.*
from built, page_end left join lateral (
  select entry.* from (select distinct * from places where (tx, position) <= (page_end.tx, page_end.position)) p, lateral (
    select * from views.feed where (channel, tx, position) = (p.channel, p.tx, p.position) offset 0
  ) entry
) entries on true order by entries.tx, entries.position, subject, ordinal"""
"""Reads one page of the feed: first the rows' positions from the index, then the rows. Its cost depends only on the page.

The index scans deliberately have no upper bound. After a restore all events share one `tx`, and a scan with an upper
bound may then read them all.
"""
SELECT_STORED_ROWS_SQL = "select to_json(f)::text as row from views.feed f where subject = any($1::text[])"
COUNT_ROWS_SQL = "select count(*) from views.feed"
SELECT_PROCESSED_POSITIONS_SQL = f"""select c.xmin::text as row_version, s.subject, s.tx, s.position
  from cursors c join views using (name) left join views.feed_subjects s on s.subject = any($1::text[])
  where name = '{FEED_NAME}' and form = '{FEED_TABLES.fingerprint}' and c.tx = $2 and c.position = $3"""
MOVE_CHECKPOINT_SQL = (
    f"update cursors set tx = $4, position = $5 where name = '{FEED_NAME}'"
    " and xmin::text = $1 and tx = $2 and position = $3"
)
SAVE_PROCESSED_POSITIONS_SQL = (
    INSERT_ROWS_SQL.format(table="views.feed_subjects", rows="$1")
    + " on conflict (subject) do update set tx = excluded.tx, position = excluded.position"
)
RELEASE_HELD_EVENTS_SQL = (
    f"delete from held where reader = '{FEED_NAME}' and subject = any($1::text[])"
    " and (subject, fact, position) not in (select * from unnest($2::text[], $3::uuid[], $4::bigint[]))"
)
"""The statement that deletes the feed's records of events that are no longer deferred or dead-lettered.

Records that still apply are not rewritten, so they keep their age.

The position is compared too, because only the position distinguishes a dead letter from a deferral of the same event.
"""


async def read_feed_progress_of_subjects(
    store: EventStore, checkpoint: EventStorePosition, subjects: Sequence[str]
) -> tuple[str, dict[str, EventStorePosition]]:
    """Read how far the agencies' feed has processed the events of each of these subjects, such as cases.

    Return the version of the checkpoint's row (for optimistic locking), and the last processed position by subject. New
    subjects are left out. Raise CheckpointMovedByAnotherWorker if the feed is no longer at `checkpoint`.
    """
    rows = await store.pool.fetch(SELECT_PROCESSED_POSITIONS_SQL, subjects, *checkpoint)
    if not rows:
        raise CheckpointMovedByAnotherWorker
    return rows[0]["row_version"], {row["subject"]: row.global_position for row in rows if row["subject"]}


async def commit_feed_rows_and_checkpoint(
    store: EventStore, batch: SubscriptionBatch, row_version: str, results: Sequence[FeedRowsResult]
) -> None:
    """Write the computed feed rows and advance the feed's checkpoint, in one transaction.

    Raise CheckpointMovedByAnotherWorker if another worker or a rebuild has written the checkpoint since `row_version`
    was read.
    """
    async with store.pool.acquire() as connection, connection.transaction():
        if await connection.execute(MOVE_CHECKPOINT_SQL, row_version, *batch.after, *batch.last) != "UPDATE 1":
            raise CheckpointMovedByAnotherWorker
        await _write_rows(connection, results)
        holds = [result.hold for result in results if result.hold]
        if batch.has_held_events:
            await connection.execute(
                RELEASE_HELD_EVENTS_SQL,
                [result.subject for result in results],
                [hold.subject for hold in holds],
                [hold.event_id for hold in holds],
                [hold.global_position.position for hold in holds],
            )
        await held_events.save_held_back_events(connection, FEED_NAME, holds)


async def _write_rows(connection: DbConnection, results: Sequence[FeedRowsResult]) -> None:
    if replaced := [result.subject for result in results if result.replaces_rows]:
        await connection.execute("delete from views.feed where subject = any($1::text[])", replaced)
    if json_rows := [row for result in results for row in result.json_rows]:
        await connection.execute(INSERT_ROWS_SQL.format(table="views.feed", rows="$1"), f"[{','.join(json_rows)}]")
    if progress := [{"subject": r.subject, **r.folded_until._asdict()} for r in results if r.folded_until]:
        await connection.execute(SAVE_PROCESSED_POSITIONS_SQL, to_json(progress).decode())
