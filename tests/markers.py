"""Pytest plugin that selects tests by their markers and their suite. `pyproject.toml` describes each marker."""

import asyncio
import os
import subprocess
from collections.abc import Generator, Sequence
from pathlib import Path
from typing import Any, get_args

import pytest

from tests.suites import Suite, find_suite, may_have_tests

SERVER_FIXTURES = {"postgres", "embedded_postgres", "own_postgres", "kafka", "bootstrap", "browser"}
"""A test that uses one of these fixtures, directly or through another fixture, gets the `server` marker."""
SERVER_MARKERS = ("alone", "own_installation")
"""So does a test with one of these markers."""
SERVER_PROGRAMS = {"initdb", "postgres", "java", "mvn", "docker", "node", "prometheus"}
"""Playwright starts the browser through `node`."""
SERVER_COMMANDS = {"run", "demo", "stack", "serve", "restore"}
"""Subcommands of `reglament` that start a server."""
SYSTEM_FIXTURES = {"kafka", "browser"}
SYSTEM_PROGRAMS = {"java", "mvn", "docker", "git", "ps", "ip", "nft", "localedef", "npm", "prometheus", "apt-get"}
"""`make test` must pass on a machine without these."""

_running_test: pytest.Item | None = None


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--exhaustive", action="store_true", help="also run the tests marked `exhaustive`")
    parser.addoption("--suite", choices=get_args(Suite), help="run only the tests of `make test` or `make test-system`")


@pytest.fixture(scope="session")
def exhaustive(pytestconfig: pytest.Config) -> bool:
    """True in `make test-all`. For a test that repeats its check in a loop, where a marker cannot select the repetitions."""
    return bool(pytestconfig.getoption("exhaustive"))


def pytest_configure() -> None:
    """Check each process that a test starts. An audit hook would do too, but slows all tests down."""
    start_process = subprocess.Popen.__init__
    start_async_process = asyncio.create_subprocess_exec

    def check_and_start(process: subprocess.Popen[Any], args: Any, *more: Any, **options: Any) -> None:
        fail_on_forbidden_start([args] if isinstance(args, str | Path) else args)
        start_process(process, args, *more, **options)

    async def check_and_start_async(*command: Any, **options: Any) -> asyncio.subprocess.Process:
        fail_on_forbidden_start(command)
        return await start_async_process(*command, **options)

    subprocess.Popen.__init__ = check_and_start
    asyncio.create_subprocess_exec = check_and_start_async  # uvloop does not use `Popen`.


def pytest_sessionstart(session: pytest.Session) -> None:
    """Refuse a named file of the other suite. It would be left out, and the run would still pass."""
    for name in session.config.args:
        if _is_file_of_other_suite(Path(name.partition("::")[0]).absolute(), session.config):
            raise pytest.UsageError(f"{name} belongs to the other suite. Run it with `make test-area`.")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip the files that have no test of the suite, because every worker would import them."""
    return _is_file_of_other_suite(collection_path, config) or None


def _is_file_of_other_suite(path: Path, config: pytest.Config) -> bool:
    suite = config.getoption("suite")
    if not (suite and path.match("test_*.py") and path.is_relative_to(config.rootpath)):
        return False
    return not may_have_tests(path.relative_to(config.rootpath).as_posix(), suite)


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None]:
    """Derive markers before `-m` is applied. Afterwards, drop the other suite's tests and the exhaustive ones."""
    for item in items:
        uses_server_fixture = SERVER_FIXTURES.intersection(getattr(item, "fixturenames", ()))
        if uses_server_fixture or any(map(item.get_closest_marker, SERVER_MARKERS)):
            item.add_marker("server")
    yield
    config.hook.pytest_deselected(items=[item for item in items if not _is_selected(item)])
    items[:] = filter(_is_selected, items)


def _is_selected(item: pytest.Item) -> bool:
    if item.get_closest_marker("exhaustive") and not item.config.getoption("exhaustive"):
        return False
    return item.config.getoption("suite") in (None, _find_own_suite(item))


def _find_own_suite(item: pytest.Item) -> Suite:
    return find_suite(item.nodeid, needs_server=item.get_closest_marker("server") is not None)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    global _running_test
    _running_test = item
    for fixture in SYSTEM_FIXTURES.intersection(getattr(item, "fixturenames", ())):
        _fail_if_run_by_make_test(item, fixture)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown() -> None:
    """Allow everything during teardown, which also stops the servers of earlier tests."""
    global _running_test
    _running_test = None


def fail_on_forbidden_start(command: Sequence[str | Path]) -> None:
    """Fail a test just before it starts a program that its markers or its suite rule out."""
    if _running_test is None:
        return
    words = [Path(os.fsdecode(word)).name for word in command]
    is_server = words[0] in SERVER_PROGRAMS or ("reglament" in words and SERVER_COMMANDS.intersection(words))
    if is_server and not _running_test.get_closest_marker("server"):
        pytest.fail(f"This test starts `{' '.join(words[:3])}`. Mark it with @pytest.mark.server.")
    if words[0] in SYSTEM_PROGRAMS:
        _fail_if_run_by_make_test(_running_test, words[0])


def _fail_if_run_by_make_test(item: pytest.Item, needed: str) -> None:
    if _find_own_suite(item) == "packages" and not item.get_closest_marker("exhaustive"):
        pytest.fail(f"This test needs `{needed}`, but `make test` needs only Python. List its file in tests/suites.py.")
