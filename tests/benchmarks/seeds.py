"""Seed many cases by cloning the event rows of one real case in SQL, with new ids, so that every event is valid.

The clones' hash chains are invalid, but no benchmark reads them. Personal data stays encrypted with the original case's
key.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import md5
from itertools import product
from uuid import UUID

import asyncpg

from shared.kernel.store.append_sql import EVENT_COLUMNS
from shared.kernel.store.event_store import EventRow, EventStore

SELECT_SUBJECT_SQL = f"select tx, position, {EVENT_COLUMNS} from events where subject = $1 order by tx, position"
CLONE_EVENT_SQL = (
    f"insert into events({EVENT_COLUMNS}) select {{id}}, {{stream}}, $3::int, {{subject}}, $4::text, {{data}}, $5::text, "
    "$6::timestamptz, $7::text from generate_series($1::int, $2::int) g"
)
LIST_INDEXES_SQL = (
    "select indexname, indexdef from pg_indexes where tablename = 'events' and indexname <> 'events_pkey' order by 1"
)


def build_uuid_sql(label: str) -> str:
    """Return an SQL expression for a UUID that differs for each cloned case."""
    return f"md5('{label}:' || g)::uuid"


@dataclass(frozen=True)
class CaseTemplate:
    """Event rows of one case, for cloning. `substitutions` maps texts in them to the SQL that varies them per clone."""

    rows: Sequence[EventRow]
    substitutions: Mapping[str, str] = field(default_factory=dict)

    @property
    def all_substitutions(self) -> dict[str, str]:
        ids = {str(row.id): f"{build_uuid_sql(str(row.id))}::text" for row in self.rows}
        return {**ids, **self.substitutions}

    async def insert_clones(self, dsn: str, first: int, last: int, open_at_once: int | None = None) -> None:
        """Insert cases `first` to `last` in one transaction, one event type at a time, so that the cases are
        interleaved: all of them, or groups of `open_at_once`.

        `dsn` must connect as the administrator. For large inserts, indexes are dropped and rebuilt afterwards.
        """
        connection = await asyncpg.connect(dsn, command_timeout=1800)
        try:
            await connection.execute("set transaction_timeout = 0")
            dropped_indexes = await connection.fetch(LIST_INDEXES_SQL) if last - first > 50_000 else []
            for index in dropped_indexes:
                await connection.execute(f"drop index {index['indexname']}")
            async with connection.transaction():
                group_size = open_at_once or max(1, last - first + 1)
                for start, row in product(range(first, last + 1, group_size), self.rows):
                    await self._clone_row(connection, row, start, min(last, start + group_size - 1))
            for index in dropped_indexes:
                await connection.execute(index["indexdef"])
        finally:
            await connection.close()

    @staticmethod
    async def vacuum_and_checkpoint(dsn: str) -> None:
        """Run the maintenance that follows a bulk insert now, so that it does not disturb the measurement."""
        connection = await asyncpg.connect(dsn, command_timeout=1800)
        await connection.execute("vacuum analyze")
        await connection.execute("checkpoint")
        await connection.close()

    async def _clone_row(
        self, connection: asyncpg.Connection[asyncpg.Record], row: EventRow, first: int, last: int
    ) -> None:
        subject = self._to_sql_expression(row.subject) if row.subject else "null::text"
        statement = CLONE_EVENT_SQL.format(
            id=build_uuid_sql(str(row.id)),
            stream=self._to_sql_expression(row.stream),
            subject=subject,
            data=self._to_sql_expression(row.data),
        )
        await connection.execute(statement, first, last, row.version, row.type, row.meta, row.at, row.origin)

    def _to_sql_expression(self, text: str) -> str:
        expression = "'" + text.replace("'", "''") + "'"
        for old, new in self.all_substitutions.items():
            if old in text:
                expression = f"replace({expression}, '{old}', {new})"
        return expression


def derive_clone_id(case: int, label: str) -> str:
    """Return the id that `build_uuid_sql` generates for this clone number."""
    return str(UUID(md5(f"{label}:{case}".encode()).hexdigest()))


async def load_public_template(store: EventStore, application: UUID, *types: str) -> CaseTemplate:
    """Return a template of a case's integration events in this store, optionally only those of these types."""
    rows = await store.pool.fetch(SELECT_SUBJECT_SQL, str(application))
    rows = [row for row in rows if not types or row.type in types]
    return CaseTemplate(rows, {str(application): f"{build_uuid_sql('application')}::text"})
