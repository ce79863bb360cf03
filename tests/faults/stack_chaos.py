"""A chaos test for a multi-process stack: clients run cases while its processes are killed at random."""

import asyncio
import random
import time
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from itertools import cycle, islice
from typing import Any
from unittest.mock import patch

import httpx

from reglament.client.client import Client
from reglament.demo.example_case import parse_local_time
from reglament.demo.example_case_loading import load_example_case
from reglament.stack.control import ProcessStatus
from reglament.storage.home import InstallationHome
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.faults import damage
from tests.faults.in_process import PROCEDURE
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.outcomes import find_deviations
from tests.faults.stack import AdministratorAccess, StackProcess
from tests.faults.story import RealTimeDriver, SharedStage
from tests.faults.system_chaos import EXAMPLE_CASE_NAMES, open_nodes
from tests.support.waiting import TEST_TIMEOUT_SECONDS

CLIENT_COUNT = 4
VICTIM_ROLES = ("worker", "worker", "worker", "api", "api", "api", "front", "database", "broker")
"""The process roles from which each victim is drawn. A repeated role is more likely."""
Operation = Callable[[StackProcess], Awaitable[None]]


@dataclass
class StackChaosRun:
    """One chaos run. `recoveries` holds the seconds from each kill until the killed process works again."""

    stack: StackProcess
    journal: Journal
    rng: random.Random
    kills: Counter[str] = field(default_factory=Counter)
    recoveries: list[float] = field(default_factory=list)
    cases: list[tuple[str, RealTimeDriver]] = field(default_factory=list)
    states: list[tuple[str, str, dict[str, Any]]] = field(default_factory=list)
    unfinished: list[str] = field(default_factory=list)
    event_count: int = 0
    finished: asyncio.Event = field(default_factory=asyncio.Event)

    async def run(self, kills: int, operations: tuple[Operation, ...] = ()) -> None:
        """Run cases and operator commands while killing processes.

        Then finish the cases and wait until all services catch up.
        """
        with (
            patch("reglament.client.client.PATIENCE", TEST_TIMEOUT_SECONDS),
            patch("reglament.demo.scripted_case.PATIENCE", TEST_TIMEOUT_SECONDS),
        ):
            await self._run(kills, operations)
        await self.stack.wait_until_ready()
        await self._wait_until_idle()

    async def _run(self, kills: int, operations: tuple[Operation, ...]) -> None:
        transport = RetryingTransport(self.journal, self.rng)
        async with httpx.AsyncClient(base_url=self.stack.url, transport=transport, timeout=20) as http:
            operator = Client(http, InstallationHome.open(self.stack.home).issue_operator_token())
            self.stage = SharedStage(http, operator, load_example_case(PROCEDURE, "granted")[0])
            await self.stage.begin(parse_local_time("2019-11-25 09:00", "Asia/Almaty"))
            clients = [asyncio.ensure_future(self._run_client(first)) for first in range(CLIENT_COUNT)]
            await self._kill_randomly(kills, operations)
            await asyncio.wait(clients, timeout=TEST_TIMEOUT_SECONDS)
            self.unfinished = [
                _describe_stuck_client(outcome) for outcome in await cancel_and_wait(*clients) if outcome is not None
            ]
            if not self.unfinished:
                self.states = [
                    (name, story.application, await story.fetch_case_state("")) for name, story in self.cases
                ]

    async def find_damage(self) -> list[str]:
        """Describe everything that was lost, duplicated, altered, reordered, stuck, projected wrongly or ended
        unexpectedly.
        """
        problems = [str(difference) for difference in await self._run_verify()]
        async with open_nodes(AdministratorAccess(self.stack.home)) as nodes:
            stores = {service: node.store for service, node in nodes.items()}
            self.event_count = sum((await damage.count_own_events(stores)).values())
            problems += await damage.find_damage(stores, self.journal.list_commands())
            return [
                *problems,
                *self.unfinished,
                *([] if self.unfinished else await find_deviations(stores, self.states)),
            ]

    async def _run_verify(self) -> list[Any]:
        report: dict[str, Any] = await self.stack.run_cli("verify", "--json")
        differences: list[Any] = report["differences"]
        return differences

    async def _run_client(self, first: int) -> None:
        """Play one case after another, cycling through the example cases."""
        for name in islice(cycle(EXAMPLE_CASE_NAMES), first, None):
            if self.finished.is_set():
                return
            story = RealTimeDriver(self.stage, load_example_case(PROCEDURE, name)[1])
            self.cases.append((name, story))
            await story.play_all_actions()

    async def _kill_randomly(self, kills: int, operations: tuple[Operation, ...]) -> None:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._operate(operations))
            while sum(self.kills.values()) < kills:
                await asyncio.sleep(self.rng.uniform(0.5, 2.5))
                role = self.rng.choice(VICTIM_ROLES)
                victims = [row for row in self.stack.list_processes() if row.role == role and row.pid]
                if victims:
                    victim = self.rng.choice(victims)
                    await self.stack.kill(victim)
                    self.kills[f"{victim.service} {role}"] += 1
                    tasks.create_task(self._measure_recovery(victim))
        self.finished.set()

    async def _operate(self, operations: tuple[Operation, ...]) -> None:
        for operation in operations:
            await operation(self.stack)

    async def _measure_recovery(self, victim: ProcessStatus) -> None:
        """Record how long the victim takes to work again, or to be removed by scaling down."""
        started_at = time.monotonic()
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while any(
                r.name == victim.name and (r.pid == victim.pid or not r.ready) for r in self.stack.list_processes()
            ):
                await asyncio.sleep(0.05)
        self.recoveries.append(time.monotonic() - started_at)

    async def _wait_until_idle(self) -> None:
        """Wait until all services have caught up or the timeout expires.

        After a timeout, the checks report what is missing.
        """
        deadline = time.monotonic() + TEST_TIMEOUT_SECONDS
        async with open_nodes(AdministratorAccess(self.stack.home)) as nodes:
            while await damage.list_lagging(nodes) and time.monotonic() < deadline:
                await asyncio.sleep(0.3)


def _describe_stuck_client(outcome: BaseException) -> str:
    return f"a client is stuck: {type(outcome).__name__} {outcome}"


def count_damage_by_kind(problems: list[str]) -> dict[str, int]:
    """Count the problem descriptions by kind of damage."""
    kinds = {
        "lost": ("lacks", "is lost", "never acknowledged", "missing after version", "has not arrived", "is missing"),
        "doubled": ("times",),
        "out_of_order": ("earlier version",),
        "stuck": ("holds back", "is parked", "is stuck"),
    }
    counts = {kind: sum(any(w in line for w in words) for line in problems) for kind, words in kinds.items()}
    return counts | {
        "otherwise": sum(not any(w in line for words in kinds.values() for w in words) for line in problems)
    }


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
        await asyncio.sleep(0.05)
