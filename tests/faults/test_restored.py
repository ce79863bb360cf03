"""Restore one service while the others have moved on: from an old backup, or with the write-ahead log up to the
crash.
"""

import json
import shutil
import subprocess
from collections.abc import AsyncIterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import asyncpg
import httpx
import pytest

from deploy.postgres.binaries import find_postgres_binary
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.folders import make_private_folder
from deploy.postgres.provision import get_database_name
from reglament.client.client import Answered, Client
from reglament.client.stuck import stuck
from reglament.client.verify import Verification
from reglament.examples.format import ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case
from reglament.storage.home import InstallationHome
from tests.faults.in_process import PROCEDURE
from tests.faults.process import SystemProcess
from tests.faults.story import RealTimeDriver, SharedStage
from tests.support.cli import run_reglament
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.waiting import eventually

pytestmark = pytest.mark.server

ACTS_BEFORE_BACKUP = ("register", "check")
ACTS_AFTER_BACKUP = ("convene", "sit", "decide")


class Installation:
    """A demo installation with one case in progress, which tests stop and restart."""

    def __init__(self, system: SystemProcess, http: httpx.AsyncClient) -> None:
        self.system, self.http = system, http
        self.published, self.example_case = load_example_case(PROCEDURE, "granted")

    async def begin(self) -> None:
        await self.system.wait_until_ready()
        operator = Client(self.http, InstallationHome.open(self.system.home).issue_operator_token())
        self.stage = SharedStage(self.http, operator, self.published)
        await self.stage.begin(parse_local_time("2019-11-25 09:00", self.stage.time_zone))
        self.story = RealTimeDriver(self.stage, self.example_case)

    async def play_acts(self, *acts: str) -> None:
        for act in (a for a in self.example_case.acts if a.do in acts):
            await self.story.wait_for_automatic_steps(
                await self.story.get_action_method(act.do)(await self._date_act_now(act))
            )

    async def wait_until_replicated(self) -> None:
        """Wait until all services have all events. `play_acts` waits only for the service that acts next."""
        assert await self.summarize_differences() == []

    async def _date_act_now(self, act: ScriptedCaseAction) -> ScriptedCaseAction:
        return act.model_copy(update={"at": self.story._format_local_time(await self.stage.now()), "receipt": None})

    async def list_differences(self, timeout_seconds: float) -> list[dict[str, str]]:
        report = await Verification(self.stage.operator, lambda _: None, timeout_seconds).run()
        return list(report["differences"])

    async def summarize_differences(self, timeout_seconds: float = 20) -> list[tuple[str, str]]:
        return [(d["service"], d["what"]) for d in await self.list_differences(timeout_seconds)]

    async def clear_restore_guard(self) -> None:
        """Delete the commission's record of its missing events, so that it accepts commands again."""
        connection = await asyncpg.connect(
            EmbeddedPostgres(self.system.home).build_database_dsn(get_database_name("commission"))
        )
        await connection.execute("delete from missing")
        await connection.close()

    async def is_ready(self) -> bool:
        return (await self.http.get("/ready")).is_success

    async def has_forked(self) -> bool:
        """Return True if all other services have dead-lettered the conflicting events and `stuck` reports it."""
        waiting = [(e["service"], e["kind"]) for e in (await stuck(self.stage.operator))["waiting"]]
        return {(service_name, "record") for service_name in ("expertise", "intake", "notification")} <= set(waiting)

    def run_cli(self, *arguments: str, home: Path | None = None) -> Any:
        result = run_reglament(*arguments, "--json", REGLAMENT_HOME=home or self.system.home)
        assert result.returncode == 0, result.stderr
        return json.loads(result.stdout)

    def crash(self) -> None:
        """Kill the system and its PostgreSQL at the same time."""
        postmasters = self.system.find_postmaster_pids()
        self.system.kill()
        for pid in postmasters:
            subprocess.run(["kill", "-9", str(pid)], check=False)

    async def wait_until_alive(self) -> None:
        """Wait until the system responds, whether or not it is ready."""

        async def is_alive() -> bool:
            try:
                return (await self.http.get("/health")).is_success
            except httpx.TransportError:
                return False

        await eventually(is_alive)


@pytest.fixture
async def installation(tmp_path: Path) -> AsyncIterator[Installation]:
    await copy_prepared_databases(tmp_path / "home")
    with SystemProcess(tmp_path / "home") as system:
        async with httpx.AsyncClient(base_url=system.url, timeout=30) as http:
            installation = Installation(system, http)
            await installation.begin()
            yield installation


def take_base_backup(home: Path, to: Path) -> None:
    """Copy the whole running cluster with `pg_basebackup`."""
    host = EmbeddedPostgres(home).socket
    command: list[str | Path] = [
        find_postgres_binary("pg_basebackup"),
        "-h",
        host,
        "-U",
        "postgres",
        "-D",
        to,
        "--checkpoint=fast",
    ]
    subprocess.run(command, check=True, capture_output=True)


def prepare_recovered_home(base: Path, crashed: Path, home: Path) -> EmbeddedPostgres:
    """Put the base backup into a new home, together with the crashed cluster's complete write-ahead log."""
    home.mkdir(mode=0o700)
    for name in ("installation.json", "secret", "signing-key.pem", "shown"):
        shutil.copy2(crashed / name, home / name)
    postgres = EmbeddedPostgres(home)
    make_private_folder(postgres.folder)
    shutil.copytree(base, postgres.data)
    shutil.copytree(crashed / "postgres" / "data" / "pg_wal", postgres.data / "pg_wal", dirs_exist_ok=True)
    return postgres


class TestRestoreFromOldBackup:
    async def test_restored_service_cannot_diverge_from_the_others_unnoticed(
        self, installation: Installation, tmp_path: Path
    ) -> None:
        """It refuses commands, and `verify` lists its missing events. Without that guard, the others dead-letter."""
        await installation.play_acts(*ACTS_BEFORE_BACKUP)
        installation.run_cli("backup", str(tmp_path / "yesterday"), "--service", "commission")
        await installation.play_acts(*ACTS_AFTER_BACKUP)
        await installation.wait_until_replicated()
        installation.system.kill()
        report = installation.run_cli("restore", str(tmp_path / "yesterday"), "--service", "commission")
        # The commission's four events: the sitting was fixed, and the case was scheduled, heard and decided.
        assert report == {"restored": "commission", "missing": 4}
        installation.system.start()
        await installation.wait_until_alive()

        with pytest.raises(Answered) as refused:
            await installation.play_acts("draw-protocol")
        assert (refused.value.status, refused.value.problem["code"]) == (503, "restored-behind")
        ready = (await installation.http.get("/ready")).json()
        assert ready["failing"]["commission.log"] == "RestoredBehind"
        (report,) = [e for e in (await stuck(installation.stage.operator))["waiting"] if e["kind"] == "log"]
        assert (report["service"], report["what"]) == (
            "commission",
            "commands are refused: other services have 4 of its events that it lacks",
        )
        neighbours = ("expertise", "intake", "notification")
        missing = sorted(
            [("commission", f"the event is missing here, but {service_name} has it") for service_name in neighbours] * 4
        )
        differences: list[tuple[str, str]] = []

        async def has_expected_differences() -> bool:
            differences[:] = sorted(await installation.summarize_differences(timeout_seconds=1))
            return differences == missing

        with suppress(TimeoutError):
            await eventually(has_expected_differences)
        assert differences == missing

        await installation.clear_restore_guard()
        await eventually(installation.is_ready)
        await installation.story.get_action_method("convene")(
            installation.example_case.acts[2]
        )  # again, as if it had never happened

        await eventually(installation.has_forked)
        stream_version = f"commission:{installation.story.application}@1"
        report = [
            (d["service"], d["subject"], d["what"]) for d in await installation.list_differences(timeout_seconds=1)
        ]
        assert ("notification", stream_version, "the copy differs from the original in commission") in report


@pytest.mark.exhaustive
class TestRestoreWithWriteAheadLog:
    async def test_case_ends_normally_after_restore_with_full_wal(
        self, installation: Installation, tmp_path: Path
    ) -> None:
        await installation.play_acts(*ACTS_BEFORE_BACKUP)
        take_base_backup(installation.system.home, tmp_path / "base")
        await installation.play_acts(*ACTS_AFTER_BACKUP)
        installation.crash()
        recovered_home = tmp_path / "beside"
        prepare_recovered_home(tmp_path / "base", installation.system.home, recovered_home)
        installation.run_cli("backup", str(tmp_path / "now"), home=recovered_home)
        report = installation.run_cli("restore", str(tmp_path / "now"), "--service", "commission")
        assert report == {"restored": "commission", "missing": 0}
        installation.system.start()
        await installation.system.wait_until_ready()

        await installation.play_acts("draw-protocol", "sign-protocol", "approve-protocol", "notify", "sign-contract")
        state = await installation.story.fetch_case_state("")
        assert state["result"]["outcome"] == "contract"
        assert await installation.summarize_differences() == []
