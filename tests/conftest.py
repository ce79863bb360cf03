"""Shared fixtures: one PostgreSQL server and one Kafka broker per test run, each started when a test first needs it."""

import asyncio
import gc
import os
import socket
from collections.abc import AsyncIterator, Callable, Generator, Iterator
from functools import cache
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

import pytest
import uvloop
from argon2 import PasswordHasher
from hypothesis import settings
from typer.main import get_command

from deploy.kafka.broker import LocalKafkaBroker
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.binaries import CLEAN_ENVIRONMENT
from deploy.postgres.embedded import EmbeddedPostgres
from reglament.gateway.proxy_http import DEFAULT_TIMEOUTS_SECONDS
from reglament.interpreter import tune_interpreter_after_startup, tune_interpreter_for_startup
from shared.identity import passwords
from tests.support.bundled_acts import load_editions_with_cache
from tests.support.containers import ContainerPostgres, are_containers_requested, kafka_container, postgres_container
from tests.support.root_certificates import PLACES_THAT_CREATE_CONTEXTS, SharedTlsContexts
from tests.support.run_files import lock_run_file
from tests.support.stores import skip_disk_upkeep
from tests.support.warm_stores import WarmStores

GC_THRESHOLD_OBJECTS = 100_000
"""Higher than the product's, because tests need no short pauses."""
MAX_PAUSE_SECONDS = 5
SHORT_TIMEOUTS = (
    "services.intake.agencies.feed.api.MAX_WAIT_SECONDS",
    "services.scoring.fresh.MAX_WAIT_SECONDS",
    "shared.web.read_your_writes.MAX_WAIT_SECONDS",  # after the two modules that copy it when they are imported
    "reglament.gateway.proxy_http.PROBE_TIMEOUT_SECONDS",
    "services.intake.agencies.delivery.http_client.RESPONSE_BODY_TIMEOUT_SECONDS",
    "services.intake.agencies.delivery.supervisor.FINAL_PROGRESS_SAVE_TIMEOUT_SECONDS",
    "shared.kernel.node.READINESS_TIMEOUT_SECONDS",
    "shared.kernel.tracing.CASE_NUMBER_LOOKUP_TIMEOUT_SECONDS",
)
QUICK_KAFKA_INTERVALS = {
    "shared.transport.offsets.OFFSET_CHECK_INTERVAL_SECONDS": 0.2,
    "shared.transport.receiver.FETCH_MAX_WAIT_MS": 100,
    "shared.transport.receiver.RETRY_DELAY_SECONDS": 0.05,
    "shared.transport.relay.WATERMARK_INTERVAL_SECONDS": 0.2,
    "shared.transport.relay.WATERMARK_RETRY_SECONDS": 0.2,
    "shared.transport.watermark_tracker.WATERMARK_RETRY_SECONDS": 0.05,
    "shared.transport.stalled_consumer.CLUSTER_POLL_SECONDS": 0.1,
    "shared.transport.cluster.CLUSTER_POLL_SECONDS": 0.1,  # after the module that copies it when it is imported
}

tune_interpreter_for_startup()  # Collecting the tests imports all the code.
settings.register_profile("untimed", deadline=None)  # a loaded machine may pause for a second
settings.register_profile("sample", settings.get_profile("untimed"), max_examples=25)


def pytest_configure(config: pytest.Config) -> None:
    """Cache the bundled acts, and let property tests draw 25 examples, or 100 in an exhaustive run.

    Only that run lets Hypothesis parse all our modules for constants to draw, which takes each worker over ten seconds.
    """
    config.add_cleanup((patch := pytest.MonkeyPatch()).undo)
    patch.setattr("shared.procedure.editions.load_editions_from_act_folder", load_editions_with_cache)
    if not config.getoption("exhaustive"):
        patch.setattr("hypothesis.internal.conjecture.providers.is_local_module_file", lambda _: False)
    settings.load_profile("untimed" if config.getoption("exhaustive") else "sample")


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator[None, Any, Any]:
    """Let one worker at a time import a test file, so that the others find its bytecode compiled."""
    if not isinstance(collector, pytest.Module):
        return (yield)
    with lock_run_file(collector.nodeid.replace("/", ".")):
        return (yield)


def pytest_collection_finish() -> None:
    """Run the same after-import step as the product's processes."""
    tune_interpreter_after_startup()
    gc.set_threshold(GC_THRESHOLD_OBJECTS)


@pytest.fixture(scope="session")
def _asyncio_loop_factory() -> Callable[[], asyncio.AbstractEventLoop]:
    """Use uvloop, as the product does. pytest-asyncio's hook for this would give synchronous tests a second loop."""
    return uvloop.new_event_loop


@pytest.fixture(scope="session", autouse=True)
def fast_password_hashing() -> Iterator[None]:
    """Make password hashing cheap. Only the password tests use the real, slow parameters."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(passwords, "_HASHER", PasswordHasher(time_cost=1, memory_cost=8, parallelism=1))
        patch.setattr(passwords, "_DUMMY_ARGON2_HASH", passwords._HASHER.hash(os.urandom(16)))
        yield


@pytest.fixture(scope="session", autouse=True)
def root_certificates_parsed_once() -> Iterator[None]:
    contexts = SharedTlsContexts()
    with pytest.MonkeyPatch.context() as patch:
        for place in PLACES_THAT_CREATE_CONTEXTS:
            patch.setattr(place, contexts.create)
        yield


@pytest.fixture(scope="session", autouse=True)
def command_line_built_once() -> Iterator[None]:
    """`CliRunner` would analyse all commands again for each call."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("typer.testing._get_command", cache(get_command))
        yield


@pytest.fixture(scope="session", autouse=True)
def commands_that_keep_the_workers_priority() -> Iterator[None]:
    """A backup through `CliRunner` would lower this process's CPU weight for all later tests."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("shared.kernel.runtime.niceness.lower_process_priority", lambda: None)
        yield


@pytest.fixture(scope="session", autouse=True)
def timeouts_that_outlast_a_pause() -> Iterator[None]:
    """Lengthen the product's timeouts of a second or two, which a pause of a loaded machine would use up.

    A test of one of these timeouts sets its own value.
    """
    with pytest.MonkeyPatch.context() as patch:
        for name in SHORT_TIMEOUTS:
            patch.setattr(name, resolve_name(name) + MAX_PAUSE_SECONDS)
        patch.setitem(DEFAULT_TIMEOUTS_SECONDS, "connect", DEFAULT_TIMEOUTS_SECONDS["connect"] + MAX_PAUSE_SECONDS)
        yield


@pytest.fixture(scope="session", autouse=True)
def projections_without_pauses() -> Iterator[None]:
    """Switch off the pauses of batches and bulk work. The tests fill the cores and wait for both, so they would gain nothing."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("shared.kernel.subscriptions.pacing.MAX_PAUSE_SECONDS", 0)
        patch.setattr("shared.kernel.runtime.bulk_pacer.MAX_PAUSE_SECONDS", 0)
        yield


@pytest.fixture
def quick_kafka_polling(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shorten the pauses of relays and receivers. None is a timeout, so a slow machine cannot make one fail a test."""
    for name, interval in QUICK_KAFKA_INTERVALS.items():
        monkeypatch.setattr(name, interval)


@pytest.fixture(scope="session")
def closed_port() -> Iterator[int]:
    """Reserve a loopback port on which nothing listens."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield reserved.getsockname()[1]


@pytest.fixture(scope="session")
def unreachable_url(closed_port: int) -> str:
    """Return a base URL that refuses connections."""
    return f"http://127.0.0.1:{closed_port}"


@pytest.fixture(scope="session")
def locales(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder for locales. It is empty until a test creates one with `localedef`."""
    return tmp_path_factory.mktemp("locales")


@pytest.fixture(scope="session")
def embedded_postgres(locales: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmbeddedPostgres]:
    """Start the test run's PostgreSQL server, which can use the locales in `locales`.

    Each test names its own databases.
    """
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(CLEAN_ENVIRONMENT, "LOCPATH", str(locales))
        server = EmbeddedPostgres(tmp_path_factory.mktemp("postgres"))
        server.start()
    skip_disk_upkeep(server)
    yield server
    server.stop()


@pytest.fixture(scope="session")
def postgres(request: pytest.FixtureRequest) -> Iterator[ContainerPostgres | EmbeddedPostgres]:
    """The shared PostgreSQL server: a container with TESTCONTAINERS=1, otherwise the embedded server.

    Tests that need the server's socket, files or locales use `embedded_postgres` instead.
    """
    if are_containers_requested():
        with postgres_container() as container:
            yield container
    else:
        yield request.getfixturevalue("embedded_postgres")


@pytest.fixture(scope="session")
async def warm_stores(postgres: EmbeddedPostgres) -> AsyncIterator[WarmStores]:
    stores = WarmStores(postgres)
    yield stores
    await stores.close()


@pytest.fixture(scope="session")
def kafka(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Yield the address of the test run's Kafka. Each test names its own topics.

    Use KAFKA_BOOTSTRAP if it is set, else a container with TESTCONTAINERS=1, else a broker from the Maven jars.
    """
    if bootstrap := os.environ.get("KAFKA_BOOTSTRAP"):
        yield bootstrap
    elif are_containers_requested():
        with kafka_container() as bootstrap:
            yield bootstrap
    else:
        yield from _run_local_broker(tmp_path_factory.mktemp("kafka"))


def _run_local_broker(root: Path) -> Iterator[str]:
    broker = LocalKafkaBroker(
        root, "-Xmx1g"
    )  # the broker needs about 20 KB for each of the tests' thousands of partitions
    try:
        broker.start()
    except KafkaUnavailable as reason:
        pytest.fail(f"No Kafka to test with: neither KAFKA_BOOTSTRAP nor TESTCONTAINERS is set. {reason}")
    yield broker.bootstrap_servers
    broker.kill()  # a clean stop would take ten seconds to close all partitions
