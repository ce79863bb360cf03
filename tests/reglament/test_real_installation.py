"""Tests for a real (non-demo) installation: system clock, a custom act in force today, accounts created by hand."""

import asyncio
import json
import re
import shutil
import subprocess
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import httpx
import pytest
import pytest_asyncio
import yaml

from reglament.client.client import Answered, Client
from reglament.demo.environment import FictionalApplicant
from reglament.demo.people import make_valid_iin_or_bin
from reglament.storage.home import InstallationHome
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.procedure.editions import load_all_editions
from tests.faults.process import SystemProcess
from tests.intake.archives import TOBYL_ACT_DIR
from tests.support.cli import run_reglament
from tests.support.login_attempts import log_in_first_time
from tests.support.waiting import eventually

pytestmark = pytest.mark.server

PROCEDURE_CODE = "invented-region/new-business-ideas"
PASSWORD = "a long enough password"
CLERK_IIN = make_valid_iin_or_bin("85031545001")
EXECUTOR_IIN = make_valid_iin_or_bin("80062230002")


def write_act(folder: Path) -> None:
    """Write a copy of Karaganda's procedure as another region's act, in force since 2020."""
    edition = load_all_editions()["karaganda-2019/new-business-ideas"].edition
    act = edition.act.model_dump(mode="json", by_alias=True, exclude_unset=True)
    act |= {"code": "invented-region", "in_force": {"since": "2020-01-01", "assumed": True}}
    procedure = edition.procedure.model_dump(mode="json", by_alias=True, exclude_unset=True)
    procedure["provider"] |= {"code": "invented-provider", "number_prefix": "INV"}
    folder.mkdir()
    (folder / "act.yaml").write_text(yaml.safe_dump(act, allow_unicode=True))
    (folder / "new-business-ideas.yaml").write_text(yaml.safe_dump(procedure, allow_unicode=True))


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def installation(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[SystemProcess]:
    folder = tmp_path_factory.mktemp("real")
    write_act(folder / "invented-region")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("REGLAMENT_REGULATIONS", str(folder / "invented-region"))
        InstallationHome.open(folder / "home", demonstration=False)
        patch.setenv("PYTHONPROFILEIMPORTTIME", "1")
        with SystemProcess(folder / "home", demonstration=False, is_forked=False) as system:
            patch.delenv("PYTHONPROFILEIMPORTTIME")
            await system.wait_until_ready()
            yield system


def add_account(system: SystemProcess, name: str, number: str, role: str) -> subprocess.CompletedProcess[str]:
    arguments = "account", "add", name, "--role", f"{role}@invented-provider", "--json"
    return run_reglament(*arguments, stdin=f"{number}\n{PASSWORD}\n{PASSWORD}\n", REGLAMENT_HOME=system.home)


def revoke_role(system: SystemProcess, account: str, role: str) -> subprocess.CompletedProcess[str]:
    return run_reglament(
        "account", "revoke", account, "--role", f"{role}@invented-provider", REGLAMENT_HOME=system.home, COLUMNS="300"
    )


def run_secrets_command(system: SystemProcess, home: Path) -> subprocess.CompletedProcess[str]:
    return run_reglament("secrets", REGLAMENT_HOME=home, PORT=str(system.port), DEMO="0")


def test_real_start_imports_no_demo_module(installation: SystemProcess) -> None:
    imported = re.findall(r"^import time:.* (reglament\.\S+)$", installation.read_output(), re.MULTILINE)
    assert {"reglament.cli", "reglament.service_apps"} <= set(imported)
    assert [name for name in imported if name.startswith("reglament.demo")] == []


class TestFirstOperator:
    async def test_first_operator_signs_up_with_the_printed_code(self, installation: SystemProcess) -> None:
        instructions = run_secrets_command(installation, installation.home).stderr
        assert f"{installation.url}/operator" in instructions
        [code] = re.findall(r"\w{5}-\w{5}-\w{3}", instructions)
        await eventually(lambda: asyncio.sleep(0, f"with the code {code}" in installation.read_output()))
        payload = {
            "code": code,
            "number": make_valid_iin_or_bin("64040430004"),
            "name": "Operator",
            "password": PASSWORD,
        }
        async with httpx.AsyncClient(base_url=installation.url, timeout=30) as http:
            await Client(http).command("/api/intake/v1/installation/operator", payload)
            operator = await log_in_first_time(http, payload["number"], PASSWORD)
            me = await operator.get("/api/intake/v1/accounts/me")
            assert [grant["role"] for grant in me["grants"]] == ["operator"]


class TestContainerDeployment:
    def test_home_that_wrote_the_container_secrets_can_create_accounts(
        self, installation: SystemProcess, tmp_path: Path
    ) -> None:
        for name in ("installation.json", "secret", "signing-key.pem"):
            shutil.copy(installation.home / name, tmp_path)
        assert run_secrets_command(installation, tmp_path).returncode == 0
        added = add_account(
            replace(installation, home=tmp_path), "Expert", make_valid_iin_or_bin("75020440004"), "executor"
        )
        assert added.returncode == 0, added.stderr


class TestActPublishing:
    def test_act_publish_publishes_a_folder(self, installation: SystemProcess) -> None:
        result = run_reglament("act", "publish", TOBYL_ACT_DIR, REGLAMENT_HOME=installation.home)
        assert (result.returncode, result.stdout.splitlines()[:1]) == (0, ["Published: tobyl-2021"]), result.stderr

    def test_draw_finds_a_procedure_that_only_the_installation_has(self, installation: SystemProcess) -> None:
        run = partial(run_reglament, REGLAMENT_HOME=installation.home)
        run("act", "publish", TOBYL_ACT_DIR)
        options = ("--format", "bpmn", "--lang", "kk")
        drawn = run("draw", "tobyl-2021/startups", *options)
        assert (drawn.returncode, drawn.stdout) == (0, run("draw", TOBYL_ACT_DIR / "startups.yaml", *options).stdout)
        for arguments, message in (
            (("tobyl-2021/startups", "--kind", "interaction"), "has no portal steps"),
            (("tobyl-2021/nothing",), "no procedure tobyl-2021/nothing"),
        ):
            refused = run("draw", *arguments)
            assert (refused.returncode, message in refused.stderr) == (2, True), refused.stderr


class TestRoleRevocation:
    async def test_account_revoke_removes_only_a_role_that_is_held(self, installation: SystemProcess) -> None:
        added = add_account(installation, "Head", make_valid_iin_or_bin("71110930003"), "head")
        account = json.loads(added.stdout.splitlines()[-1])["id"]
        other = revoke_role(installation, account, "executor")
        assert (other.returncode, "it has: head@invented-provider" in other.stderr) == (2, True)
        assert [revoke_role(installation, account, "head").returncode for _ in range(2)] == [0, 2]


class TestRealInstallationBehaviour:
    async def test_application_is_registered_and_admitted_on_the_system_clock(
        self, installation: SystemProcess
    ) -> None:
        for name, number, role in (("Clerk", CLERK_IIN, "chancellery"), ("Executor", EXECUTOR_IIN, "executor")):
            added = add_account(installation, name, number, role)
            assert added.returncode == 0, added.stderr
            assert json.loads(added.stdout.splitlines()[-1])["id"]
        started_at = datetime.now(UTC)
        async with httpx.AsyncClient(base_url=installation.url, timeout=30) as http:
            clerk, executor = [await log_in_first_time(http, number, PASSWORD) for number in (CLERK_IIN, EXECUTOR_IIN)]
            applicant = FictionalApplicant.generate_applicant(
                "real", load_all_editions()["karaganda-2019/new-business-ideas"]
            )
            package = {
                "procedure": PROCEDURE_CODE,
                "receipt": started_at.isoformat(),
                "applicant": applicant.to_payload(),
                "project": {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000.00"},
                "consent": True,
                "documents": [{"code": code, "sheets": 3} for code, _ in applicant.documents],
            }
            registered = await clerk.command("/api/intake/v1/applications", package)
            await executor.command(f"/api/intake/v1/applications/{registered['id']}/admission", {})
            application = await executor.get(f"/api/intake/v1/applications/{registered['id']}")
            years = {at.astimezone(DEFAULT_TIME_ZONE).year for at in (started_at, datetime.now(UTC))}
            assert application["number"].startswith(tuple(f"INV/{year}/" for year in years))
            assert application["custodian"] == "commission"
            assert datetime.fromisoformat(application["registered_at"]) >= started_at

    async def test_real_installations_clock_cannot_be_moved(self, installation: SystemProcess) -> None:
        token = InstallationHome.open(installation.home).issue_operator_token()
        async with httpx.AsyncClient(base_url=installation.url, timeout=30) as http:
            with pytest.raises(Answered) as refused:
                await Client(http, token).put("/api/demonstration/v1/clock", {"now": "2030-01-01T00:00:00Z"})
        assert refused.value.status == 404

    async def test_real_installation_has_no_demo_routes(self, installation: SystemProcess) -> None:
        async with httpx.AsyncClient(base_url=f"{installation.url}/api/demonstration/v1", timeout=30) as http:
            responses = [await http.get(path) for path in ("/people", "/clock", "/clock/next", "/cases", "/plays")]
            responses += [
                await http.post(path, json={}) for path in ("/people/clerk/sessions", "/clock/moves", "/plays")
            ]
        assert {(response.status_code, response.json()["code"]) for response in responses} == {(404, "unknown-route")}

    async def test_repealed_act_of_2019_is_not_in_force_today(self, installation: SystemProcess) -> None:
        assert add_account(installation, "Clerk", CLERK_IIN, "chancellery").returncode == 0
        async with httpx.AsyncClient(base_url=installation.url, timeout=30) as http:
            procedures = await Client(http).get("/api/intake/v1/procedures")
        in_force = {p["code"]: p["in_force"] for p in procedures}
        assert in_force[PROCEDURE_CODE] is True
        assert in_force["karaganda-2019/new-business-ideas"] is False


class TestExampleAct:
    async def test_example_is_not_published_and_only_its_copy_is_offered(self, installation: SystemProcess) -> None:
        token = InstallationHome.open(installation.home).issue_operator_token()
        async with httpx.AsyncClient(base_url=f"{installation.url}/api/intake/v1", timeout=30) as http:
            operator = Client(http, token)
            listed = [*await Client(http).get("/procedures"), *await operator.get("/acts")]
            examples = [act for act in await operator.get("/acts", examples="true") if act["example"]]
            commands = await operator.get("/procedures/example-2026/hardship/commands")
        assert not [entry["code"] for entry in listed if entry["code"].startswith(("example-", "social-code-2026"))]
        assert [(act["code"], act["published"]) for act in examples] == [
            ("example-2026", False),
            ("example-grants-2026", False),
        ]
        assert [command["name"] for command in commands] == ["take-over-act"]

    async def test_copy_of_the_example_is_the_operators_own(self, installation: SystemProcess) -> None:
        token = InstallationHome.open(installation.home).issue_operator_token()
        days = {"adopted": "2026-01-05", "registered": "2026-01-06", "since": "2026-01-12"}
        name = dict.fromkeys(("kk", "ru", "en"), "Abai")
        copy = {"code": "abai-2026", "name": name, "prefix": "ABA", "number": "4", "registered_as": "7", **days}
        async with httpx.AsyncClient(base_url=f"{installation.url}/api/intake/v1", timeout=30) as http:
            operator = Client(http, token)
            await operator.command("/procedures/example-2026/hardship/values/checks", {"takeover": True})
            await operator.command("/procedures/example-2026/hardship/takeover", copy)
            own = await operator.get("/procedures/abai-2026/hardship")
        assert (own["short"]["en"], own["act"]["example"]) == ("Help in hardship", False)
        assert not re.findall("invented|Ulgi", json.dumps(own))


def test_backup_of_real_data_must_be_encrypted(installation: SystemProcess, tmp_path: Path) -> None:
    for options in ([], ["--service", "intake"], ["--keep", "2"]):
        result = run_reglament("backup", tmp_path, *options, REGLAMENT_HOME=installation.home)
        assert (result.returncode, "--encrypt-to" in result.stderr, list(tmp_path.iterdir())) == (2, True, [])
