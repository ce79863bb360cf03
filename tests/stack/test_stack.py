"""Tests of `reglament stack`, which runs a formerly embedded installation as many processes over Kafka."""

import json
import os
import signal
import time
from collections.abc import AsyncIterator, Callable, Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest

from reglament.demo.people import DEMO_PASSWORD, DEMO_USERS
from reglament.stack.control import SUPERVISOR_STATE_FILE, ProcessStatus
from reglament.storage.home import InstallationHome
from shared.contracts.topics import SERVICES
from tests.faults.process import find_process_tree as family_of
from tests.faults.stack import StackProcess
from tests.support.cli import run_reglament, start_reglament
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.variations import variations

pytestmark = pytest.mark.server

TIMEOUT_SECONDS = 120
DEMO_CASE_ARGS = ("demo", "--json", "--outcome", "refused")
REGIONAL_ACT_DIR = Path(__file__).parents[1] / "reglament" / "tobyl-2021"


def run_cli(stack: StackProcess, *arguments: str) -> Any:
    """Run a CLI command against the stack and return the JSON on its last line of output."""
    completed = run_reglament(*arguments, **cli_environment(stack))
    assert completed.returncode == 0, completed.stdout + completed.stderr
    return json.loads(completed.stdout.splitlines()[-1]) if completed.stdout.strip() else None


def start_second_stack(stack: StackProcess, **extra_env: str) -> tuple[int, str]:
    """Try to start another stack in the same home folder. Return its exit code and error output."""
    completed = run_reglament("stack", **cli_environment(stack, **extra_env))
    return completed.returncode, completed.stderr


def cli_environment(stack: StackProcess, **extra_env: str) -> dict[str, str]:
    return {**os.environ, "REGLAMENT_HOME": str(stack.home), "PORT": str(stack.port), **extra_env}


def wait_until(condition: Callable[[], object]) -> None:
    end = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.05)


def is_everything_ready(stack: StackProcess) -> bool:
    rows = stack.list_processes()
    return bool(rows) and all(row.ready for row in rows)


def get_process_row(stack: StackProcess, name: str) -> ProcessStatus:
    return next(r for r in stack.list_processes() if r.name == name)


@pytest.fixture(scope="module")
async def shared_stack(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[StackProcess]:
    """A running stack with a regional act.

    Its home folder comes from an embedded installation that has run one case.
    """
    new_stack = StackProcess(tmp_path_factory.mktemp("stack") / "home", replicas=1)
    await copy_prepared_databases(new_stack.home)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("REGLAMENT_REGULATIONS", str(REGIONAL_ACT_DIR))
        run_cli(new_stack, *DEMO_CASE_ARGS)
        with new_stack:
            wait_until(lambda: is_everything_ready(new_stack))
            yield new_stack


@pytest.fixture
async def stack(shared_stack: StackProcess) -> StackProcess:
    """The shared stack, started again if a test has stopped it."""
    if shared_stack.process.poll() is not None:
        shared_stack.start()
        await shared_stack.wait_until_ready()
    return shared_stack


def count_karaganda_cases(stack: StackProcess) -> int:
    operator = {"Authorization": f"Bearer {InstallationHome.open(stack.home).issue_operator_token()}"}
    cases = httpx.get(f"{stack.url}/api/intake/v1/applications", headers=operator, timeout=30).json()["items"]
    return sum(case["number"].startswith("KRG/2019/") for case in cases)


class TestRunningStack:
    def test_each_service_has_an_api_and_a_worker(self, stack: StackProcess) -> None:
        processes = {(r["service"], r["role"]) for r in run_cli(stack, "ps", "--json")}
        servers = {("portal", "api"), ("front", "front"), ("postgres", "database"), ("kafka", "broker")}
        assert processes == {(s, role) for s in SERVICES for role in ("api", "worker")} | servers

    def test_gateway_serves_pages_and_apis_at_one_address(self, stack: StackProcess) -> None:
        page = httpx.get(stack.url, headers={"Accept-Language": "kk"}, timeout=30)
        assert (page.status_code, page.headers["content-type"]) == (200, "text/html; charset=utf-8")
        assert '<html lang="kk">' in page.text
        assert httpx.get(f"{stack.url}/api/intake/v1/health", timeout=30).json() == {"status": "alive"}
        wait_until(lambda: httpx.get(f"{stack.url}/ready", timeout=30).json() == {"ready": True, "failing": {}})

    def test_demo_user_can_log_in_with_one_request(self, stack: StackProcess) -> None:
        session = httpx.post(f"{stack.url}/api/demonstration/v1/people/clerk/sessions", timeout=60)
        auth_headers = {"Authorization": f"Bearer {session.json()['token']}"}
        assert (
            httpx.get(f"{stack.url}/api/intake/v1/accounts/me", headers=auth_headers).json()["name"] == "Асель Төлеген"
        )

    def test_logout_on_the_pages_is_logged_with_its_source_and_reaches_every_service(self, stack: StackProcess) -> None:
        httpx.post(f"{stack.url}/api/demonstration/v1/people/clerk/sessions", timeout=60)
        with httpx.Client(base_url=stack.url, headers={"X-Forwarded-For": "203.0.113.7"}, timeout=30) as browser:
            browser.post("/login", data={"number": DEMO_USERS["clerk"].number, "password": DEMO_PASSWORD})
            bearer = {"Authorization": f"Bearer {browser.cookies['session']}"}

            def get_statuses() -> set[int]:
                return {browser.get(f"/api/{service}/v1/openings", headers=bearer).status_code for service in SERVICES}

            assert get_statuses() == {403}
            browser.post("/logout")
            wait_until(lambda: get_statuses() == {401})
            auditor = {"Authorization": f"Bearer {InstallationHome.open(stack.home).issue_operator_token()}"}
            [logout] = browser.get("/api/intake/v1/security-log?kind=logout", headers=auditor).json()["items"]
        assert logout["source"] == "203.0.113.7"

    def test_the_embedded_installations_case_is_there(self, stack: StackProcess) -> None:
        wait_until(lambda: run_cli(stack, "watch", "KRG/2019/000001", "--json")["result"]["outcome"] == "refused")

    def test_new_case_gets_the_next_number_and_spans_from_apis_and_workers(self, stack: StackProcess) -> None:
        wait_until(lambda: count_karaganda_cases(stack))
        number = f"KRG/2019/{count_karaganda_cases(stack) + 1:06}"
        result = run_cli(stack, "demo", "--json", "--url", stack.url)
        assert result["outcome"] == "contract"
        assert result["application"]["number"] == number

        def list_spans_of_registration() -> set[tuple[str, str]]:
            traces = run_cli(stack, "trace", "--spans", "--json", number)["traces"]
            return {(span["service"], span["name"].split()[0]) for trace in traces[:1] for span in trace["spans"]}

        wanted = {("intake", kind) for kind in ("POST", "command", "append", "send", "view")}
        wanted |= {("notification", kind) for kind in ("process", "view", "reaction")}
        wait_until(lambda: wanted <= list_spans_of_registration())

    @pytest.mark.exhaustive
    def test_online_case_runs_with_the_demonstration_keys(self, stack: StackProcess) -> None:
        assert run_cli(stack, *DEMO_CASE_ARGS, "--url", stack.url, "--channel", "portal")["channel"] == "portal"

    def test_a_case_of_the_installations_own_act_runs_to_its_end(self, stack: StackProcess) -> None:
        case_args = ("--procedure", "tobyl-2021/startups", "--case", "refused")
        assert run_cli(stack, "demo", "--json", "--url", stack.url, *case_args)["outcome"] == "refused"

    def test_every_store_agrees_with_every_other(self, stack: StackProcess) -> None:
        assert run_cli(stack, "verify", "--json")["clean"]

    def test_check_command_accepts_the_stacks_kafka(self, stack: StackProcess) -> None:
        completed = run_reglament("check", **cli_environment(stack))
        assert "✓ Kafka, rights: every service has the rights that it needs" in completed.stdout
        assert "✗ Kafka" not in completed.stdout

    def test_another_start_on_the_same_home_is_refused(self, stack: StackProcess) -> None:
        code, stderr = start_second_stack(stack, PORT="0")
        assert (code, "already in use" in stderr) == (2, True)

    def test_a_port_that_is_taken_is_refused(self, stack: StackProcess) -> None:
        completed = run_reglament("stack", **cli_environment(stack))
        assert (completed.returncode, "set PORT" in completed.stderr) == (2, True)

    def test_no_process_is_given_another_services_secrets(self, stack: StackProcess) -> None:
        secret_names = {path.name for path in (stack.home / "given" / "commission-worker-1").iterdir()}
        assert secret_names == {
            "postgres-commission",
            "postgres-demonstration",
            "kafka-commission",
            "secret",
            "signing-key.pub",
        }


class TestWhenAProcessIsKilled:
    NAMES = ("notification-worker-1", "intake-api-1", "front", "postgres", "kafka-1")

    @pytest.mark.parametrize("name", variations(NAMES, always=["notification-worker-1", "postgres"]))
    def test_killed_process_is_replaced(self, stack: StackProcess, name: str) -> None:
        before = get_process_row(stack, name)
        assert before.pid
        os.kill(before.pid, signal.SIGKILL)
        wait_until(lambda: get_process_row(stack, name).pid not in (None, before.pid) and is_everything_ready(stack))
        wait_until(lambda: is_gateway_ready(stack))


def is_gateway_ready(stack: StackProcess) -> bool:
    try:
        return httpx.get(f"{stack.url}/ready", timeout=5).status_code == 200
    except httpx.TransportError:
        return False


class TestScaling:
    def test_scaling_up_and_down_updates_processes_and_upstreams(self, stack: StackProcess) -> None:
        names = {"commission-api-1", "commission-api-2"}
        run_cli(stack, "scale", "commission", "api", "2")
        assert {r.name for r in stack.list_processes() if (r.service, r.role) == ("commission", "api")} == names
        second = get_process_row(stack, "commission-api-2")
        upstreams = stack.home / "upstreams" / "commission"
        assert f"http://127.0.0.1:{second.port}" in upstreams.read_text().split()
        run_cli(stack, "scale", "commission", "api", "1")
        assert f"http://127.0.0.1:{second.port}" not in upstreams.read_text().split()
        assert second.name not in {r["name"] for r in run_cli(stack, "ps", "--json")}

    def test_api_process_is_restarted_without_a_failed_request(self, stack: StackProcess, tmp_path: Path) -> None:
        before, statuses = get_process_row(stack, "intake-api-1").pid, []
        run_cli(stack, "scale", "intake", "api", "2")
        restarting = start_reglament(["restart", "intake-api-1"], cli_environment(stack), tmp_path / "output")
        while restarting.poll() is None:
            statuses.append(httpx.get(f"{stack.url}/api/intake/v1/health", timeout=10).status_code)
        assert restarting.returncode == 0
        assert get_process_row(stack, "intake-api-1").pid != before
        assert set(statuses) == {200}


class TestStoppingTheStack:
    async def test_down_leaves_no_processes_or_state(self, stack: StackProcess) -> None:
        stack.known_processes |= family_of(stack.process.pid)
        run_cli(stack, "down", "--json")
        assert await stack.find_leftover_processes() == set()
        assert stack.process.wait(TIMEOUT_SECONDS) == 0
        assert run_cli(stack, "ps", "--json") == []
        assert not (stack.home / "serving.json").exists()


class TestStoppingDuringStartup:
    async def test_down_stops_a_stack_that_is_still_starting(self, tmp_path: Path) -> None:
        with StackProcess(tmp_path / "home", replicas=1) as starting:
            wait_until((starting.home / SUPERVISOR_STATE_FILE).exists)
            starting.known_processes |= family_of(starting.process.pid)
            run_cli(starting, "down", "--json")
            assert starting.process.wait(timeout=5) == 0  # its threads may end a moment after the main thread
            assert await starting.find_leftover_processes() == set()


class TestNonDemoStack:
    @pytest.fixture
    def non_demo_stack(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[StackProcess]:
        monkeypatch.setenv("DEMO", "0")
        with StackProcess(tmp_path / "home", replicas=1) as stack:
            wait_until(lambda: is_everything_ready(stack))
            yield stack

    async def test_non_demo_stack_has_no_demo_routes_and_dies_with_its_supervisor(
        self, non_demo_stack: StackProcess
    ) -> None:
        async with httpx.AsyncClient(base_url=non_demo_stack.url) as http:
            for path in ("clock", "people", "cases", "plays"):
                assert (await http.get(f"/api/demonstration/v1/{path}")).status_code == 404
            assert (await http.get("/")).headers["location"] == "/operator"
        non_demo_stack.known_processes |= family_of(non_demo_stack.process.pid)
        non_demo_stack.process.kill()
        assert await non_demo_stack.find_leftover_processes() == set()
