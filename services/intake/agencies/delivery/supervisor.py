"""Start, update and stop the deliveries of events to agencies, as the operator changes the agencies.

One worker runs all deliveries, so that they share their reads and writes. That worker holds a PostgreSQL advisory lock
on a dedicated connection, and saves the progress on the same connection. So a worker that has lost the lock cannot
save.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.queries import list_agencies
from services.intake.agencies.delivery.delivery import AgencyEventDelivery
from services.intake.agencies.delivery.feed_tail import SharedAgencyFeedReader
from services.intake.agencies.delivery.progress import DeliveryProgress, load_delivery_progress, save_delivery_progress
from services.intake.agencies.delivery.sender import Transport
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.postgres import connections
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.runtime.cancellation import cancel_and_wait, run_until_first_coroutine_ends
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import log_failure

TRY_DELIVERY_LOCK_SQL = "select pg_try_advisory_lock(7162020)"
LOCK_RETRY_SECONDS = 1.0
LOCK_CONNECTION_IDLE_TIMEOUT = "8s"
"""How long the connection that holds the delivery lock may be idle before PostgreSQL closes it.

This releases the lock of a worker that hangs or has lost its network connection.
"""
HEARTBEAT_SECONDS = 2.0
MIN_SECONDS_BETWEEN_PROGRESS_SAVES = 1.0
"""Delivery progress is saved at most this often. After a crash, the events confirmed since the last save are sent again."""
FINAL_PROGRESS_SAVE_TIMEOUT_SECONDS = 2.0
AGENCY_POLL_SECONDS = 30.0
"""How often the agencies are reloaded without a change notification, because a notification can be lost."""

AgencyAndTransportByDeliveryName = dict[str, tuple[Agency, Transport]]
"""The agency and the transport of each delivery, by the name of the delivery's checkpoint."""


async def run_event_deliveries_to_agencies(node: ServiceNode, transports: Sequence[Transport]) -> None:
    """Deliver events to agencies until cancelled. Hold a database connection only while some agency uses a webhook or Kafka."""
    changed = node.store.change_signals[Agency.change_signal]
    while True:
        changed.clear()
        if not await _find_agencies_and_their_transports(node, transports):
            await wait_for_wakeup(changed, AGENCY_POLL_SECONDS)
            continue
        connection = await connections.connect(
            node.store.dsn, application_name="intake-deliveries", idle_session_timeout=LOCK_CONNECTION_IDLE_TIMEOUT
        )
        try:
            while not await connection.fetchval(TRY_DELIVERY_LOCK_SQL):  # noqa: ASYNC110 - a waiting statement would time out
                await asyncio.sleep(LOCK_RETRY_SECONDS)
            await _DeliverySupervisor(node, transports, connection).run()
        finally:
            connection.terminate()


async def _find_agencies_and_their_transports(
    node: ServiceNode, transports: Sequence[Transport]
) -> AgencyAndTransportByDeliveryName:
    # Not `begin_unit_of_work`, which refuses to start while an incomplete restore blocks all commands.
    agencies = await list_agencies(UnitOfWork(node.store, node.service, node.vault, await node.clock.now()))
    return {
        f"{transport.name}:{agency.name}": (agency, transport)
        for agency in agencies
        for transport in transports
        if transport.find_address(agency)
    }


class _DeliverySupervisor:
    """Runs all agencies' deliveries, in the one worker that holds the delivery lock."""

    def __init__(self, node: ServiceNode, transports: Sequence[Transport], connection: DbConnection) -> None:
        self._node, self._transports, self._connection = node, transports, connection
        self._tail, self._needs_saving = SharedAgencyFeedReader(node), asyncio.Event()
        self._running: dict[str, tuple[AgencyEventDelivery, asyncio.Task[None]]] = {}
        self._progress: dict[str, DeliveryProgress] = {}
        self._saved: dict[str, DeliveryProgress] = {}

    async def run(self) -> None:
        """Run until no delivery is left. Raises a connection error when the lock is lost."""
        try:
            await run_until_first_coroutine_ends(
                self._keep_deliveries_in_sync_with_agencies(),
                self._tail.run(),
                self._save_progress_forever(),
                self._raise_when_lock_is_lost(),
            )
        finally:
            await cancel_and_wait(*(task for _, task in self._running.values()))
            with suppress(*TRANSIENT_ERRORS):
                async with asyncio.timeout(FINAL_PROGRESS_SAVE_TIMEOUT_SECONDS):
                    await self._save_changed_progress()

    async def _raise_when_lock_is_lost(self) -> None:
        lost = asyncio.Event()
        self._connection.add_termination_listener(lambda _: lost.set())
        await lost.wait()
        raise ConnectionError("the connection that held the delivery lock was lost")

    async def _keep_deliveries_in_sync_with_agencies(self) -> None:
        changed = self._node.store.change_signals[Agency.change_signal]
        while True:
            changed.clear()
            if not (destinations := await _find_agencies_and_their_transports(self._node, self._transports)):
                return
            await self._stop_outdated_deliveries(destinations)
            for name, (agency, transport) in destinations.items():
                if name in self._running:
                    self._running[name][0].update_agency(agency)
                else:
                    await self._start_delivery(name, agency, transport)
            self._tail.channels = frozenset().union(*(delivery.channels for delivery, _ in self._running.values()))
            await wait_for_wakeup(changed, AGENCY_POLL_SECONDS)

    async def _stop_outdated_deliveries(self, destinations: AgencyAndTransportByDeliveryName) -> None:
        outdated = [
            name
            for name, (delivery, task) in self._running.items()
            if name not in destinations or task.done() or not delivery.is_still_valid_for_agency(destinations[name][0])
        ]
        outcomes = await cancel_and_wait(*(self._running[name][1] for name in outdated))
        for name, outcome in zip(outdated, outcomes, strict=True):
            del self._running[name]
            if isinstance(outcome, Exception):
                log_failure("agency-delivery-error", outcome, delivery=name)

    async def _start_delivery(self, name: str, agency: Agency, transport: Transport) -> None:
        if name not in self._progress:
            self._progress[name] = await load_delivery_progress(self._node.store, name)
        delivery = AgencyEventDelivery(
            agency, transport, self._progress[name], self._tail, self._needs_saving, self._is_progress_saved
        )
        self._running[name] = delivery, asyncio.create_task(delivery.run(), name=name)

    def _is_progress_saved(self, progress: DeliveryProgress) -> bool:
        return progress == self._saved.get(progress.name)

    async def _save_progress_forever(self) -> None:
        while True:
            await wait_for_wakeup(self._needs_saving, HEARTBEAT_SECONDS)
            self._needs_saving.clear()
            await self._save_changed_progress()
            await asyncio.sleep(MIN_SECONDS_BETWEEN_PROGRESS_SAVES)

    async def _save_changed_progress(self) -> None:
        """Save the progress of the deliveries that have changed.

        The SQL statement runs even if none has, because PostgreSQL would close an idle session and release the delivery
        lock.
        """
        changed = {name: replace(p) for name, p in self._progress.items() if not self._is_progress_saved(p)}
        await save_delivery_progress(self._connection, list(changed.values()))
        self._saved |= changed
