"""One observed installation per run mode. Its spans go to a fake collector, and its log output is captured."""

import io
import logging
from collections.abc import AsyncIterator, Iterator
from uuid import uuid4

import httpx
import pytest
import pytest_asyncio

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.demo.environment import DemoEnvironment
from reglament.examples.loading import load_example_case
from reglament.storage.home import InstallationHome
from shared.telemetry.log import JsonLinesFormatter
from shared.telemetry.recording import record_spans
from shared.transport.cluster import KafkaCluster
from tests.journeys.installation import Installation, parse_karaganda_time
from tests.journeys.links import PartitionableSystem
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.stores import run_postgres_without_fsync
from tests.support.variations import variations
from tests.support.whole_system import PROCEDURE, serve_on_free_port
from tests.telemetry.collector import run_collector
from tests.telemetry.observed import ObservedInstallation


@pytest.fixture(scope="module", params=variations(["embedded", "kafka"], always=["kafka"]))
def mode(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="module")
async def own_postgres(mode: str, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[EmbeddedPostgres]:
    home = tmp_path_factory.mktemp(f"home-{mode}")
    await copy_prepared_databases(home)
    with run_postgres_without_fsync(home) as server:
        yield server


@pytest.fixture(scope="module")
def captured_log() -> Iterator[io.StringIO]:
    """Capture all log output, including that of libraries, in the production format."""
    stream, root, product_logger = io.StringIO(), logging.getLogger(), logging.getLogger("reglament")
    handler = logging.StreamHandler(stream)
    handler.setFormatter(JsonLinesFormatter())
    before = product_logger.level
    root.addHandler(handler)
    product_logger.setLevel(logging.INFO)
    yield stream
    product_logger.setLevel(before)
    root.removeHandler(handler)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def observed(
    mode: str, request: pytest.FixtureRequest, own_postgres: EmbeddedPostgres, captured_log: io.StringIO
) -> AsyncIterator[ObservedInstallation]:
    bootstrap = str(request.getfixturevalue("kafka")) if mode == "kafka" else None
    cluster = KafkaCluster(bootstrap, prefix=f"{uuid4().hex[:8]}.") if bootstrap else None
    home, urls = InstallationHome.open(own_postgres.home, demonstration=True), list[str]()

    async def record_url(request: httpx.Request) -> None:
        urls.append(str(request.url))

    with run_collector() as collected, record_spans(collected.url) as flush:
        system = PartitionableSystem(home, own_postgres, cluster)
        try:
            async with serve_on_free_port(await system.start()) as url:
                hooks = {"request": [record_url]}
                async with httpx.AsyncClient(base_url=url, timeout=60, event_hooks=hooks) as http:
                    published, _ = load_example_case(PROCEDURE, "granted")
                    stage = DemoEnvironment(http, Client(http, home.issue_operator_token()), published)
                    await stage.prepare_demo_data(parse_karaganda_time("2019-11-25 09:00"))
                    installation = Installation(mode, url, home, system, http, stage)
                    yield ObservedInstallation(installation, collected, flush, captured_log, urls, cluster)
        finally:
            await system.stop()
