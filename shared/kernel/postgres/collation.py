"""Make text columns sort by code point, whatever the server's collation. Range queries on stream names depend on this.

New databases are created with that collation. In databases created by older releases, each column is altered.
"""

from shared.kernel.postgres.pool import DbPoolOrConnection

SELECT_COLLATION_FIXES_SQL = """select format('alter table %s %s', attrelid::regclass, string_agg(
    format('alter %I type %s collate "C"', attname, format_type(atttypid, atttypmod)), ', ')) as statement
  from pg_attribute join pg_class on pg_class.oid = attrelid and relkind = 'r'
  where relnamespace = $1::regnamespace and relname = coalesce($2, relname) and attnum > 0 and not attisdropped
    and attcollation = 'pg_catalog."default"'::regcollation and not exists(
      select from pg_database where datname = current_database()
      and (datlocprovider = 'b' or datlocprovider = 'c' and datcollate in ('C', 'POSIX')))
  group by attrelid"""


async def enforce_code_point_collation(connection: DbPoolOrConnection, schema: str, table: str | None = None) -> bool:
    """Switch one table, or all tables of the schema, to code point order. Return True if any had to change.

    Only the tables' owner may do this.
    """
    statements = await connection.fetch(SELECT_COLLATION_FIXES_SQL, schema, table)
    for row in statements:
        await connection.execute(row["statement"])
    return bool(statements)
