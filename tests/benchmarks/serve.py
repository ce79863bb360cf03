"""Server processes for the benchmarks: `python -m tests.benchmarks.serve KIND ARGUMENTS-AS-JSON`.

Each runs one part of a service, and prints its port once it is ready.
"""

import asyncio
import json
import resource
import signal
import sys
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any

import uvloop

from deploy.child import exit_with_parent
from deploy.postgres.embedded import EmbeddedPostgres
from reglament.gateway.router import PrefixRouter
from reglament.http_server import bind_socket, serve_app
from reglament.interpreter import tune_interpreter_after_startup
from reglament.process_app import build_health_and_demo_app
from reglament.service_apps import build_service_apps, import_service
from reglament.storage import stores
from reglament.storage.home import InstallationHome
from services.intake.agencies.feed.subscription import get_agency_feed
from shared.calendar.clock import SystemClock
from shared.kernel.node import ServiceNode
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.telemetry.log import configure_logging

ServerMain = Callable[..., Awaitable[None]]


async def serve_api(service: str, home: str) -> None:
    """Serve one service's API, as its API process does."""
    opened, postgres = InstallationHome(Path(home), demonstration=False), EmbeddedPostgres(Path(home))
    async with _open_node(service, postgres) as node:
        node.start_background_loops({"bells": partial(send_and_receive_commit_notifications, node.store)})
        await _serve(
            PrefixRouter(
                build_service_apps(node, opened), build_health_and_demo_app(node.clock, opened, node.check_readiness)
            )
        )


async def serve_feed(home: str) -> None:
    """Serve intake's API, and run the agencies' feed as its only subscription."""
    opened, postgres = InstallationHome(Path(home), demonstration=False), EmbeddedPostgres(Path(home))
    async with _open_node("intake", postgres) as node:
        node.start_background_loops({"feed": get_agency_feed(node).run})
        await _serve(
            PrefixRouter(
                build_service_apps(node, opened), build_health_and_demo_app(node.clock, opened, node.check_readiness)
            )
        )


@asynccontextmanager
async def _open_node(service: str, postgres: EmbeddedPostgres) -> AsyncIterator[ServiceNode]:
    store, vault = (
        await stores.open_event_store(postgres, service),
        await stores.open_encryption_key_vault(postgres, service),
    )
    node = import_service(service).build(store, vault, SystemClock())
    yield node
    await node.stop()


async def _serve(app: Any) -> None:
    tune_interpreter_after_startup()
    with bind_socket("127.0.0.1", 0) as listener:
        async with serve_app(app, listener) as server:
            print(listener.getsockname()[1], flush=True)
            await server


SERVERS_BY_KIND: dict[str, ServerMain] = {"api": serve_api, "feed": serve_feed}


@asynccontextmanager
async def start_server_process(kind: str, **arguments: Any) -> AsyncIterator[int]:
    """Start a server process of this kind and yield its port."""
    async with start_server(kind, **arguments) as (_, port):
        yield port


@asynccontextmanager
async def start_server(kind: str, **arguments: Any) -> AsyncIterator[tuple[int, int]]:
    """Start a server process of this kind, and yield its process id and its port."""
    command = [sys.executable, "-m", "tests.benchmarks.serve", kind, json.dumps(arguments)]
    started = await asyncio.create_subprocess_exec(
        *command, stdout=asyncio.subprocess.PIPE, preexec_fn=exit_with_parent(signal.SIGKILL)
    )
    try:
        assert started.stdout
        yield started.pid, int(await started.stdout.readline())
    finally:
        started.kill()
        await started.wait()


def raise_open_file_limit() -> None:
    """Raise the limit on open files to the system's maximum."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)


if __name__ == "__main__":
    configure_logging(level=50)
    raise_open_file_limit()
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as _runner:
        _runner.run(SERVERS_BY_KIND[sys.argv[1]](**json.loads(sys.argv[2])))  # type: ignore[arg-type]
