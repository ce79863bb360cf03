"""Tests for `reglament evaluation import` and `list` against a running installation."""

import json
import subprocess
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest
import pytest_asyncio

from reglament.client.client import Client
from reglament.demo.evaluation import load_sample_evaluations
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from reglament.operate.evaluations import fetch_all_evaluations
from reglament.storage.home import InstallationHome
from tests.faults.process import SystemProcess
from tests.support.cli import run_reglament
from tests.support.prepared_databases import copy_prepared_databases

pytestmark = pytest.mark.server

SAMPLE_TABLE = load_sample_evaluations()["evaluation-2022/state-institutions"].table
BODY_NAME = {"kk": "Басқарма", "ru": "Управление", "en": "Department"}


class EvaluatorCli:
    """Runs `reglament evaluation` as a logged-in evaluator, and holds the id of an open evaluation."""

    def __init__(self, folder: Path, evaluation: str) -> None:
        self.folder, self.evaluation = folder, evaluation

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return run_reglament("evaluation", *arguments, REGLAMENT_HOME=self.folder)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def evaluator_cli(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[EvaluatorCli]:
    home = tmp_path_factory.mktemp("evaluating") / "home"
    await copy_prepared_databases(home)
    with SystemProcess(home) as system:
        await system.wait_until_ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=60) as http:
            operator = Client(http, InstallationHome.open(system.home).issue_operator_token())
            await operator.put("/api/demonstration/v1/clock", {"now": "2023-03-01T10:00:00+05:00"})
            body = {"bin": make_valid_iin_or_bin("99014000038"), "name": BODY_NAME, "kind": "sector-body"}
            body_id = (await operator.command("/api/scoring/v1/bodies", body))["id"]
            account = {
                "number": make_valid_iin_or_bin("85031545001"),
                "name": "Айгүл Сәрсен",
                "password": DEMO_PASSWORD,
                "language": "en",
            }
            await operator.command("/api/intake/v1/accounts", {**account, "grants": [{"role": "evaluator"}]})
            evaluator = await operator.log_in(account["number"], DEMO_PASSWORD)
            request = {"body": body_id, "period": 2022, "part": "state-institutions"}
            opened = await evaluator.command("/api/scoring/v1/evaluations", request)
        folder = tmp_path_factory.mktemp("login")
        (folder / "login.json").write_text(json.dumps({"url": system.url, "token": evaluator.token}))
        yield EvaluatorCli(folder, opened["id"])


class TestImport:
    async def test_import_accepts_a_valid_table_and_repeating_it_changes_nothing(
        self, evaluator_cli: EvaluatorCli
    ) -> None:
        first = evaluator_cli.run("import", evaluator_cli.evaluation, str(SAMPLE_TABLE), "--json")
        assert first.returncode == 0, first.stderr
        data = json.loads(first.stdout)
        assert (data["rows"], data["new"]) == (3, 3)
        again = evaluator_cli.run("import", evaluator_cli.evaluation, str(SAMPLE_TABLE))
        assert (
            again.stdout == f"3 rows of 3 organisations, {data['facts']} facts; imported before, nothing was changed\n"
        )

    async def test_import_names_the_invalid_cell_and_exits_with_2(
        self, evaluator_cli: EvaluatorCli, tmp_path: Path
    ) -> None:
        invalid_table = tmp_path / "wrong.csv"
        invalid_table.write_text(
            "bin,name,kind,region,date,reporter,source,net-result\n990140000385,A,llp,61,2022-12-31,B,register: 1,5\n"
        )
        result = evaluator_cli.run("import", evaluator_cli.evaluation, str(invalid_table))
        # The check digit is wrong: the valid BIN is 990140000384.
        assert (result.returncode, result.stdout.splitlines()[1].partition(":")[0]) == (2, "A2")

    async def test_list_shows_the_evaluation_with_its_body(self, evaluator_cli: EvaluatorCli) -> None:
        listed = evaluator_cli.run("list")
        named = [make_valid_iin_or_bin("99014000038"), "Басқарма"]
        assert listed.stdout.split() == [evaluator_cli.evaluation, "2022", "state-institutions", "open", *named]


class TestEvaluationPaging:
    async def test_evaluations_are_fetched_from_all_pages(self) -> None:
        pages = {None: ("first", "2"), "2": ("second", "3"), "3": ("third", None)}

        def respond(request: httpx.Request) -> httpx.Response:
            named, after = pages[request.url.params.get("cursor")]
            return httpx.Response(200, json={"items": [{"id": named}], "next": after})

        async with httpx.AsyncClient(transport=httpx.MockTransport(respond), base_url="http://test") as http:
            assert [data["id"] for data in await fetch_all_evaluations(Client(http, "a token"))] == [
                "first",
                "second",
                "third",
            ]
