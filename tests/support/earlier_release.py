"""Runs an installation and its commands with the code of any release."""

import asyncio
import tarfile
from asyncio.subprocess import DEVNULL
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.client.client import Client
from reglament.storage.home import InstallationHome
from tests.benchmarks.processes import start_process
from tests.benchmarks.releases import CHECKOUT

START_TIMEOUT_SECONDS = 900
EMBEDDED_DEMO = ("run", "--demo")


async def run_command(release: Path, home: Path, *arguments: str | Path, exit_codes: tuple[int, ...] = (0,)) -> str:
    async with start_process("reglament", *arguments, release=release, REGLAMENT_HOME=str(home)) as process:
        assert process.stdout
        output = (await process.stdout.read()).decode()
        assert await process.wait() in exit_codes, output
    return output


async def query(home: Path, service: str, statement: str, *values: object) -> Any:
    async with open_session(EmbeddedPostgres(home).build_database_dsn(get_database_name(service))) as connection:
        return await connection.fetchval(statement, *values)


async def restore_released_backup(commit: str, release: Path, home: Path) -> None:
    """Restore the backup of `commit` with the code in `release`, so that no later migration is applied."""
    backup, recorded = home.with_name("released-backup"), CHECKOUT / "tests" / "released" / commit
    with tarfile.open(recorded / "backup.tar") as packed:
        packed.extraction_filter = getattr(tarfile, "data_filter", None)
        packed.extractall(backup)
    key = recorded / "backup.key"
    await run_command(release, home, "restore", backup, *(("--key", key) if key.exists() else ()))
    InstallationHome.open(home).mark_sample_case_played()


@asynccontextmanager
async def serve(
    release: Path, folder: Path, command: tuple[str, ...] = EMBEDDED_DEMO, **settings: str
) -> AsyncIterator[tuple[int, Client]]:
    """Yield the id of the main process and an operator's client, as soon as the demo serves."""
    home = InstallationHome.open(folder, demonstration=True)
    environment = {"REGLAMENT_HOME": str(folder), "HOST": "127.0.0.1", "PORT": "0", "DEMO": "1", **settings}
    async with start_process("reglament", *command, release=release, stdout=DEVNULL, **environment) as process:
        async with asyncio.timeout(START_TIMEOUT_SECONDS):
            while not (serving := home.read_running_server_info()):
                assert process.returncode is None, "the installation did not start"
                await asyncio.sleep(0.05)
        async with httpx.AsyncClient(base_url=serving[0], timeout=120, trust_env=False) as http:
            yield process.pid, Client(http, home.issue_operator_token())
