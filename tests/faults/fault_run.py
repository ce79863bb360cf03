"""Run cases in an in-process system while a fault is injected, and check for damage afterwards."""

import asyncio
import random
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.examples.loading import load_example_case
from tests.faults import damage
from tests.faults.in_process import PROCEDURE, InProcessSystem, run_in_process_system
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.story import RealTimeDriver
from tests.support.waiting import eventually

EXAMPLE_CASE_NAMES = ("granted", "refused", "withdrawn")


@dataclass
class FaultRun:
    """An in-process system with retrying clients and the journal of their commands."""

    in_process: InProcessSystem
    journal: Journal
    clients: RetryingTransport

    async def inject_while_cases_run(self, inject_fault: Callable[[], Awaitable[None]]) -> None:
        """Play one case of each kind concurrently, inject the fault while they run, and wait until all have ended."""
        stories = [
            RealTimeDriver(self.in_process.stage, load_example_case(PROCEDURE, name)[1]) for name in EXAMPLE_CASE_NAMES
        ]
        playing = [asyncio.ensure_future(story.play_all_actions()) for story in stories]
        await eventually(lambda: asyncio.sleep(0, any(story.application for story in stories)))
        await inject_fault()
        await asyncio.gather(*playing)

    async def wait_until_unavailable(self) -> None:
        """Wait until a client has got a 503."""
        await eventually(lambda: asyncio.sleep(0, bool(self.clients.retry_after_values)))

    async def find_damage(self) -> list[str]:
        """Wait until all services have caught up, then describe anything lost, duplicated, altered, reordered, stuck or
        misprojected.
        """
        nodes = self.in_process.system.nodes

        async def is_idle() -> bool:
            return not await damage.list_lagging(nodes)

        await eventually(is_idle)
        problems = await damage.find_damage(
            {name: node.store for name, node in nodes.items()}, self.journal.list_commands()
        )
        return problems + [line for node in nodes.values() for line in await damage.check_read_models(node)]


@asynccontextmanager
async def start_fault_run(postgres: EmbeddedPostgres, bootstrap: str | None, folder: Path) -> AsyncIterator[FaultRun]:
    """Start an in-process system for a fault test. The journal goes in `folder`, which the fault must not affect."""
    clients: list[RetryingTransport] = []
    with Journal(folder / "journal") as journal:

        def wrap_transport(inner_transport: httpx.AsyncBaseTransport) -> RetryingTransport:
            clients.append(RetryingTransport(journal, random.Random(1), inner_transport))
            return clients[0]

        async with run_in_process_system(postgres, bootstrap, wrap_transport) as running:
            yield FaultRun(running, journal, clients[0])
