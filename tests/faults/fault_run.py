"""Cases that run in a house while something is taken from under it, and what is wrong afterwards."""

import asyncio
import random
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.demo.worked_cases import load_worked_case
from tests.faults import damage
from tests.faults.in_process import PROCEDURE, InProcessSystem, run_in_process_system
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.story import RealTimeDriver
from tests.support.waiting import eventually

WORKED_CASE_NAMES = ("granted", "refused", "withdrawn")


@dataclass
class FaultRun:
    """`clients`: what they were told meanwhile."""

    in_process: InProcessSystem
    journal: Journal
    clients: RetryingTransport

    async def inject_while_cases_run(self, inject_fault: Callable[[], Awaitable[None]]) -> None:
        """One case of each kind, all at once, and the trouble in their middle; until all have come to their end."""
        stories = [
            RealTimeDriver(self.in_process.stage, load_worked_case(PROCEDURE, name)[1]) for name in WORKED_CASE_NAMES
        ]
        playing = [asyncio.ensure_future(story.play()) for story in stories]
        await eventually(lambda: asyncio.sleep(0, any(story.application for story in stories)))
        await inject_fault()
        await asyncio.gather(*playing)

    async def find_damage(self) -> list[str]:
        """Everything lost, doubled, changed, out of order, parked or shown wrongly, once all have read everything."""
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
    """`folder`: outside everything that breaks."""
    clients: list[RetryingTransport] = []
    with Journal(folder / "journal") as journal:

        def wrap_transport(inner_transport: httpx.AsyncBaseTransport) -> RetryingTransport:
            clients.append(RetryingTransport(journal, random.Random(1), inner_transport))
            return clients[0]

        async with run_in_process_system(postgres, bootstrap, wrap_transport) as running:
            yield FaultRun(running, journal, clients[0])
