"""A chaos test for a multi-process stack: its processes are killed at random while the workload runs."""

import asyncio
import random
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from reglament.stack.control import ProcessStatus
from reglament.storage.home import InstallationHome
from shared.kernel.store.event_store import EventStore
from tests.faults import damage
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.outcomes import find_deviations
from tests.faults.plans import GRANT_PROCEDURE
from tests.faults.stack import StackProcess
from tests.faults.system_chaos import open_nodes
from tests.faults.workload import Workload, run_workload
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.webhooks import run_receiver

VICTIM_ROLES = ("worker", "worker", "worker", "api", "api", "api", "front", "database", "broker")
"""The process roles from which each victim is drawn. A repeated role is more likely."""
MAX_SECONDS_BETWEEN_KILLS = 15
MAX_RECOVERY_SECONDS = 2 * TEST_TIMEOUT_SECONDS
"""A process may be killed again while it starts, and then has to wait out an outage of the database and of Kafka."""
Operation = Callable[[StackProcess], Awaitable[None]]


@dataclass
class StackChaosRun:
    """One chaos run. `recoveries` holds the seconds from each kill until the killed process works again.

    Deliberate outages are not counted: a long run keeps the database down for a minute, and then Kafka for another.
    `failures` describes the processes that did not come back, and the operator's commands that failed.
    """

    stack: StackProcess
    workload: Workload
    rng: random.Random
    kills: Counter[str] = field(default_factory=Counter)
    recoveries: list[float] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)
    event_count: int = 0

    async def run(self, kills: int, operations: tuple[Operation, ...] = (), commands_per_kill: int = 0) -> None:
        """Run operator commands while killing processes. Then finish the cases and wait until all services catch up.

        Each kill waits for `commands_per_kill` acknowledged commands, for a limited time. Otherwise a small machine
        only restarts processes, and the kills interrupt no work. The first failure ends the killing, so that its cause
        is near the end of the logs.
        """
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._operate(operations))
            while self.kills.total() < kills and not (self.failures or self.workload.failures):
                await self._wait_for_commands(commands_per_kill)
                if victim := await self._kill_random_process():
                    tasks.create_task(self._measure_recovery(victim))
        await self.stack.wait_until_ready()
        await self.workload.finish()
        await self.wait_until_idle()

    async def find_damage(self) -> dict[str, list[str]]:
        """Describe, by area, everything that was lost, duplicated, altered, reordered, stuck, projected wrongly or
        ended unexpectedly.
        """
        problems_by_area = await self.workload.find_damage()
        return {"processes": self.failures, "events": await self.find_damaged_events()} | problems_by_area

    async def find_damaged_events(self) -> list[str]:
        report = await self.stack.run_cli("verify", "--json", exit_codes=(0, 1))
        problems = [str(difference) for difference in report["differences"]]
        async with open_nodes(self.stack.databases) as nodes:
            stores = {service: node.store for service, node in nodes.items()}
            self.event_count = sum((await damage.count_own_events(stores)).values())
            problems += await damage.find_damage(stores, self.workload.journal.list_commands())
            problems += [] if self.workload.failures else await self._find_deviations(stores)
        return problems

    async def _find_deviations(self, stores: dict[str, EventStore]) -> list[str]:
        drivers = self.workload.drivers
        states = [(d.plan.name, d.application, d.state) for d in drivers if d.plan.procedure == GRANT_PROCEDURE]
        other_votes = sum(d.plan.votes for d in drivers if d.plan.procedure != GRANT_PROCEDURE)
        return await find_deviations(stores, states, other_votes)

    async def _wait_for_commands(self, count: int) -> None:
        journal, deadline = self.workload.journal, time.monotonic() + MAX_SECONDS_BETWEEN_KILLS
        wanted = journal.acknowledged_count + count
        await asyncio.sleep(self.rng.uniform(0.5, 2.5))
        while journal.acknowledged_count < wanted and time.monotonic() < deadline:
            await asyncio.sleep(0.2)

    async def _kill_random_process(self) -> ProcessStatus | None:
        role = self.rng.choice(VICTIM_ROLES)
        if not (victims := [row for row in self.stack.list_processes() if row.role == role and row.pid]):
            return None
        victim = self.rng.choice(victims)
        await self.stack.kill(victim)
        self.kills[f"{victim.service} {role}"] += 1
        return victim

    async def _operate(self, operations: tuple[Operation, ...]) -> None:
        try:
            for operation in operations:
                await operation(self.stack)
        except AssertionError as error:
            self.failures.append(f"an operator's command failed: {error}")

    async def _measure_recovery(self, victim: ProcessStatus) -> None:
        """Record how long the victim takes to work again, or to be removed by scaling down."""
        started_at = time.monotonic()
        while any(r.name == victim.name and (r.pid == victim.pid or not r.ready) for r in self.stack.list_processes()):
            if time.monotonic() > started_at + MAX_RECOVERY_SECONDS:
                self.failures.append(f"{victim.name} is stuck after it was killed")
                break
            await asyncio.sleep(0.1)
        self.recoveries.append(time.monotonic() - max(started_at, self.stack.kept_down_at))

    async def wait_until_idle(self) -> None:
        """Wait until all services have caught up or the timeout expires.

        After a timeout, the checks report what is missing.
        """
        deadline = time.monotonic() + TEST_TIMEOUT_SECONDS
        async with open_nodes(self.stack.databases) as nodes:
            while await damage.list_lagging(nodes) and time.monotonic() < deadline:
                await asyncio.sleep(0.3)


@asynccontextmanager
async def start_chaos_run(stack: StackProcess, journal: Journal, rng: random.Random) -> AsyncIterator[StackChaosRun]:
    """Wait for the stack, and keep the workload running on it during the `async with` block."""
    await stack.wait_until_ready()
    token, transport = InstallationHome.open(stack.home).issue_operator_token(), RetryingTransport(journal, rng)
    async with run_receiver() as receiver, run_workload(stack.url, token, transport, receiver) as workload:
        yield StackChaosRun(stack, workload, rng)


async def rolling_restart(stack: StackProcess, *services: str) -> None:
    """Restart the API and worker processes one by one, for these services or for all."""
    for row in stack.list_processes():
        if row.role in ("api", "worker") and (not services or row.service in services):
            await stack.run_cli("restart", row.name)


async def scale_workers(stack: StackProcess, service: str, *counts: int) -> None:
    """Scale the service's workers to each of these counts in turn."""
    for count in counts:
        await stack.run_cli("scale", service, "worker", str(count))


async def keep_down(stack: StackProcess, role: str, seconds: float) -> None:
    """Keep the processes with this role down for `seconds`, killing them whenever they restart."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        for row in stack.list_processes():
            if row.role == role and row.pid:
                await stack.kill(row)
        stack.kept_down_at = time.monotonic()
        await asyncio.sleep(0.05)
