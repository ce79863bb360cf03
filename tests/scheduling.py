"""Pytest plugin that orders the tests, and sends those that share something costly to one worker."""

import os
from collections import defaultdict
from collections.abc import Generator
from pathlib import Path

import pytest

MAX_WORKERS = 8
"""Each worker imports all tests and runs its own PostgreSQL."""
FOLDERS_OF_AREAS = ("tests/browser/", "tests/journeys/", "tests/simulation/")
"""The tests of each folder and subfolder share one installation per mode."""
FOLDERS_THAT_SHARE = {
    "tests/browser/disputes",
    "tests/browser/identity",
    "tests/browser/offices",
    "tests/browser/sittings",
    "tests/journeys/agencies",
    "tests/journeys/generated",
    "tests/journeys/sittings",
}
"""These small folders use their parent's installation, because starting one takes as long as several tests."""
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


@pytest.hookimpl(optionalhook=True, tryfirst=True)
def pytest_xdist_auto_num_workers() -> int:
    """One worker more than cores uses the time in which the others wait for servers."""
    return min(len(os.sched_getaffinity(0)) + 1, MAX_WORKERS)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None]:
    """Order and group the tests that all other plugins have left."""
    yield
    items[:] = order_by_group(items)
    if worker := getattr(config, "workerinput", None):
        for item in items:
            item.add_marker(pytest.mark.xdist_group(name_worker_group(item, worker["workercount"])))


def order_by_group(items: list[pytest.Item]) -> list[pytest.Item]:
    """Keep each group's tests together, so that its installation starts once.

    Tests that start no server or shared program come first, so that a plain mistake shows at once. The longest groups
    follow, so that the workers finish together.
    """
    groups: dict[str, list[pytest.Item]] = defaultdict(list)
    for item in items:
        groups[_name_group(item)].append(item)

    def rank(group: list[pytest.Item]) -> tuple[int, ...]:
        first = group[0]
        # A parent's installation runs until the worker leaves that folder, so its tests are the folder's last.
        is_last = _uses_parents_installation(first)
        if _find_shared_program(first):
            return (1, is_last)
        if not first.get_closest_marker("server"):
            return (0,)
        return (2 if first.nodeid.startswith(FOLDERS_OF_AREAS) else 3, is_last, -len(group))

    return [item for group in sorted(groups.values(), key=rank) for item in group]


def name_worker_group(item: pytest.Item, workers: int) -> str:
    """With more workers than shared programs, one worker would still be busy with Chromium or forks when all others end."""
    program = _find_shared_program(item)
    is_shared = program == "Kafka" or workers <= len(PATHS_BY_SHARED_PROGRAM)
    return program if program and is_shared else _name_group(item)


def _find_shared_program(item: pytest.Item) -> str | None:
    return next((name for name, paths in PATHS_BY_SHARED_PROGRAM.items() if item.nodeid.startswith(paths)), None)


def _name_group(item: pytest.Item) -> str:
    """Name the group of tests that share a running installation or a file's fixtures."""
    file = item.nodeid.partition("::")[0]
    mode = item.callspec.params.get("mode", "embedded") if hasattr(item, "callspec") else "embedded"
    if not item.get_closest_marker("server"):
        return f"{file} without a server"
    if item.get_closest_marker("own_installation"):
        return f"{file} {mode}"
    if file.startswith(FOLDERS_OF_AREAS):
        folder = Path(file).parent
        return f"{folder.parent if _uses_parents_installation(item) else folder} {mode}"
    return file


def _uses_parents_installation(item: pytest.Item) -> bool:
    return item.getparent(pytest.Dir).nodeid in FOLDERS_THAT_SHARE and not item.get_closest_marker("own_installation")
