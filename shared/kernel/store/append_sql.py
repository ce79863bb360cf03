"""Build the single SQL statement that appends events with their idempotency records and security log entries."""

from collections.abc import Sequence
from functools import cache
from itertools import chain, count
from typing import Any

from shared.kernel.store.security_log import INSERT_SECURITY_ENTRIES_SQL, SecurityEntry, serialize_security_entries

EVENT_COLUMNS = "id, stream, version, subject, type, data, meta, at, origin"
UNNEST_EVENTS_SQL = (
    "select * from unnest($1::uuid[], $2::text[], $3::int[], $4::text[], $5::text[], $6::text[], $7::text[],"
    " $8::timestamptz[], $9::text[])"
)
UNNEST_IDEMPOTENCY_RECORDS_SQL = "select * from unnest($10::text[], $11::text[], $12::text[], $13::int[], $14::text[])"
IDEMPOTENCY_RECORDS_CTE_SQL = "with answered as (insert into answers(scope, key, body, status, result) %s) "
INSERT_EVENTS_SQL = f"insert into events({EVENT_COLUMNS}) %s"
EVENT_COLUMN_COUNT = UNNEST_EVENTS_SQL.count("$")
IDEMPOTENCY_RECORD_COLUMN_COUNT = UNNEST_IDEMPOTENCY_RECORDS_SQL.count("$")
MAX_EVENTS_WITHOUT_SQL_ARRAYS = 8
"""An insert of up to this many events passes each value as a separate SQL parameter.

A larger insert passes arrays. Arrays are slower, but one statement with arrays works for any number of events.
"""
SqlValues = tuple[Any, ...]


def build_append_query(
    rows: Sequence[SqlValues], idempotency_records: Sequence[SqlValues], security_entries: Sequence[SecurityEntry]
) -> SqlValues:
    """Return the insert statement followed by its arguments."""
    query = _build_insert_events_query(rows, idempotency_records)
    if not security_entries:
        return query
    statement, *arguments = query
    logged = f"with logged as ({INSERT_SECURITY_ENTRIES_SQL % (len(arguments) + 1)})"
    rest = f", {statement.removeprefix('with ')}" if statement.startswith("with ") else f" {statement}"
    return logged + rest, *arguments, serialize_security_entries(security_entries)


def _build_insert_events_query(rows: Sequence[SqlValues], idempotency_records: Sequence[SqlValues]) -> SqlValues:
    if 0 < len(rows) <= MAX_EVENTS_WITHOUT_SQL_ARRAYS and len(idempotency_records) <= 1:
        return _build_append_sql_without_arrays(len(rows), bool(idempotency_records)), *chain(
            *rows, *idempotency_records
        )
    return (
        IDEMPOTENCY_RECORDS_CTE_SQL % UNNEST_IDEMPOTENCY_RECORDS_SQL + INSERT_EVENTS_SQL % UNNEST_EVENTS_SQL,
        *_transpose_to_columns(rows, EVENT_COLUMN_COUNT),
        *_transpose_to_columns(idempotency_records, IDEMPOTENCY_RECORD_COLUMN_COUNT),
    )


@cache
def _build_append_sql_without_arrays(event_count: int, has_idempotency_record: bool) -> str:
    numbers = count(1)

    def build_placeholders(width: int) -> str:
        return "(" + ", ".join(f"${next(numbers)}" for _ in range(width)) + ")"

    insert_events = INSERT_EVENTS_SQL % (
        "values " + ", ".join(build_placeholders(EVENT_COLUMN_COUNT) for _ in range(event_count))
    )
    return (
        IDEMPOTENCY_RECORDS_CTE_SQL % ("values " + build_placeholders(IDEMPOTENCY_RECORD_COLUMN_COUNT)) + insert_events
        if has_idempotency_record
        else insert_events
    )


def _transpose_to_columns(rows: Sequence[SqlValues], width: int) -> list[list[Any]]:
    return [list(c) for c in zip(*rows, strict=True)] if rows else [[] for _ in range(width)]
