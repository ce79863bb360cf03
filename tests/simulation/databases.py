"""Returns an installation's databases to a saved state in milliseconds, so that every history starts from the same one."""

from dataclasses import dataclass

import asyncpg

LIST_TABLES_SQL = """select format('%I.%I', schemaname, tablename) as name, schemaname || '_' || tablename as copy
  from pg_tables where schemaname in ('public', 'views') and tablename <> 'events'"""
RESTORES_PER_VACUUM = 10


@dataclass
class SavedDatabase:
    """Connects as the superuser with triggers off, because the event store refuses every deletion."""

    connection: asyncpg.Connection
    restore_sql: str
    restores: int = 0

    @classmethod
    async def save(cls, dsn: str) -> SavedDatabase:
        connection = await asyncpg.connect(dsn, server_settings={"session_replication_role": "replica"})
        await connection.execute("create schema saved")
        statements = []
        for table, copy in await connection.fetch(LIST_TABLES_SQL):
            await connection.execute(f"create table saved.{copy} as table {table}")
            statements.append(f"delete from {table}; insert into {table} overriding system value table saved.{copy}")
        if await connection.fetchval("select to_regclass('events')"):
            last = await connection.fetchval("select coalesce(max(position), 0) from events")
            statements.append(f"delete from events where position > {last}")
        return cls(connection, ";".join(statements))

    async def restore(self) -> None:
        await self.connection.execute(self.restore_sql)
        self.restores += 1
        if self.restores % RESTORES_PER_VACUUM == 0:
            await self.connection.execute("vacuum")
