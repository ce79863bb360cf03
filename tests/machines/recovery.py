"""Observe an installation from its servers' side: whether a cut stops a service, and when its work has resumed."""

import asyncio
import random
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial

import httpx

from shared.contracts.topics import READERS, is_read_by
from shared.kernel.node import ServiceNode
from shared.kernel.subscriptions.subscription import SELECT_CHECKPOINTS_SQL
from tests.faults import damage
from tests.faults.bank import read_whole_feed
from tests.faults.journal import Journal, RetryingTransport
from tests.support.agencies import AddedAgency
from tests.support.aggregate_read_models import (
    are_read_models_of_aggregates_current,
    list_read_models_of_integration_events,
)

POLL_SECONDS = 0.1
MAX_WAIT_SECONDS = 60.0
SELECT_OWN_EVENTS_SQL = "select id, type from events where origin is null and subject is not null"
COUNT_COPIES_SQL = "select count(*) from events where id = any($1::uuid[])"
SELECT_LAST_EVENT_SQL = (
    "select tx, position from events where subject is not null order by tx desc, position desc limit 1"
)
COUNT_SESSIONS_SQL = "select count(*) from pg_stat_activity where host(client_addr) = any($1::text[])"

Watermarks = dict[tuple[str, str], datetime]
"""The stored watermarks, by source and reader. One moves every second while its whole path works."""


class TrackingTransport(RetryingTransport):
    """Knows which of the clients' requests still wait for their final response."""

    def __init__(self, journal: Journal, rng: random.Random) -> None:
        super().__init__(journal, rng)
        self.waiting: set[httpx.Request] = set()

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        self.waiting.add(request)
        try:
            return await super().handle_async_request(request)
        finally:
            self.waiting.discard(request)


async def is_gateway_ready(url: str) -> bool:
    """Return True if the gateway finds every service's API ready. Each API asks its database for that."""
    with suppress(httpx.TransportError):
        async with httpx.AsyncClient(verify=False, trust_env=False) as http:  # plain HTTP needs no certificates loaded
            return (await http.get(f"{url}/ready")).is_success
    return False


async def wait_until(condition: Callable[[], Awaitable[bool]]) -> None:
    while not await condition():
        await asyncio.sleep(POLL_SECONDS)


@dataclass
class Observer:
    """Reads the databases through the server's socket, which no cut affects.

    `delivered` returns the ids that have arrived by each transport. All of them carry the events of `agency`'s feed.
    """

    url: str
    nodes: Mapping[str, ServiceNode]
    clients: TrackingTransport
    agency: AddedAgency
    delivered: Mapping[str, Callable[[], Sequence[str]]]

    async def list_feed(self) -> list[str]:
        return [event["id"] for event in await read_whole_feed(self.agency)]

    async def wait_until_idle(self) -> None:
        """Wait until all events have arrived everywhere. After a timeout, the checks report what is missing."""
        with suppress(TimeoutError):
            async with asyncio.timeout(MAX_WAIT_SECONDS):
                while await damage.list_lagging(self.nodes):
                    await asyncio.sleep(POLL_SECONDS)
                await self._wait_for_delivery("topic", set(await self.list_feed()))

    async def read_watermarks(self, services: Sequence[str]) -> Watermarks:
        """Return the watermarks that these services send or receive."""
        return {
            (row["source"], reader): row["at"]
            for reader, node in self.nodes.items()
            for row in await node.store.pool.fetch("select source, at from watermarks")
            if {row["source"], reader} & {*services}
        }

    async def count_sessions(self, addresses: Sequence[str]) -> int:
        return int(await self.nodes["intake"].store.pool.fetchval(COUNT_SESSIONS_SQL, addresses))

    async def measure_recovery(self) -> dict[str, float]:
        """Return the seconds from now until each kind of work has resumed and has finished its present backlog."""
        started_at, seconds = time.monotonic(), dict[str, float]()

        async def measure(name: str, waiting: Awaitable[None]) -> None:
            with suppress(TimeoutError):
                await asyncio.wait_for(waiting, MAX_WAIT_SECONDS)
            seconds[name] = round(time.monotonic() - started_at, 1)

        async def follow_events() -> None:
            await measure("events", self._wait_for_copies())
            await measure("subscriptions", self._wait_for_subscriptions())
            feed = set(await self.list_feed())
            await asyncio.gather(*(measure(name, self._wait_for_delivery(name, feed)) for name in self.delivered))

        await asyncio.gather(
            measure("requests", self._wait_for_responses()),
            measure("readiness", wait_until(partial(is_gateway_ready, self.url))),
            measure("watermarks", self._wait_for_watermarks()),
            follow_events(),
        )
        return seconds

    async def _wait_for_responses(self) -> None:
        waiting = set(self.clients.waiting)
        await wait_until(lambda: asyncio.sleep(0, waiting.isdisjoint(self.clients.waiting)))

    async def _wait_for_watermarks(self) -> None:
        before = await self.read_watermarks([*self.nodes])

        async def have_all_moved() -> bool:
            now = await self.read_watermarks([*self.nodes])
            return all(now[path] > at for path, at in before.items())

        await wait_until(have_all_moved)

    async def _wait_for_copies(self) -> None:
        own = {s: await n.store.pool.fetch(SELECT_OWN_EVENTS_SQL) for s, n in self.nodes.items()}

        async def has_copies(reader: str, source: str) -> bool:
            ids = [row["id"] for row in own[source] if is_read_by(reader, source, row["type"])]
            return await self.nodes[reader].store.pool.fetchval(COUNT_COPIES_SQL, ids) == len(ids)

        for source in own:
            for reader in READERS[source]:
                await wait_until(partial(has_copies, reader, source))

    async def _wait_for_subscriptions(self) -> None:
        last = {service: await node.store.pool.fetchrow(SELECT_LAST_EVENT_SQL) for service, node in self.nodes.items()}

        async def has_caught_up(service: str) -> bool:
            node = self.nodes[service]
            names = list_read_models_of_integration_events(node)
            names += [node.event_handler_runner.name] if node.reactions else []
            if not await are_read_models_of_aggregates_current(node):
                return False
            rows = await node.store.pool.fetch(SELECT_CHECKPOINTS_SQL, names)
            return len(rows) == len(names) and all(r.global_position >= last[service].global_position for r in rows)

        for service in filter(last.get, last):
            await wait_until(partial(has_caught_up, service))

    async def _wait_for_delivery(self, transport: str, feed: set[str]) -> None:
        await wait_until(lambda: asyncio.sleep(0, feed.issubset(self.delivered[transport]())))
