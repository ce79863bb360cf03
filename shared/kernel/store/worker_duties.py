"""Divides a service's subscriptions among its workers, so that no two compute the same batch.

A duty is what one worker does alone: all projections with the reactions, one sequential read model, or the outbox relay.
A worker applies for a duty with a shared advisory lock, and holds it with an exclusive one. The locks only save work:
the checkpoints keep a worker that has lost its lock from repeating an effect. So a batch is never interrupted.
"""

import asyncio
import logging
import zlib
from collections import Counter
from collections.abc import AsyncIterator, Iterable, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass, field

from shared.kernel.postgres import connections
from shared.kernel.postgres.watched_connection import CONNECTION_ERRORS, WatchedConnection
from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.telemetry.log import log

MAIN_DUTY = "read-models"
"""The projections and reactions stay together, because they share their parsed cases. They outweigh all other duties."""
HEARTBEAT_SECONDS = 1.0
SILENT_WORKER_TIMEOUT = "6s"
"""PostgreSQL then ends the session of a frozen or cut-off worker, which releases its locks."""
APPLY_SQL = "select pg_advisory_lock_shared(7162005, $1)"
WITHDRAW_SQL = "select pg_advisory_unlock_shared(7162005, $1)"
TRY_TAKE_SQL = "select pg_try_advisory_lock(7162006, $1)"
RELEASE_SQL = "select pg_advisory_unlock(7162006, $1)"
SELECT_CANDIDATES_SQL = """select objid as duty, array_agg(pid order by pid) as workers from pg_locks
  where locktype = 'advisory' and classid = 7162005
    and database = (select oid from pg_database where datname = current_database())
  group by objid"""


def compute_lock_key(duty: str) -> int:
    return zlib.crc32(duty.encode()) >> 1


def assign_duties(candidates_by_duty: Mapping[int, Sequence[int]]) -> dict[int, int]:
    """Give each duty to the candidate with the least work. Every worker calculates the same result."""
    main = compute_lock_key(MAIN_DUTY)
    load = Counter[int]()
    assigned = {}
    for duty in sorted(candidates_by_duty, key=lambda duty: (duty != main, duty)):
        assigned[duty] = min(candidates_by_duty[duty], key=lambda worker: load[worker])
        load[assigned[duty]] += len(candidates_by_duty) if duty == main else 1
    return assigned


@dataclass(eq=False)
class Duty:
    """One worker's part in a duty. It keeps the lock after `may_work` is cleared, until its running batches end."""

    name: str
    may_work: asyncio.Event = field(default_factory=asyncio.Event)
    running_loops: int = 0
    running_batches: int = 0
    has_applied: bool = False
    has_lock: bool = False

    @asynccontextmanager
    async def take_turn(self) -> AsyncIterator[bool]:
        """Wait until this worker may run a batch. Yield whether it had to wait, because checkpoints move meanwhile."""
        has_waited = not self.may_work.is_set()
        await self.may_work.wait()
        self.running_batches += 1
        try:
            yield has_waited
        finally:
            self.running_batches -= 1


class WorkerDuties:
    """A process has every duty until `share` is called. `run` must then be running. `failure` says why it has no locks."""

    def __init__(self, service: str, dsn: str) -> None:
        self._service = service
        self._dsn = dsn
        self.failure = ""
        self._is_shared = False
        self._main_subscriptions = frozenset[str]()
        self._duties: dict[str, Duty] = {}
        self._loops_changed = asyncio.Event()

    def share(self, main_subscriptions: Iterable[str]) -> None:
        self._is_shared = True
        self._main_subscriptions = frozenset(main_subscriptions)

    @property
    def has_main_duty(self) -> bool:
        return not self._is_shared or (MAIN_DUTY in self._duties and self._duties[MAIN_DUTY].may_work.is_set())

    @contextmanager
    def apply_for(self, subscription: str) -> Iterator[Duty]:
        """A loop that fails withdraws, so a worker that cannot reach Kafka leaves the relay to another."""
        name = MAIN_DUTY if subscription in self._main_subscriptions else subscription
        if self._is_shared:
            duty = self._duties.setdefault(name, Duty(name))
        else:
            duty = Duty(name)
            duty.may_work.set()
        duty.running_loops += 1
        self._loops_changed.set()
        try:
            yield duty
        finally:
            duty.running_loops -= 1

    async def run(self) -> None:
        while True:
            try:
                await self._keep_locks()
            except CONNECTION_ERRORS as error:
                raise_if_cancelled()
                if not self.failure:
                    log("duties-lost", level=logging.WARNING, service=self._service, reason=type(error).__name__)
                self.failure = type(error).__name__
            await asyncio.sleep(HEARTBEAT_SECONDS)

    async def _keep_locks(self) -> None:
        connection = await connections.connect(
            self._dsn, application_name=f"{self._service}-duties", idle_session_timeout=SILENT_WORKER_TIMEOUT
        )
        try:
            while True:
                self._loops_changed.clear()
                await self._update_locks(connection)
                self.failure = ""
                with suppress(TimeoutError):
                    async with asyncio.timeout(HEARTBEAT_SECONDS):
                        await self._loops_changed.wait()
        finally:
            connection.terminate()
            for duty in self._duties.values():
                duty.may_work.clear()
                duty.has_applied = duty.has_lock = False

    async def _update_locks(self, connection: WatchedConnection) -> None:
        duties = {compute_lock_key(name): duty for name, duty in self._duties.items()}
        for key, duty in duties.items():
            if duty.has_applied != bool(duty.running_loops):
                await connection.execute(WITHDRAW_SQL if duty.has_applied else APPLY_SQL, key)
                duty.has_applied = not duty.has_applied
        assigned = assign_duties({row["duty"]: row["workers"] for row in await connection.fetch(SELECT_CANDIDATES_SQL)})
        for key, duty in duties.items():
            if assigned.get(key) == connection.session.pid:
                await self._take(connection, duty)
            elif duty.has_lock:
                await self._hand_over(connection, duty)

    async def _take(self, connection: WatchedConnection, duty: Duty) -> None:
        if not duty.has_lock:
            if not await connection.fetchval(TRY_TAKE_SQL, compute_lock_key(duty.name)):
                return
            duty.has_lock = True
            log("duty-taken", service=self._service, duty=duty.name)
        duty.may_work.set()

    async def _hand_over(self, connection: WatchedConnection, duty: Duty) -> None:
        duty.may_work.clear()
        if not duty.running_batches:
            await connection.execute(RELEASE_SQL, compute_lock_key(duty.name))
            duty.has_lock = False
            log("duty-released", service=self._service, duty=duty.name)
