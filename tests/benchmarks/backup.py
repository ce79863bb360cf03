"""Benchmark: what scans add to the first encrypted backup of a series, and to the next one."""

import asyncio
import os
from datetime import UTC, datetime, timedelta
from pathlib import Path

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.storage.backup_encryption import create_key_file
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import read_cpu_milliseconds, start_process
from tests.benchmarks.releases import CHECKOUT

SCAN_MEGABYTES = 2
UPLOAD_DAYS = 10
INSERT_SCAN_SQL = "insert into documents values(gen_random_uuid(), md5($1::bytea), 'image/jpeg', length($1), $1, $2)"
FIRST_CPU = "CPU added to the first backup"
NEXT_CPU = "CPU added to the next backup"
NEXT_DISK = "disk added to the next backup"
# The program imports the code once, because the imports' CPU time varies by more than the next backup takes.
BACKUP_PROGRAM = """
import asyncio, sys
from pathlib import Path
from deploy.postgres.embedded import EmbeddedPostgres
from reglament.storage.backup_rotation import create_backup_and_delete_oldest
from reglament.storage.home import InstallationHome
from reglament.storage.stores import prepare_databases

home = InstallationHome.open(Path(sys.argv[1]), demonstration=False).path
with EmbeddedPostgres(home) as postgres:
    asyncio.run(prepare_databases(postgres, False, is_real_home=True))
    while folder := input("ready\\n"):
        asyncio.run(create_backup_and_delete_oldest(home, Path(folder), 14, [sys.argv[2]]))
"""


async def measure(scale: RunOptions) -> Report:
    megabytes = scale.pick_int(200, 10)
    values = await _measure_backups(megabytes)
    units = {FIRST_CPU: "s", NEXT_CPU: "s", NEXT_DISK: "MB"}
    metrics = [Metric(name, unit, product_values=[values[name]]) for name, unit in units.items()]
    return Report(
        "Backing up scans",
        "",
        f"A new installation takes two encrypted backups of a series, without scans and then with {megabytes} MB of them.",
        metrics,
        [
            f"A scan is {SCAN_MEGABYTES} MB of random bytes, as an encrypted one is. They are of {UPLOAD_DAYS} days.",
            "The CPU time includes PostgreSQL and its client programs. At this size, the next backup rereads every file.",
        ],
    )


async def _measure_backups(megabytes: int) -> dict[str, float]:
    with temporary_folder() as folder:
        command = ("python", "-P", "-c", BACKUP_PROGRAM, folder / "home", create_key_file(folder / "key"))
        async with start_process(*command, release=CHECKOUT) as program:
            assert await program.stdout.readline()
            await _take_backup(program, folder / "warm-up")
            without_scans = await _measure_series(program, folder / "without")
            await _insert_scans(EmbeddedPostgres(folder / "home"), megabytes)
            with_scans = await _measure_series(program, folder / "with")
            await program.communicate(b"\n")
    return {name: max(value - without_scans[name], 0) for name, value in with_scans.items()}


async def _measure_series(program: asyncio.subprocess.Process, series: Path) -> dict[str, float]:
    first_seconds = await _take_backup(program, series)
    first_megabytes = _measure_disk(series)
    next_seconds = await _take_backup(program, series)
    return {FIRST_CPU: first_seconds, NEXT_CPU: next_seconds, NEXT_DISK: _measure_disk(series) - first_megabytes}


async def _take_backup(program: asyncio.subprocess.Process, series: Path) -> float:
    """Return the CPU seconds."""
    before = read_cpu_milliseconds(program.pid)
    program.stdin.write(f"{series}\n".encode())
    assert await program.stdout.readline()
    await asyncio.sleep(1)  # The server's sessions end, and the next backup gets another name.
    return (read_cpu_milliseconds(program.pid) - before) / 1000


def _measure_disk(folder: Path) -> float:
    """Return the megabytes, counting a file with several links once."""
    return sum({path.stat().st_ino: path.stat().st_blocks for path in folder.rglob("*")}.values()) * 512 / 1e6


async def _insert_scans(postgres: EmbeddedPostgres, megabytes: int) -> None:
    async with open_session(postgres.build_database_dsn(get_database_name("intake"))) as connection:
        for number in range(megabytes // SCAN_MEGABYTES):
            at = datetime.now(UTC) - timedelta(days=number % UPLOAD_DAYS)
            await connection.execute(INSERT_SCAN_SQL, os.urandom(SCAN_MEGABYTES * 1_000_000), at)
        await connection.execute("vacuum analyze")
        await connection.execute("checkpoint")
