"""The command line beside a running installation: a case looked into, kept up, backed up and brought back."""

import json
import os
import re
import subprocess
import sys
from collections.abc import AsyncIterator
from datetime import datetime
from pathlib import Path
from typing import Any

import asyncpg
import httpx
import pytest
import pytest_asyncio

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import database
from reglament.client.client import Answered, Client
from reglament.client.connection import log_in
from reglament.demo.people import OFFICIALS, PASSWORD, numbered
from reglament.demo.played_case import play
from reglament.demo.worked_cases import load
from reglament.storage.home import Home
from tests.faults.process import System
from tests.papers.reading import words
from tests.support.terminal import typed

pytestmark = pytest.mark.server

COMMAND = Path(sys.executable).with_name("reglament")
NUMBER = "KRG/2019/000001"


class Served:
    """A running demonstration with one refused case in it; `proxy`: an office's, which finds no way back to this machine."""

    def __init__(self, system: System, proxy: str) -> None:
        self.system, self.proxy = system, proxy

    def command(self, *arguments: str, home: Path | None = None) -> subprocess.CompletedProcess[str]:
        proxies = dict.fromkeys(("http_proxy", "https_proxy", "all_proxy"), self.proxy)
        environment = {**os.environ, **proxies, "REGLAMENT_HOME": str(home or self.system.home)}
        return subprocess.run([COMMAND, *arguments], env=environment, capture_output=True, text=True)

    def told(self, *arguments: str) -> Any:
        answered = self.command(*arguments, "--json")
        assert answered.returncode == 0, answered.stderr
        return json.loads(answered.stdout)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def served(tmp_path_factory: pytest.TempPathFactory, nowhere: str) -> AsyncIterator[Served]:
    with System(tmp_path_factory.mktemp("served") / "home") as system:
        await system.ready()
        token = Home.open(system.home).operator_token()
        await play(system.url, token, *load("karaganda-2019/new-business-ideas", "refused"), lambda _: None)
        yield Served(system, nowhere)


class TestPapers:
    async def test_of_a_case_come_as_files(self, served: Served, tmp_path: Path) -> None:
        written = served.command("paper", NUMBER, "-o", str(tmp_path / "new" / "folder"))
        files = written.stdout.splitlines()
        assert [Path(file).name for file in files] == [
            "receipt-KRG-2019-000001.pdf",
            "refusal-KRG-2019-000001.pdf",
            "notice-KRG-2019-000001.pdf",
        ]
        assert "Мотивированный ответ" in words(files[1])

    async def test_of_a_case_that_nobody_knows_are_refused_in_a_line(self, served: Served) -> None:
        refused = served.command("paper", "KRG/2019/999999")
        assert (refused.returncode, refused.stdout) == (2, "")
        assert "there is no application KRG/2019/999999" in refused.stderr


class TestExplain:
    async def test_tells_each_fact_with_its_paragraph_and_what_it_rests_on(self, served: Served) -> None:
        told = served.told("explain", NUMBER)
        events = [(fact["event"], fact["paragraph"]) for fact in told["facts"]]
        assert events == [
            ("ApplicationRegistered", "§5.1"),
            ("ApplicationRefused", "§5.2"),
            ("ApplicantNotified", "§5.2"),
        ]
        registered, refused, notified = told["facts"]
        assert refused["rests_on"] == [registered["id"]]
        assert notified["rests_on"] == [refused["id"]]

    async def test_of_an_unknown_number_says_so(self, served: Served) -> None:
        answered = served.command("explain", "KRG/2019/999999")
        assert (answered.returncode, answered.stderr) == (
            2,
            "there is no application KRG/2019/999999 at this installation\n",
        )


class TestWatch:
    async def test_of_an_ended_case_shows_its_end(self, served: Served) -> None:
        states = [json.loads(line) for line in served.command("watch", NUMBER, "--json").stdout.splitlines()]
        assert states[-1]["result"]["outcome"] == "refused"


class TestKeepingUp:
    async def test_a_read_model_is_built_anew(self, served: Served) -> None:
        assert served.told("rebuild", "notification", "cabinet") == {"view": "cabinet", "rows": 1}

    async def test_a_read_model_that_there_isnt_is_refused_with_those_there_are(self, served: Served) -> None:
        refused = served.command("rebuild", "notification", "cabinets")
        assert (refused.returncode, "Available: cabinet, " in refused.stderr) == (2, True)

    async def test_nothing_is_parked(self, served: Served) -> None:
        assert served.told("parked", "list", "--waiting") == []

    async def test_providers_and_bodies_are_listed(self, served: Served) -> None:
        assert "karaganda-region" in {p["provider"] for p in served.told("provider", "list")}
        [body] = served.told("body", "list")
        assert body["kind"] == "competition-commission"
        assert "chair" in served.command("body", "show", body["id"]).stdout


class TestLookingAfterIt:
    async def test_all_stores_agree(self, served: Served) -> None:
        told = served.told("verify")
        assert (told["clean"], told["differences"]) == (True, [])
        # The calendar, ten editions, the names of thirteen officials, the registration and the refusal; the notice of it.
        assert (told["facts"]["intake"], told["facts"]["notification"]) == (26, 1)

    async def test_a_difference_is_printed_with_exit_code_one(self, served: Served) -> None:
        store = EmbeddedPostgres(served.system.home).dsn(database("notification"))
        connection = await asyncpg.connect(store)
        await connection.execute("update views.cabinet set version = version + 1")
        await connection.close()
        answered = served.command("verify", "--patience", "0")
        assert answered.returncode == 1
        assert "notification  view  cabinet/" in answered.stdout
        served.told("rebuild", "notification", "cabinet")
        assert served.command("verify").returncode == 0

    async def test_nothing_is_stuck(self, served: Served) -> None:
        assert served.told("stuck")["waiting"] == []

    async def test_its_servers_have_what_it_needs(self, served: Served) -> None:
        needs = {(need["server"], need["name"]): need["met"] for need in served.told("check")}
        assert needs["PostgreSQL", "version"]

    async def test_a_trace_is_a_tree(self, served: Served) -> None:
        (registered,) = served.told("trace", NUMBER)["facts"]
        assert (registered["type"], registered["service"]) == ("ApplicationRegistered", "intake")
        (refused,) = registered["facts"]
        assert refused["step"] == "check"
        shown = served.command("trace", NUMBER)
        assert shown.returncode == 0
        assert [w for w in ("ApplicationRefused", "ApplicantNotified") if w not in shown.stdout] == []


class TestALogIn:
    async def test_lasts_until_the_log_out(
        self, served: Served, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async with httpx.AsyncClient(base_url=served.system.url, timeout=30) as http:
            operator = Client(http, Home.open(served.system.home).operator_token())
            number = "900101800019"
            auditor = {
                "number": number,
                "name": "Auditor",
                "password": PASSWORD,
                "grants": [{"role": "auditor"}],
            }
            await operator.command("/api/intake/v1/accounts", auditor)
            monkeypatch.setenv("REGLAMENT_HOME", str(tmp_path))
            await log_in(served.system.url, number, PASSWORD)
            login = tmp_path / "login.json"
            long_ago = "2019-11-25T10:00:00+06:00"
            login.write_text(json.dumps({**json.loads(login.read_text()), "expires_at": long_ago}))
            assert served.command("explain", NUMBER, home=tmp_path).returncode == 0
            renewed = json.loads(login.read_text())
            assert datetime.fromisoformat(renewed["expires_at"]) > datetime.fromisoformat(long_ago)
            assert served.command("logout", home=tmp_path).returncode == 0
            assert not login.exists()
            with pytest.raises(Answered, match="session-over"):
                await Client(http).session("/renewals", renewal=renewed["renewal"])


class TestAnAccountOfSomebodyWhoHasOne:
    async def test_keeps_its_name_and_password_unless_the_operator_says_otherwise(self, served: Served) -> None:
        number, name = OFFICIALS[0].number, OFFICIALS[0].name
        account = await self._account(served, number)
        answers = {"IIN": number, "Password": "another good one", "Repeat": "another good one", "already": "n"}
        shown = typed([COMMAND, "account", "add", "Somebody else", "--role", "auditor"], answers, served.system.home)
        assert "Aborted" in shown
        assert served.told("account", "show", account)["name"] == name

    async def _account(self, served: Served, number: str) -> str:
        async with httpx.AsyncClient(base_url=served.system.url, timeout=30) as http:
            return (await Client(http).session(number=number, password=PASSWORD))["account"]


class TestAOneTimeCode:
    async def test_lets_a_new_official_choose_the_password(self, served: Served) -> None:
        number = numbered("85050530001")
        answers = {"IIN": number, "Password": "", "Repeat": ""}
        added = [COMMAND, "account", "add", "Айбек Нұрланов", "--role", "auditor"]
        await self._choose(served, number, typed(added, answers, served.system.home))

    async def test_lets_somebody_who_forgot_it_choose_another(self, served: Served) -> None:
        number = OFFICIALS[-1].number
        shown = typed([COMMAND, "account", "code"], {"IIN or BIN": number}, served.system.home)
        await self._choose(served, number, shown)

    async def _choose(self, served: Served, number: str, shown: str) -> None:
        [code] = re.findall(r"[0-9A-Z]{5}-[0-9A-Z]{5}-[0-9A-Z]{3}", shown)
        async with httpx.AsyncClient(base_url=served.system.url, timeout=30) as http:
            given = {"number": number, "code": code, "password": "chosen by myself"}
            await Client(http).command("/api/intake/v1/accounts/passwords", given)
            assert await Client(http).session(number=number, password="chosen by myself")


class TestABackup:
    async def test_brings_everything_back_in_a_new_home(self, served: Served, tmp_path: Path) -> None:
        before = served.told("explain", NUMBER)
        written = served.command("backup", str(tmp_path / "kept")).stdout.splitlines()
        assert [Path(file).name for file in written] == [
            "intake.dump",
            "expertise.dump",
            "commission.dump",
            "notification.dump",
            "scoring.dump",
            "demonstration.dump",
            "vault.dump",
        ]
        restored = served.command("restore", str(tmp_path / "kept"), home=tmp_path / "anew")
        assert restored.returncode == 0, restored.stderr
        again = Served(System(tmp_path / "anew"), served.proxy)
        again.system.start()
        try:
            await again.system.ready()
            assert again.told("explain", NUMBER) == before
            assert again.told("clock", "show")["now"].startswith("2019-11-27")
        finally:
            again.system.kill()

    async def test_that_fails_leaves_the_older_one_whole(self, served: Served, tmp_path: Path) -> None:
        files = [Path(file) for file in served.command("backup", str(tmp_path)).stdout.splitlines()]
        older = [file.read_bytes() for file in files]
        key = served.system.home / "signing-key.pem"
        key.rename(key.with_suffix(".away"))
        failed = served.command("backup", str(tmp_path))
        key.with_suffix(".away").rename(key)
        assert (failed.returncode, failed.stderr) == (2, f"{key}: No such file or directory\n")
        assert [file.read_bytes() for file in files] == older
        assert sorted(file.name for file in tmp_path.iterdir()) == ["services", "vault"]  # noqa: ASYNC240 - a listing

    async def test_ends_all_sessions_when_it_is_restored(self, served: Served, tmp_path: Path) -> None:
        connection = await asyncpg.connect(EmbeddedPostgres(served.system.home).dsn(database("intake")))
        before = await connection.fetchval("select count(*) from sessions")
        await connection.close()
        assert before > 0
        served.command("backup", str(tmp_path / "kept"))
        assert served.command("restore", str(tmp_path / "kept"), home=tmp_path / "anew").returncode == 0
        with EmbeddedPostgres(tmp_path / "anew") as restored:
            connection = await asyncpg.connect(restored.dsn(database("intake")))
            assert await connection.fetchval("select count(*) from sessions") == 0
            await connection.close()

    async def test_is_not_restored_over_an_installation(self, served: Served, tmp_path: Path) -> None:
        answered = served.command("restore", str(tmp_path))
        assert answered.returncode == 2
        assert "holds something already" in answered.stderr

    async def test_with_a_file_missing_leaves_nothing(self, served: Served, tmp_path: Path) -> None:
        served.command("backup", str(tmp_path / "kept"))
        (tmp_path / "kept" / "services" / "commission.dump").unlink()
        answered = served.command("restore", str(tmp_path / "kept"), home=tmp_path / "anew")
        assert (answered.returncode, "commission.dump" in answered.stderr) == (2, True)
        assert [p.name for p in tmp_path.iterdir()] == ["kept"]  # noqa: ASYNC240 - a listing

    async def test_with_a_file_cut_off_leaves_nothing(self, served: Served, tmp_path: Path) -> None:
        served.command("backup", str(tmp_path / "kept"))
        dump = tmp_path / "kept" / "services" / "notification.dump"
        dump.write_bytes(dump.read_bytes()[:2000])
        answered = served.command("restore", str(tmp_path / "kept"), home=tmp_path / "anew")
        assert answered.returncode == 2
        assert "Traceback" not in answered.stderr
        assert [p.name for p in tmp_path.iterdir()] == ["kept"]  # noqa: ASYNC240 - a listing

    async def test_of_real_people_that_is_too_old_is_not_restored(self, served: Served, tmp_path: Path) -> None:
        served.command("backup", str(tmp_path / "kept"))
        (tmp_path / "kept" / "vault" / "installation.json").write_text('{"demonstration": false}')
        (tmp_path / "kept" / "vault" / "taken.json").write_text('{"at": "2019-12-02T10:00:00+00:00"}')
        answered = served.command("restore", str(tmp_path / "kept"), home=tmp_path / "anew")
        assert answered.returncode == 2
        assert "good for 30" in answered.stderr
        assert not (tmp_path / "anew").exists()


class TestWithoutAnInstallation:
    async def test_a_command_says_how_to_get_one(self, served: Served, tmp_path: Path) -> None:
        answered = served.command("explain", NUMBER, home=tmp_path / "nothing")
        assert answered.returncode == 2
        assert "reglament run" in answered.stderr
