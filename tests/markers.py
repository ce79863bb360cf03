"""Pytest plugin that selects and schedules tests by their markers. `pyproject.toml` describes each marker."""

import json
import os
import subprocess
from collections.abc import Generator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from xdist.remote import Producer
from xdist.scheduler import LoadScopeScheduling
from xdist.workermanage import WorkerController

SERVER_FIXTURES = {"postgres", "embedded_postgres", "own_postgres", "kafka", "bootstrap", "browser"}
"""A test that uses one of these fixtures, directly or through another fixture, gets the `server` marker."""
SERVER_MARKERS = ("alone", "own_installation")
"""So does a test with one of these markers."""
SERVER_PROGRAMS = {"initdb", "postgres", "java", "mvn", "docker", "node", "prometheus"}
"""Playwright starts the browser through `node`."""
SERVER_COMMANDS = {"run", "demo", "stack", "serve", "restore"}
"""Subcommands of `reglament` that start a server."""
FOLDERS_OF_AREAS = ("tests/browser/", "tests/journeys/", "tests/simulation/")
"""The tests of each folder and subfolder share one installation per mode."""
PATHS_BY_SHARED_PROGRAM = {
    "Chromium": ("tests/browser/",),
    "Kafka": (
        "tests/kafka/",
        "tests/telemetry/",
        "tests/faults/test_crash_points.py",
        "tests/faults/test_poison.py",
        "tests/faults/test_transport_switch.py",
        "tests/intake/agencies/test_kafka_delivery.py",
    ),
    "fork server": (
        "tests/reglament/",
        "tests/documents/test_seal.py",
        "tests/eds/test_eds_check_cli.py",
        "tests/faults/test_disk_full.py",
        "tests/faults/test_killed.py",
        "tests/faults/test_restored.py",
        "tests/faults/test_starting_and_stopping.py",
        "tests/released/test_backup.py",
        "tests/stack/test_spawning.py",
        "tests/stack/test_stack.py",
    ),
}
"""The tests that need one of these programs go to one worker, so that it starts once. A missing path only costs time."""

_servers_forbidden = False


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--exhaustive", action="store_true", help="also run the tests marked `exhaustive`")


@pytest.fixture(scope="session")
def exhaustive(pytestconfig: pytest.Config) -> bool:
    """True in `make test-all`. For a test that repeats its check in a loop, where a marker cannot select the repetitions."""
    return bool(pytestconfig.getoption("exhaustive"))


def pytest_configure() -> None:
    """Check the `server` marker whenever a process starts. An audit hook would do too, but slows all tests down."""
    start_process = subprocess.Popen.__init__

    def check_and_start(process: subprocess.Popen[Any], args: Any, *more: Any, **options: Any) -> None:
        fail_on_unmarked_server_start([args] if isinstance(args, str | Path) else args)
        start_process(process, args, *more, **options)

    subprocess.Popen.__init__ = check_and_start


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None, None, None]:
    """Derive markers before `-m` is applied. Afterwards, drop exhaustive tests and order the groups."""
    for item in items:
        uses_server_fixture = SERVER_FIXTURES.intersection(getattr(item, "fixturenames", ()))
        if uses_server_fixture or any(map(item.get_closest_marker, SERVER_MARKERS)):
            item.add_marker("server")
    yield
    if not config.getoption("exhaustive"):
        config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker("exhaustive")])
        items[:] = [item for item in items if not item.get_closest_marker("exhaustive")]
    items[:] = _order_by_group(items)
    if groups_file := getattr(config, "workerinput", {}).get("groups_file"):
        Path(groups_file).write_text(
            json.dumps({item.nodeid: _find_shared_program(item) or _group(item) for item in items})
        )


def _order_by_group(items: list[pytest.Item]) -> list[pytest.Item]:
    """Keep each group's tests together, so that its installation starts once.

    The longest groups come first. The short files that need no server come last, so the workers finish together.
    """
    groups: dict[str, list[pytest.Item]] = {}
    for item in items:
        groups.setdefault(_group(item), []).append(item)

    def rank(group: list[pytest.Item]) -> tuple[bool, ...]:
        needs_server = any(item.get_closest_marker("server") for item in group)
        return not needs_server, not _find_shared_program(group[0]), not group[0].nodeid.startswith(FOLDERS_OF_AREAS)

    return [item for group in sorted(groups.values(), key=rank) for item in group]


def _find_shared_program(item: pytest.Item) -> str | None:
    return next((name for name, paths in PATHS_BY_SHARED_PROGRAM.items() if item.nodeid.startswith(paths)), None)


def _group(item: pytest.Item) -> str:
    """Name the group of tests that share a running installation, and should therefore go to the same worker."""
    file = item.nodeid.partition("::")[0]
    mode = item.callspec.params.get("mode", "embedded") if hasattr(item, "callspec") else "embedded"
    if item.get_closest_marker("own_installation"):
        return f"{file} {mode}"
    if file.startswith(FOLDERS_OF_AREAS):
        return f"{Path(file).parent} {mode}"
    return file


class GroupScheduling(LoadScopeScheduling):  # type: ignore[misc]
    """Sends each group of tests to one worker.

    The scheduler sees only test ids, so each worker writes the groups to a file when it has collected the tests.
    xdist's own `loadgroup` mode has no effect with this version of pytest.
    """

    def add_node_collection(self, node: WorkerController, collection: Sequence[str]) -> None:
        file = Path(node.workerinput["groups_file"])
        self._groups: dict[str, str] = json.loads(file.read_text()) if file.exists() else {}
        super().add_node_collection(node, collection)

    def _split_scope(self, nodeid: str) -> str:
        return self._groups.get(nodeid, nodeid)


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: WorkerController) -> None:
    folder = TemporaryDirectory(prefix="reglament-test-groups-")
    node.config.add_cleanup(folder.cleanup)
    node.workerinput["groups_file"] = str(Path(folder.name) / "groups.json")


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: Producer) -> GroupScheduling:
    return GroupScheduling(config, log)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    global _servers_forbidden
    _servers_forbidden = item.get_closest_marker("server") is None


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown() -> None:
    """Allow everything during teardown, which also stops the servers of earlier tests."""
    global _servers_forbidden
    _servers_forbidden = False


def fail_on_unmarked_server_start(command: Sequence[str | Path]) -> None:
    """Fail a test without the `server` marker just before it starts a server or a browser."""
    if not _servers_forbidden:
        return
    words = [Path(os.fsdecode(word)).name for word in command]
    if words[0] in SERVER_PROGRAMS or ("reglament" in words and SERVER_COMMANDS.intersection(words)):
        pytest.fail(f"This test starts `{' '.join(words[:3])}`. Mark it with @pytest.mark.server.")
