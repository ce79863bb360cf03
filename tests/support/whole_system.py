"""Runs the whole system in the test's process, with real PostgreSQL, and a port for HTTP and WebSocket."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from unittest.mock import patch
from uuid import uuid4

import httpx
from starlette.types import ASGIApp

from reglament.client.client import Client
from reglament.demo.environment import DemoEnvironment
from reglament.examples.loading import load_example_case
from reglament.http_server import bind_socket, serve_app
from reglament.storage.home import InstallationHome
from shared.calendar.clock import Clock
from shared.transport.cluster import KafkaCluster
from tests.journeys.installation import Installation, parse_karaganda_time
from tests.journeys.links import PartitionableSystem
from tests.journeys.published_events import assert_events_fit_their_schemas
from tests.support.direct_transport import DirectTransport
from tests.support.ordered_clock import OrderedClock
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.stores import run_postgres_without_fsync

PROCEDURE = "karaganda-2019/new-business-ideas"


class PreparedSystem(PartitionableSystem):
    """Runs on a copy of the prepared databases, with an `OrderedClock`."""

    async def start(self) -> ASGIApp:
        with patch("reglament.storage.stores.prepare_databases"):  # It would open forty connections to change nothing.
            return await super().start()

    async def _open_clock(self) -> Clock:
        running = await super()._open_clock()
        return OrderedClock(running.pool, await running.now())


@asynccontextmanager
async def run_installation(
    mode: str, bootstrap: str | None, folder: Path, *, uses_socket: bool = False
) -> AsyncIterator[Installation]:
    """Run the whole system with the officials of `PROCEDURE`.

    Its databases have fixed names, so it gets its own server. Its clients call the app directly, unless `uses_socket`.
    """
    await copy_prepared_databases(folder)
    with run_postgres_without_fsync(folder) as postgres:
        home = InstallationHome.open(postgres.home, demonstration=True)
        cluster = KafkaCluster(bootstrap, prefix=f"{uuid4().hex[:8]}.") if bootstrap else None
        system = PreparedSystem(home, postgres, cluster)
        try:
            app = await system.start()
            transport = None if uses_socket else DirectTransport(app)
            async with (
                serve_on_free_port(app) as url,
                httpx.AsyncClient(base_url=url, timeout=60, transport=transport) as http,
            ):
                published, _ = load_example_case(PROCEDURE, "granted")
                stage = DemoEnvironment(http, Client(http, home.issue_operator_token()), published)
                await stage.prepare_demo_data(parse_karaganda_time("2019-11-25 09:00"))
                yield Installation(mode, url, home, system, http, stage)
                await assert_events_fit_their_schemas(system.nodes)
        finally:
            await system.stop()


@asynccontextmanager
async def serve_on_free_port(app: object) -> AsyncIterator[str]:
    """Serve the app on a free port in this event loop, and yield its URL."""
    with bind_socket("127.0.0.1", 0) as listener:
        async with serve_app(app, listener):
            yield f"http://127.0.0.1:{listener.getsockname()[1]}"
