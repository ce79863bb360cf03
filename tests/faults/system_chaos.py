"""A chaos test for one `reglament run` system: clients run cases while its processes are killed at random."""

import asyncio
import os
import random
import signal
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import cycle, islice
from pathlib import Path

import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import PostgresCluster
from reglament.client.client import Client
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from reglament.service_apps import import_service
from reglament.storage import stores
from reglament.storage.home import InstallationHome
from shared.calendar.clock import SystemClock
from shared.contracts.topics import SERVICES
from shared.kernel.node import ServiceNode
from tests.faults import damage
from tests.faults.in_process import PROCEDURE
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.process import SystemProcess
from tests.faults.story import RealTimeDriver, SharedStage
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

EXAMPLE_CASE_NAMES = ("granted", "refused-by-commission", "refused", "withdrawn", "declined")
MAX_COMMANDS_BETWEEN_KILLS = 25
WHOLE_SYSTEM_TARGETS = ("everything", "everything while it starts")
PROCESS_TARGETS = {
    "its postgres": SystemProcess.find_postmaster_pids,
    "a backend": SystemProcess.find_backend_pids,
    "its broker": SystemProcess.find_broker_pids,
}


@dataclass
class SystemChaosRun:
    """One chaos run. `journal` records the clients' responses.

    `cases` pairs each case with the example case that it follows.
    """

    system: SystemProcess
    journal: Journal
    rng: random.Random
    kills: Counter[str] = field(default_factory=Counter)
    cases: list[tuple[str, RealTimeDriver]] = field(default_factory=list)
    finished: asyncio.Event = field(default_factory=asyncio.Event)

    async def run(self, rounds: int, client_count: int) -> None:
        """Run cases while every target is killed `rounds` times, in random order.

        Then finish the open cases and wait until all services have caught up.
        """
        transport = RetryingTransport(self.journal, self.rng)
        async with httpx.AsyncClient(base_url=self.system.url, transport=transport, timeout=20) as http:
            operator = Client(http, InstallationHome.open(self.system.home).issue_operator_token())
            self.stage = SharedStage(http, operator, load_example_case(PROCEDURE, "granted")[0])
            await self.stage.begin(parse_local_time("2019-11-25 09:00", "Asia/Almaty"))
            async with asyncio.TaskGroup() as tasks:
                for first in range(client_count):
                    tasks.create_task(self._run_client(first))
                tasks.create_task(self._kill_randomly(rounds))
            self.states = [(name, story.application, await story.fetch_case_state("")) for name, story in self.cases]
        await wait_until_caught_up_in_home(self.system.home)

    async def _run_client(self, first: int) -> None:
        """Play one case after another, cycling through the example cases."""
        for name in islice(cycle(EXAMPLE_CASE_NAMES), first, None):
            if self.finished.is_set():
                return
            story = RealTimeDriver(self.stage, load_example_case(PROCEDURE, name)[1])
            self.cases.append((name, story))
            await story.play_all_actions()

    async def _kill_randomly(self, rounds: int) -> None:
        targets = [*PROCESS_TARGETS, *WHOLE_SYSTEM_TARGETS]
        if self.system.mode == "embedded":
            targets.remove("its broker")
        for target in self.rng.sample(targets * rounds, len(targets) * rounds):
            await self._wait_for_progress()
            if target in WHOLE_SYSTEM_TARGETS:
                await self._kill_everything(kill_during_start=target == "everything while it starts")
            else:
                await eventually(partial(self._try_kill, target))
            self.kills[target] += 1
        self.finished.set()

    async def _wait_for_progress(self) -> None:
        """Wait for some more commands, so that the next kill interrupts work however slow the machine is."""
        wanted = self.journal.acknowledged_count + self.rng.randint(1, MAX_COMMANDS_BETWEEN_KILLS)
        await eventually(lambda: asyncio.sleep(0, self.journal.acknowledged_count >= wanted))
        await asyncio.sleep(self.rng.uniform(0, 0.1))

    async def _try_kill(self, target: str) -> bool:
        if victims := PROCESS_TARGETS[target](self.system):
            with suppress(ProcessLookupError):
                os.kill(self.rng.choice(victims), signal.SIGKILL)
                return True
        return False

    async def _kill_everything(self, kill_during_start: bool) -> None:
        self.system.kill()
        self.system.start()
        if kill_during_start:
            await asyncio.sleep(self.rng.uniform(0, 1))
            self.system.kill()
            self.system.start()
        await self.system.wait_until_ready()


@asynccontextmanager
async def open_nodes(cluster: PostgresCluster) -> AsyncIterator[dict[str, ServiceNode]]:
    """Build the services on an installation's databases, without starting them."""
    event_stores = {s: await stores.open_event_store(cluster, s) for s in SERVICES}
    vaults = {s: await stores.open_encryption_key_vault(cluster, s) for s in SERVICES}
    yield {s: import_service(s).build(event_stores[s], vaults[s], SystemClock()) for s in SERVICES}
    for service in SERVICES:
        await event_stores[service].close()
        await vaults[service].close()


async def wait_until_caught_up_in_home(home: Path) -> None:
    """Wait until every service has processed all events."""
    async with open_nodes(EmbeddedPostgres(home)) as nodes, asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while await damage.list_lagging(nodes):
            await asyncio.sleep(0.3)
