"""A small system that crashes at a named failpoint and restarts from its event stores, as often as a test wants."""

import asyncio
import random
import re
from collections.abc import Sequence
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import partial
from typing import Any
from uuid import UUID, uuid5

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.telemetry.correlation import use_correlation_id
from shared.transport.copying import copy_events_forever
from tests.faults import damage
from tests.faults.journal import SentCommand
from tests.faults.recording import CIPHER, build_admit_command, when_admitted_then_note
from tests.kafka.running import KafkaLink
from tests.support.stores import ROOT, FixedClock, build_minimal_service, open_empty_store, open_empty_vault
from tests.support.waiting import eventually

CASE_COUNT = 5
FAILPOINT_CALL_PATTERN = re.compile(r'failpoints\.trigger_test_failpoint\("([^"]+)"\)')
ID_NAMESPACE = UUID(int=4)
TABLE_DDL = "create table {table}(subject text primary key, facts int not null)"


def find_failpoints(folder: str) -> list[str]:
    """Return the names of all failpoints in this folder of `shared` and its subfolders."""
    texts = (path.read_text() for path in (ROOT / "shared" / folder).rglob("*.py"))
    return sorted({point for text in texts for point in FAILPOINT_CALL_PATTERN.findall(text)})


def build_case_id(number: int) -> str:
    return str(uuid5(ID_NAMESPACE, f"case {number}"))


class Crash(BaseException):
    """Simulates the sudden death of the process. It is a BaseException, so that error handlers do not catch it."""


async def load_no_context(_: EventStore, __: KeyVault, ___: Sequence[EventRow]) -> None: ...


def fold_event_count(subject: str, rows: list[EventRow], _: Any) -> ReadModelRows:
    return [{"subject": subject, "facts": len(rows)}]


EVENT_COUNTS = Projection("numbers", TABLE_DDL, lambda _: True, load_no_context, fold_event_count)


@dataclass
class CrashableSystem:
    """Two minimal services: intake reacts to its own events, and commission copies and projects them.

    `link` is the Kafka between them. If it is None, events are copied directly between the stores.
    """

    stores: dict[str, EventStore]
    vault: KeyVault
    link: KafkaLink | None
    rng: random.Random = field(default_factory=random.Random)
    nodes: dict[str, ServiceNode] = field(default_factory=dict)
    commands: list[SentCommand] = field(default_factory=list)
    armed_failpoint: str = ""
    crashed: asyncio.Event = field(default_factory=asyncio.Event)

    async def start(self) -> None:
        CURRENT_SYSTEM.set(self)
        opened_stores = {
            name: await EventStore(name, store.dsn, pool_size=4).open() for name, store in self.stores.items()
        }
        intake = ServiceNode(
            build_minimal_service("intake"), opened_stores["intake"], self.vault, FixedClock(), REACTIONS_BY_EVENT_NAME
        )
        commission = ServiceNode(
            build_minimal_service("commission"),
            opened_stores["commission"],
            self.vault,
            FixedClock(),
            projections=(EVENT_COUNTS,),
        )
        if self.link:
            intake.loops["relay"] = partial(self.link.relay, intake.store)
            commission.loops["receiver"] = partial(self.link.receive, commission.store)
        else:
            commission.loops["copy"] = partial(copy_events_forever, intake.store, commission.store, CIPHER)
        self.nodes = {"intake": intake, "commission": commission}
        for node in self.nodes.values():
            await node.start()
        self.crashed.clear()

    async def kill(self) -> None:
        """Abort all database connections, whatever they are doing, and then stop all loops."""
        for node in self.nodes.values():
            node.store.pool.terminate()
        for node in self.nodes.values():
            await node.stop()

    async def close(self) -> None:
        await self.kill()
        for store in self.stores.values():
            await store.close()
        await self.vault.pool.close()

    async def crash_at(self, point: str, first: int) -> None:
        """Send two commands, crash at the failpoint after the first was sent, and restart."""
        before = asyncio.ensure_future(self.admit(first))
        await asyncio.sleep(self.rng.uniform(0, 0.01))
        self.armed_failpoint = point
        after = asyncio.ensure_future(self.admit(first + 1))
        await self.crashed.wait()
        await self.kill()
        await self.start()
        await asyncio.gather(before, after)

    async def admit(self, command: int) -> None:
        """Send a command until it is acknowledged. Each time that it takes effect, it writes one more event."""
        key = uuid5(ID_NAMESPACE, str(command))
        application = build_case_id(command % CASE_COUNT)
        result = None
        while result is None:
            crash_signal = asyncio.ensure_future(self.crashed.wait())
            request = asyncio.ensure_future(self._perform(key, application))
            await asyncio.wait({request, crash_signal}, return_when=asyncio.FIRST_COMPLETED)
            with suppress(Exception):
                result = request.result() if request.done() else None
            await cancel_and_wait(request, crash_signal)
            await asyncio.sleep(0.002)
        self.commands.append(SentCommand(str(key), "POST /admission", "body", *result))

    async def _perform(self, key: UUID, application: str) -> tuple[str, str]:
        with use_correlation_id(key):
            request = build_admit_command(application), SYSTEM_ACTOR, IdempotencyKey("clerk", str(key), "body")
            command_result = await self.nodes["intake"].execute_command(*request)
        return command_result.result, command_result.token

    async def wait_until_idle(self) -> None:
        async def is_idle() -> bool:
            return not await damage.list_lagging(self.nodes)

        await eventually(is_idle)

    async def find_damage(self) -> list[str]:
        return await damage.find_damage({name: node.store for name, node in self.nodes.items()}, self.commands)

    async def count_events(self, service: str) -> dict[str, int]:
        """Return the number of events that a service has about each subject."""
        rows = await self.nodes[service].store.pool.fetch("select subject, count(*) from events group by subject")
        return {r["subject"]: r["count"] for r in rows}

    async def read_projected_counts(self) -> dict[str, int]:
        rows = await self.nodes["commission"].store.pool.fetch("select * from views.numbers")
        return {r["subject"]: r["facts"] for r in rows}


CURRENT_SYSTEM: ContextVar[CrashableSystem] = ContextVar("world")
"""The system whose code is running. Several can share one process."""


def crash_if_armed(point: str) -> None:
    """Crash the current system if this is its armed failpoint. This replaces the kernel's failpoint function."""
    system = CURRENT_SYSTEM.get()
    if point == system.armed_failpoint:
        system.armed_failpoint = ""
        system.crashed.set()
        raise Crash(point)


REACTIONS_BY_EVENT_NAME = {"ApplicationAdmitted": when_admitted_then_note}


async def start_crashable_system(postgres: EmbeddedPostgres, link: KafkaLink | None) -> CrashableSystem:
    stores = {name: await open_empty_store(postgres, name) for name in ("intake", "commission")}
    system = CrashableSystem(stores, await open_empty_vault(postgres), link)
    await system.start()
    return system


IS_CRASH_TARGET: ContextVar[bool] = ContextVar("ours", default=False)
"""Marks this test's tasks, because other tests' services keep running in the same process."""
