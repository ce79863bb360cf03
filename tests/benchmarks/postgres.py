"""A temporary PostgreSQL configured as in an installation, and pgbench as a baseline."""

import asyncio
import re
import shutil
import tempfile
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from pathlib import Path
from uuid import uuid4

import asyncpg

from deploy.postgres.binaries import CLEAN_ENVIRONMENT, find_postgres_binary
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import ensure_database, get_database_name, get_owner_role
from shared.kernel.migrate import migrate
from shared.kernel.store.event_store import EventStore

SERVICES_FOLDER = Path(__file__).parents[2] / "services"
BASELINE_DATABASE = "floor"
CREATE_BASELINE_TABLE_SQL = (
    "create table facts(stream text, version int, data text not null, primary key (stream, version))"
)
BASELINE_INSERT_SQL = "insert into facts values ($1, 1, $2)"
PGBENCH_SCRIPT = "insert into facts values (gen_random_uuid()::text, 1, :data);\n"
DIGITS_TO_LETTERS = str.maketrans("0123456789", "ghijklmnop")


@contextmanager
def temporary_folder() -> Iterator[Path]:
    """Yield a temporary folder on disk and delete it afterwards."""
    folder_path = Path(tempfile.mkdtemp(prefix="reglament-bench-"))
    try:
        yield folder_path
    finally:
        shutil.rmtree(folder_path, ignore_errors=True)


@contextmanager
def server() -> Iterator[EmbeddedPostgres]:
    """Yield a running PostgreSQL in a temporary folder. cases.py needs this name in earlier releases too."""
    with temporary_folder() as folder, EmbeddedPostgres(folder) as started:
        yield started


async def create_empty_store(postgres: EmbeddedPostgres, service: str) -> EventStore:
    """Create and open an empty event store for a service in a new database. The caller must close it."""
    name = uuid4().hex.translate(DIGITS_TO_LETTERS)
    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    try:
        await ensure_database(admin, name)
    finally:
        await admin.close()
    migrations = SERVICES_FOLDER / service / "migrations"
    await migrate(
        postgres.build_database_dsn(get_database_name(name), get_owner_role(name)),
        name,
        *([migrations] if migrations.is_dir() else []),
    )
    return await EventStore(service, postgres.build_database_dsn(get_database_name(name), name)).open()


@asynccontextmanager
async def baseline_database(postgres: EmbeddedPostgres) -> AsyncIterator[str]:
    """Yield the DSN of a database with the simplest table that can hold an event."""
    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    await admin.execute(f"create database {BASELINE_DATABASE}")
    await admin.close()
    connection = await asyncpg.connect(postgres.build_database_dsn(BASELINE_DATABASE))
    await connection.execute(CREATE_BASELINE_TABLE_SQL)
    await connection.close()
    yield postgres.build_database_dsn(BASELINE_DATABASE)


async def run_pgbench(postgres: EmbeddedPostgres, clients: int, seconds: float, payload: int) -> float:
    """Return pgbench's durable single-row inserts per second, for this many clients and `payload` bytes per row."""
    with tempfile.NamedTemporaryFile("w", suffix=".sql") as script:
        script.write(PGBENCH_SCRIPT)
        script.flush()
        command = [str(find_postgres_binary("pgbench")), "-n", "-M", "prepared", "-c", str(clients), "-j", "1"]
        command += ["-T", str(round(seconds)), "-D", f"data={'x' * payload}", "-f", script.name]
        command += ["-h", str(postgres.socket), "-U", "postgres", BASELINE_DATABASE]
        running = await asyncio.create_subprocess_exec(*command, env=CLEAN_ENVIRONMENT, stdout=-1, stderr=-1)
        out, error = await running.communicate()
    if not (match := re.search(rb"tps = ([0-9.]+)", out)):
        raise RuntimeError(error.decode())
    return float(match[1])
