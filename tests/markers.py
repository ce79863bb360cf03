"""Pytest plugin that selects and schedules tests by their markers. `pyproject.toml` describes each marker."""

import json
import os
import sys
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
SERVER_PROGRAMS = {"initdb", "postgres", "java", "mvn", "docker", "node"}
"""Playwright starts the browser through `node`."""
SERVER_COMMANDS = {"run", "demo", "stack", "serve", "restore"}
"""Subcommands of `reglament` that start a server."""
LAST_FOLDERS = ("tests/browser/", "tests/journeys/")
"""Their shared installations keep running until the session ends. They would slow down and disturb any later test."""
LONGEST_GROUP = "tests/journeys embedded"
"""It starts before the other groups of `LAST_FOLDERS`, so that one worker does not finish it while the other is idle."""
LAST_GROUP = "tests/browser/office exhaustive"
"""It leaves many cases in the shared installation, so it must follow the tests that expect short pages and queues."""

_servers_forbidden = False


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--exhaustive", action="store_true", help="also run the tests marked `exhaustive`")


@pytest.fixture(scope="session")
def exhaustive(pytestconfig: pytest.Config) -> bool:
    """True in `make test-all`. For a test that repeats its check in a loop, where a marker cannot select the repetitions."""
    return bool(pytestconfig.getoption("exhaustive"))


def pytest_configure() -> None:
    sys.addaudithook(_fail_on_server_start)


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None, None, None]:
    """Derive markers before `-m` is applied. Afterwards, drop exhaustive tests and put `LAST_FOLDERS` last."""
    for item in items:
        uses_server_fixture = SERVER_FIXTURES.intersection(getattr(item, "fixturenames", ()))
        if uses_server_fixture or any(map(item.get_closest_marker, SERVER_MARKERS)):
            item.add_marker("server")
        if _mode(item) == "kafka" and _is_repeated_over_kafka(item) and not item.get_closest_marker("both_modes"):
            item.add_marker("exhaustive")
    yield
    if not config.getoption("exhaustive"):
        config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker("exhaustive")])
        items[:] = [item for item in items if not item.get_closest_marker("exhaustive")]
    items.sort(
        key=lambda item: (
            item.nodeid.startswith(LAST_FOLDERS),
            _group(item) != LONGEST_GROUP,
            _group(item) == LAST_GROUP,
        )
    )
    if groups_file := getattr(config, "workerinput", {}).get("groups_file"):
        Path(groups_file).write_text(json.dumps({item.nodeid: _group(item) for item in items}))


def _mode(item: pytest.Item) -> str | None:
    return item.callspec.params.get("mode") if hasattr(item, "callspec") else None


def _is_repeated_over_kafka(item: pytest.Item) -> bool:
    """Return True for a journey that runs in both modes because it does not choose a mode itself."""
    chooses_mode = any(marker.args[0] == "mode" for marker in item.iter_markers("parametrize"))
    return item.nodeid.startswith("tests/journeys/") and not chooses_mode


def _group(item: pytest.Item) -> str:
    """Name the group of tests that share a running installation, and should therefore go to the same worker."""
    file, mode = item.nodeid.partition("::")[0], _mode(item)
    if item.get_closest_marker("own_installation"):
        return f"{file} {mode}"
    if file.startswith("tests/browser/office/") and item.get_closest_marker("exhaustive"):
        return LAST_GROUP
    if file.startswith("tests/journeys/") and mode:
        return f"tests/journeys {mode}"
    if file.startswith("tests/browser/"):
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


def _fail_on_server_start(event: str, arguments: tuple[Any, ...]) -> None:
    """Audit hook: fail a test without the `server` marker just before it starts a server or a browser."""
    if event != "subprocess.Popen" or not _servers_forbidden:
        return
    words = [Path(os.fsdecode(word)).name for word in arguments[1]]
    if words[0] in SERVER_PROGRAMS or ("reglament" in words and SERVER_COMMANDS.intersection(words)):
        pytest.fail(f"This test starts `{' '.join(words[:3])}`. Mark it with @pytest.mark.server.")
