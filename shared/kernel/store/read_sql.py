"""Build the single SQL query that reads everything a command needs: integration events, streams and idempotency
records.

Integration events are selected by subject (such as an application), and streams from a given version on. Idempotency
records are returned as event rows without an id, so that one query can return both.
"""

from collections.abc import Collection, Mapping
from functools import cache
from itertools import chain

from shared.kernel.store.append_sql import EVENT_COLUMNS, SqlValues

SELECT_EVENTS_SQL = f"select tx, position, {EVENT_COLUMNS} from events"
READ_LAST_EVENTS_SQL = f"""select last.* from unnest((select $1::text[])) streams(name), lateral (
  {SELECT_EVENTS_SQL} where stream = name order by version desc limit 1
) last"""
SELECT_IDEMPOTENCY_RECORDS_SQL = (
    "select null, null, null, scope, status, null, key, result, body, null, null from answers"
)
# Each array is wrapped in a subselect. If the planner can see how short an array is, it replans the query every time.
READ_EVENTS_BY_SUBJECT_SQL = f"{SELECT_EVENTS_SQL} where subject = any((select $1::text[])::text[])"
READ_EVENTS_WITH_ARRAY_PARAMS_SQL = f"""{READ_EVENTS_BY_SUBJECT_SQL}
  union all select e.* from (select unnest((select $2::text[])), unnest((select $3::int[]))) s(name, since),
    lateral ({SELECT_EVENTS_SQL} where stream = name and version >= since offset 0) e
  union all {SELECT_IDEMPOTENCY_RECORDS_SQL} where scope = any((select $4::text[])::text[]) \
and key = any((select $5::text[])::text[])
  limit $6"""
"""SQL that reads a command's events and idempotency records. It takes arrays, so it works for any number of ids.

Its `limit` parameter is always null. It only makes the generic query plan look cheaper, so that PostgreSQL keeps that
plan as the table grows.
"""
MAX_VALUES_WITHOUT_SQL_ARRAYS = 2
"""Up to this many subject ids, and as many stream names, are passed as separate SQL parameters instead of arrays.

Arrays cost the client and the server more, but one statement then fits any number of values.
"""


def build_read_query(
    subjects: Collection[str], first_versions: Mapping[str, int], keys: Collection[tuple[str, str]]
) -> SqlValues:
    """Return the SQL that reads a command's events, followed by its arguments.

    `subjects` must not contain duplicates.
    """
    if (
        (subjects or first_versions)
        and len(subjects) <= MAX_VALUES_WITHOUT_SQL_ARRAYS
        and len(first_versions) <= MAX_VALUES_WITHOUT_SQL_ARRAYS
        and len(keys) <= 1
    ):
        return (
            _build_read_sql_without_arrays(len(subjects), len(first_versions), len(keys)),
            *subjects,
            *chain(*first_versions.items(), *keys),
            None,
        )
    return (
        READ_EVENTS_WITH_ARRAY_PARAMS_SQL,
        [*subjects],
        [*first_versions],
        [*first_versions.values()],
        [scope for scope, _ in keys],
        [key for _, key in keys],
        None,
    )


@cache
def _build_read_sql_without_arrays(subject_count: int, stream_count: int, key_count: int) -> str:
    parts = [f"{SELECT_EVENTS_SQL} where subject = ?"] * subject_count + [
        f"{SELECT_EVENTS_SQL} where stream = ? and version >= ?"
    ] * stream_count
    *pieces, _ = (
        " union all ".join(parts + [f"{SELECT_IDEMPOTENCY_RECORDS_SQL} where scope = ? and key = ?"] * key_count)
        + " limit ?"
    ).split("?")
    return "".join(f"{piece}${number}" for number, piece in enumerate(pieces, 1))
