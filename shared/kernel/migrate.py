"""Forward-only migrations: numbered SQL files, the kernel's first, then the service's, under one lock.

A file is one transaction. One that begins with the comment `-- statement by statement` is none, as `create index concurrently`
and `vacuum` want it: it may be run again, so each of its statements must bear that.
"""

import asyncio
import hashlib
import re
from pathlib import Path

import asyncpg

from shared.kernel.pool import DbConnection
from shared.kernel.sessions import UNHURRIED
from shared.kernel.sorting import sort_by_code_point

KERNEL = Path(__file__).parent / "migrations"
LOCK = "select pg_try_advisory_lock(7162001)"
TABLE = (
    "create table if not exists migrations("
    "name text primary key, digest text not null, at timestamptz not null default now())"
)
DONE = "select name, digest from migrations"
ROLE = re.compile(r"(?<!:):service\b")
NOTE = "insert into migrations(name, digest) values($1, $2)"
SINGLY = "-- statement by statement\n"
BUILD_ANEW = "delete from views"
"""Read models that were built, and perhaps missed something, while texts were sorted otherwise."""


class MigrationChanged(Exception):
    """A migration that has run was edited afterwards: write a new one instead."""


async def migrate(dsn: str, service: str, *folders: Path) -> list[str]:
    """Apply what hasn't run yet, as the database's owner; returns the names applied. Two at once: one waits."""
    connection = await asyncpg.connect(dsn)
    try:
        await connection.execute(UNHURRIED)
        while not await connection.fetchval(LOCK):  # noqa: ASYNC110 - a waiting statement would hold up an index that is being made
            await asyncio.sleep(0.05)
        await connection.execute(TABLE)
        done = {r["name"]: r["digest"] for r in await connection.fetch(DONE)}
        applied = []
        for name, text in _files(KERNEL, *folders):
            digest = hashlib.sha256(text.encode()).hexdigest()
            if done.get(name, digest) != digest:
                raise MigrationChanged(name)
            if name not in done:
                await _apply(connection, ROLE.sub(f'"{service}"', text), name, digest)
                applied.append(name)
        async with connection.transaction():
            if await sort_by_code_point(connection, "public"):
                await connection.execute(BUILD_ANEW)
        return applied
    finally:
        await connection.close()


async def _apply(connection: DbConnection, text: str, name: str, digest: str) -> None:
    if text.startswith(SINGLY):
        for statement in filter(str.strip, text.removeprefix(SINGLY).split(";\n")):
            await connection.execute(statement)
        await connection.execute(NOTE, name, digest)
        return
    async with connection.transaction():
        await connection.execute(text)
        await connection.execute(NOTE, name, digest)


def _files(*folders: Path) -> list[tuple[str, str]]:
    files = [p for folder in folders for p in sorted(folder.glob("*.sql"))]
    return [(f"{p.parent.parent.name}/{p.name}", p.read_text()) for p in files]
