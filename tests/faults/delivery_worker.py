"""Intake's worker without Kafka, as a process that a test can kill. Its arguments are the store's and the vault's DSN."""

import asyncio
import sys
from functools import partial

import asyncpg
import uvloop

from services.intake.agencies.delivery.supervisor import run_event_deliveries_to_agencies
from services.intake.agencies.delivery.webhook import WebhookTransport
from services.intake.main import build
from shared.calendar.clock import SystemClock
from shared.kernel.postgres.connections import open_pool
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from tests.intake.intake_client import SECRET


async def run_worker(store_dsn: str, vault_dsn: str) -> None:
    store = await EventStore("intake", store_dsn).open()
    node = build(store, KeyVault(await open_pool(vault_dsn, 2, asyncpg.Record)), SystemClock())
    node.loops["bells"] = partial(send_and_receive_commit_notifications, store)
    node.loops["deliveries"] = partial(run_event_deliveries_to_agencies, node, [WebhookTransport(node, SECRET)])
    await node.start()
    print("started", flush=True)
    await asyncio.Event().wait()


if __name__ == "__main__":
    uvloop.run(run_worker(*sys.argv[1:]))
