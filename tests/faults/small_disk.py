"""Run an installation whose database disk fills up, and print the results. It enters a mount namespace of its own.

With the argument `tables`, the tables cannot grow. With `log`, the write-ahead log cannot either, so PostgreSQL shuts down.
"""

import asyncio
import ctypes
import json
import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import asyncpg

from deploy.child import ServerStartFailed
from deploy.postgres.embedded import EmbeddedPostgres
from tests.faults.fault_run import FaultRun, start_fault_run
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.waiting import eventually

TMPFS_OPTIONS = "size=256m,mode=0700"
CLONE_NEWNS, CLONE_NEWUSER = 0x20000, 0x10000000
BLOCK = b"\0" * 65536


def fill_disk(folder: Path) -> None:
    """Write a filler file until the disk is full."""
    with (folder / "filling").open("ab", buffering=0) as file, suppress(OSError):
        while file.write(BLOCK):
            pass


async def block_table_growth(postgres: EmbeddedPostgres, fault_run: FaultRun) -> None:
    fill_disk(postgres.folder)
    await fault_run.wait_until_unavailable()
    (postgres.folder / "filling").unlink()


async def block_wal_growth(postgres: EmbeddedPostgres, fault_run: FaultRun) -> None:
    """Fill the disk and then use up the current WAL file, so that PostgreSQL fails at once."""
    fill_disk(postgres.folder)
    with suppress(OSError, asyncpg.PostgresError, asyncpg.InterfaceError):
        connection = await asyncpg.connect(postgres.build_database_dsn("postgres"))
        for _ in range(20):
            await connection.execute("select pg_logical_emit_message(true, 'full', repeat('x', 4000000))")
    await eventually(lambda: asyncio.sleep(0, not postgres.is_running))
    with suppress(ServerStartFailed):
        postgres.start()
    await fault_run.wait_until_unavailable()
    (postgres.folder / "filling").unlink()
    postgres.stop()
    postgres.start()


def enter_mount_namespace() -> None:
    """Do what `unshare --mount` does, with `--map-root-user` for other users than root."""
    user, group = os.geteuid(), os.getegid()
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS | (CLONE_NEWUSER if user else 0)):
        raise OSError(ctypes.get_errno(), "unshare failed")
    if user:
        for name, text in {"setgroups": "deny", "uid_map": f"0 {user} 1", "gid_map": f"0 {group} 1"}.items():
            Path("/proc/self", name).write_text(text)
    subprocess.run(["mount", "--make-rprivate", "/"], check=True)


def mount_small_disk(disk: Path) -> None:
    disk.mkdir(mode=0o700, parents=True)
    subprocess.run(["mount", "-t", "tmpfs", "-o", TMPFS_OPTIONS, "tmpfs", disk], check=True)


async def run_with_full_disk(folder: Path, blocked: str) -> dict[str, object]:
    block_growth = {"tables": block_table_growth, "log": block_wal_growth}[blocked]
    home = folder / "home"
    mount_small_disk(home / "postgres")
    await copy_prepared_databases(home)
    with EmbeddedPostgres(home) as postgres:
        async with start_fault_run(postgres, None, folder) as fault_run:
            await fault_run.inject_while_cases_run(lambda: block_growth(postgres, fault_run))
            return {
                "retry_after": sorted(set(map(str, fault_run.clients.retry_after_values))),
                "commands": len(fault_run.journal.list_commands()),
                "wrong": await fault_run.find_damage(),
            }


def main() -> None:
    enter_mount_namespace()
    print(json.dumps(asyncio.run(run_with_full_disk(Path(sys.argv[1]), sys.argv[2]))))
