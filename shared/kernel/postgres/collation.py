"""Texts are sorted by their code points, whatever the collation of the operator's server: ranges of streams rely on it.

New databases sort so by themselves. In others, which an older release made, each column is told.
"""

from shared.kernel.postgres.pool import Queryable

SELECT_COLLATION_FIXES_SQL = """select format('alter table %s %s', attrelid::regclass, string_agg(
    format('alter %I type %s collate "C"', attname, format_type(atttypid, atttypmod)), ', ')) as statement
  from pg_attribute join pg_class on pg_class.oid = attrelid and relkind = 'r'
  where relnamespace = $1::regnamespace and relname = coalesce($2, relname) and attnum > 0 and not attisdropped
    and attcollation = 'pg_catalog."default"'::regcollation and not exists(
      select from pg_database where datname = current_database()
      and (datlocprovider = 'b' or datlocprovider = 'c' and datcollate in ('C', 'POSIX')))
  group by attrelid"""


async def enforce_code_point_collation(connection: Queryable, schema: str, table: str | None = None) -> bool:
    """Have every table of the schema, or this one, sorted so; whether any wasn't. Its owner may."""
    statements = await connection.fetch(SELECT_COLLATION_FIXES_SQL, schema, table)
    for row in statements:
        await connection.execute(row["statement"])
    return bool(statements)
