"""The query for readers that wait for their own writes. Each commit wakes them all, so one query answers all."""

from collections.abc import Sequence
from typing import NamedTuple

from shared.kernel.postgres.pool import DbPool

# The subselects hide the arrays' lengths from the planner, which would otherwise plan the query every time.
SELECT_REACHED_VERSIONS_SQL = """select stream, version, reader
  from unnest((select $1::text[]), (select $2::int[]), (select $3::text[])) awaited(stream, version, reader)
  where version = (
    select count(*) from events e left join cursors c on c.name = reader
    where e.stream = awaited.stream and e.version <= awaited.version
    and (reader is null or e.tx < c.tx or e.tx = c.tx and not exists(
      select from events rest where rest.tx = c.tx and rest.position > c.position and rest.subject is not null
    ))
  ) and not exists(
    select from held where held.reader = awaited.reader and subject = substr(stream, strpos(stream, ':') + 1)
  )"""
"""A read model must have the event's whole commit, because it takes a large one, such as a pay list, in parts."""


class AwaitedVersion(NamedTuple):
    """A stream's events up to `version`, awaited in a read model or, if none is named, in the event store."""

    stream: str
    version: int
    projection_name: str | None


async def find_reached_versions(pool: DbPool, awaited: Sequence[AwaitedVersion]) -> set[AwaitedVersion]:
    return {AwaitedVersion(*row) for row in await pool.fetch(SELECT_REACHED_VERSIONS_SQL, *zip(*awaited, strict=True))}
