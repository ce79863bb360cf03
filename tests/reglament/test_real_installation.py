"""A real installation: no demonstration, the machine's own clock, an act of our own in force today, first accounts by hand."""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import httpx
import pytest
import pytest_asyncio
import yaml

from reglament.client.client import Answered, Client
from reglament.demo.people import numbered
from reglament.demo.stage import InventedApplicant
from reglament.storage.home import Home
from shared.procedure.editions import load_all
from tests.faults.process import System
from tests.intake.archives import TOBYL

pytestmark = pytest.mark.server

COMMAND = Path(sys.executable).with_name("reglament")
CODE = "invented-region/new-business-ideas"
PASSWORD = "a long enough password"
CLERK, EXECUTOR = numbered("85031545001"), numbered("80062230002")


def write_act(folder: Path) -> None:
    """Karaganda's procedure as another region's, in force since 2020."""
    edition = load_all()["karaganda-2019/new-business-ideas"].edition
    act = edition.act.model_dump(mode="json", by_alias=True, exclude_unset=True)
    act |= {"code": "invented-region", "in_force": {"since": "2020-01-01", "assumed": True}}
    procedure = edition.procedure.model_dump(mode="json", by_alias=True, exclude_unset=True)
    procedure["provider"] |= {"code": "invented-provider", "number_prefix": "INV"}
    folder.mkdir()
    (folder / "act.yaml").write_text(yaml.safe_dump(act, allow_unicode=True))
    (folder / "new-business-ideas.yaml").write_text(yaml.safe_dump(procedure, allow_unicode=True))


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def real(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[System]:
    folder = tmp_path_factory.mktemp("real")
    write_act(folder / "invented-region")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("REGLAMENT_REGULATIONS", str(folder / "invented-region"))
        Home.open(folder / "home", demonstration=False)
        with System(folder / "home", demonstration=False) as system:
            await system.ready()
            yield system


def add_account(system: System, name: str, number: str, role: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [COMMAND, "account", "add", name, "--role", f"{role}@invented-provider", "--json"],
        input=f"{number}\n{PASSWORD}\n{PASSWORD}\n",
        env={**os.environ, "REGLAMENT_HOME": str(system.home)},
        capture_output=True,
        text=True,
    )


def revoke(system: System, account: str, role: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [COMMAND, "account", "revoke", account, "--role", f"{role}@invented-provider"],
        env={**os.environ, "REGLAMENT_HOME": str(system.home), "COLUMNS": "300"},
        capture_output=True,
        text=True,
    )


def secrets(system: System, home: Path) -> subprocess.CompletedProcess[str]:
    here = {**os.environ, "REGLAMENT_HOME": str(home), "PORT": str(system.port), "DEMO": "0"}
    return subprocess.run([COMMAND, "secrets"], env=here, capture_output=True, text=True)


class TestItsFirstOperator:
    async def test_comes_with_the_code_that_was_printed(self, real: System) -> None:
        told = secrets(real, real.home).stderr
        assert f"{real.url}/operator" in told
        [code] = re.findall(r"\w{5}-\w{5}-\w{3}", told)
        given = {"code": code, "number": numbered("64040430004"), "name": "Operator", "password": PASSWORD}
        async with httpx.AsyncClient(base_url=real.url, timeout=30) as http:
            await Client(http).command("/api/intake/v1/installation/operator", given)
            operator = await Client(http).log_in(given["number"], PASSWORD)
            me = await operator.get("/api/intake/v1/accounts/me")
            assert [grant["role"] for grant in me["grants"]] == ["operator"]


class TestWhenContainersServeIt:
    def test_the_home_that_gave_them_their_secrets_makes_accounts(self, real: System, tmp_path: Path) -> None:
        for name in ("installation.json", "secret", "signing-key.pem"):
            shutil.copy(real.home / name, tmp_path)
        assert secrets(real, tmp_path).returncode == 0
        added = add_account(replace(real, home=tmp_path), "Expert", numbered("75020440004"), "executor")
        assert added.returncode == 0, added.stderr


class TestAnAct:
    def test_is_published_from_its_folder_by_a_command(self, real: System) -> None:
        here = {**os.environ, "REGLAMENT_HOME": str(real.home)}
        done = subprocess.run([COMMAND, "act", "publish", TOBYL], env=here, capture_output=True, text=True)
        assert (done.returncode, done.stdout.splitlines()[:1]) == (0, ["Published: tobyl-2021"]), done.stderr


class TestARole:
    async def test_is_taken_back(self, real: System) -> None:
        added = add_account(real, "Head", numbered("71110930003"), "head")
        account = json.loads(added.stdout.splitlines()[-1])["id"]
        other = revoke(real, account, "executor")
        assert (other.returncode, "it has: head@invented-provider" in other.stderr) == (2, True)
        assert [revoke(real, account, "head").returncode for _ in range(2)] == [0, 2]


class TestWhenTheFirstAccountsAreMade:
    async def test_a_package_is_registered_and_admitted_today(self, real: System) -> None:
        for name, number, role in (("Clerk", CLERK, "chancellery"), ("Executor", EXECUTOR, "executor")):
            added = add_account(real, name, number, role)
            assert added.returncode == 0, added.stderr
            assert json.loads(added.stdout.splitlines()[-1])["id"]
        began = datetime.now(UTC)
        async with httpx.AsyncClient(base_url=real.url, timeout=30) as http:
            clerk, executor = [await Client(http).log_in(number, PASSWORD) for number in (CLERK, EXECUTOR)]
            applicant = InventedApplicant.invent("real", load_all()["karaganda-2019/new-business-ideas"])
            package = {
                "procedure": CODE,
                "receipt": began.isoformat(),
                "applicant": applicant.given(),
                "project": {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000.00"},
                "consent": True,
                "documents": [{"code": code, "sheets": 3} for code, _ in applicant.documents],
            }
            registered = await clerk.command("/api/intake/v1/applications", package)
            await executor.command(f"/api/intake/v1/applications/{registered['id']}/admission", {})
            shown = await executor.get(f"/api/intake/v1/applications/{registered['id']}")
            assert shown["number"].startswith(f"INV/{began.year}/")
            assert shown["custodian"] == "commission"
            assert datetime.fromisoformat(shown["registered_at"]) >= began

    async def test_its_clock_cannot_be_moved(self, real: System) -> None:
        token = Home.open(real.home).operator_token()
        async with httpx.AsyncClient(base_url=real.url, timeout=30) as http:
            with pytest.raises(Answered) as refused:
                await Client(http, token).put("/api/demonstration/v1/clock", {"now": "2030-01-01T00:00:00Z"})
        assert refused.value.status == 404

    async def test_nobodys_role_can_be_taken_and_no_case_is_played(self, real: System) -> None:
        async with httpx.AsyncClient(base_url=f"{real.url}/api/demonstration/v1", timeout=30) as http:
            asked = [await http.get(path) for path in ("/people", "/clock", "/clock/next", "/cases", "/plays")]
            asked += [await http.post(path, json={}) for path in ("/people/clerk/sessions", "/clock/moves", "/plays")]
        assert {(answer.status_code, answer.json()["code"]) for answer in asked} == {(404, "unknown-route")}

    async def test_an_act_of_2019_takes_no_application_today(self, real: System) -> None:
        assert add_account(real, "Clerk", CLERK, "chancellery").returncode == 0
        async with httpx.AsyncClient(base_url=real.url, timeout=30) as http:
            procedures = await Client(http).get("/api/intake/v1/procedures")
        in_force = {p["code"]: p["in_force"] for p in procedures}
        assert in_force[CODE] is True
        assert in_force["karaganda-2019/new-business-ideas"] is False
