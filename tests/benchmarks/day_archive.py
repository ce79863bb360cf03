"""Part of the `day` benchmark: store many ended cases, by copying real ones in SQL.

A copy has all the rows and index entries of its original, but not the large texts that are read only when that case is
opened: 100,000 whole copies would need over 30 GB. Its events lie before every checkpoint, so they are neither sent to
Kafka nor folded again.
"""

import asyncio
from contextlib import suppress

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from tests.benchmarks.case_copies import ID_COLUMN_NAMES, LIST_READ_MODEL_COLUMNS_SQL, connect_to_service
from tests.journeys.installation import CASE_SERVICES

COPIES_PER_TRANSACTION = 10
EVENT_COLUMNS = "tx, id, stream, version, subject, type, data, meta, at, origin"
EMPTIED_COLUMNS = {
    ("cabinet", "state"),
    ("cabinet", "messages"),
    ("docket", "shown"),
    ("entitlements", "due"),
    ("entitlements", "sums"),
}
"""Nothing is due on a copy, because a pay list would open it."""
COPIES_SQL = (
    "(select copy, lpad(to_hex(copy * $3::bigint), 8, '0') as prefix from generate_series($1::int, $2::int) copy) c"
)
"""Each copy's ids start with its own prefix. The prefixes ascend, which keeps the writes to the indexes together."""
PREFIX_COUNT = 2**32
SELECT_ORIGINAL_EVENTS_SQL = """create temporary table original_events as
  select id::text, stream, version, subject, type, at, origin from events where right(stream, 36) = any($1)"""
COPY_EVENTS_SQL = f"""insert into events({EVENT_COLUMNS})
  select '1', overlay(id placing prefix from 1)::uuid, overlay(stream placing prefix from length(stream) - 35), version,
    overlay(subject placing prefix from 1), type, '{{}}', '{{}}', at, origin
  from {COPIES_SQL}, original_events order by copy"""


async def store_copies(postgres: EmbeddedPostgres, originals: list[str], case_count: int) -> None:
    """Add at least this many copies of these cases."""
    copies = -(-case_count // len(originals))
    await asyncio.gather(*(_copy_cases(postgres, service, originals, copies) for service in CASE_SERVICES))


async def _copy_cases(postgres: EmbeddedPostgres, service: str, originals: list[str], copies: int) -> None:
    connection = await connect_to_service(postgres, service)
    try:
        await connection.execute(SELECT_ORIGINAL_EVENTS_SQL, originals)
        statements = [COPY_EVENTS_SQL]
        for table, names, types in await connection.fetch(LIST_READ_MODEL_COLUMNS_SQL):
            await connection.execute(
                f"create temporary table original_{table} as select * from views.{table} where subject = any($1)",
                originals,
            )
            columns = ", ".join(_copy_column(table, *column) for column in zip(names, types, strict=True))
            statements.append(f"insert into views.{table} select {columns} from {COPIES_SQL}, original_{table} v")
        for first in range(1, copies + 1, COPIES_PER_TRANSACTION):
            last = min(copies, first + COPIES_PER_TRANSACTION - 1)
            for statement in statements:
                await _execute_despite_deadlocks(connection, statement, first, last, PREFIX_COUNT // (copies + 1))
        await connection.execute("vacuum analyze")
        await connection.execute("checkpoint")
    finally:
        await connection.close()


async def _execute_despite_deadlocks(
    connection: asyncpg.Connection[asyncpg.Record], statement: str, *values: int
) -> None:
    """A worker may update the same totals in another order."""
    while True:
        with suppress(asyncpg.DeadlockDetectedError):
            await connection.execute(statement, *values)
            return


def _copy_column(table: str, name: str, type_name: str) -> str:
    if (table, name) in EMPTIED_COLUMNS:
        return "'{}'"
    if name == "subject" or (name in ID_COLUMN_NAMES and type_name == "uuid"):
        return f"overlay(v.{name}::text placing prefix from 1)::{type_name}"
    return "v.number || copy" if (name, type_name) == ("number", "text") else f'v."{name}"'
