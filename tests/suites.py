"""Divides the tests between `make test` and `make test-system`. Every test belongs to exactly one of them."""

from typing import Literal

Suite = Literal["packages", "system"]

SYSTEM_PATHS = (
    "tests/browser/",
    "tests/faults/",
    "tests/journeys/",
    "tests/kafka/",
    "tests/machines/",
    "tests/simulation/",
    "tests/deploy/test_bundle.py",
    "tests/deploy/test_package.py",
    "tests/intake/agencies/test_kafka_delivery.py",
    "tests/kernel/test_collation.py",
)
"""These tests need an installation, Kafka, a browser or a system package."""
WHOLE_CASES_PATH = "tests/journeys/regulations/"
"""The journeys that `make test` plays, so that it shows whether the services work together."""
OPERATIONS_PATHS = (
    "tests/deploy/",
    "tests/manual/",
    "tests/reglament/",
    "tests/released/",
    "tests/stack/",
    "tests/telemetry/",
)
"""Here only the tests with the marker `server` are system tests."""


def find_suite(path: str, *, needs_server: bool) -> Suite:
    """`path` is a test's id, or its file below the repository's root."""
    if path.startswith(SYSTEM_PATHS) and not path.startswith(WHOLE_CASES_PATH):
        return "system"
    return "system" if needs_server and path.startswith(OPERATIONS_PATHS) else "packages"


def may_have_tests(path: str, suite: Suite) -> bool:
    return suite in (find_suite(path, needs_server=True), find_suite(path, needs_server=False))
