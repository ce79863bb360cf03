"""Two of intake's workers are killed at random while cases run. No webhook is lost or reordered.

FAULTS_SEED repeats a run, as far as timing allows.
"""

import asyncio
import os
import random
import sys
import time
from asyncio.subprocess import PIPE
from collections.abc import AsyncIterator
from functools import partial

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from deploy.postgres.embedded import EmbeddedPostgres
from services.intake.main import app, build, publish_editions
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.procedure.editions import load_all_editions
from tests.intake.agencies.deliveries import read_feed, register_and_withdraw
from tests.intake.intake_client import MONDAY, SECRET, IntakeClient
from tests.support.agencies import add_agency
from tests.support.stores import ROOT, FixedClock, get_dsn, open_empty_store, open_empty_vault
from tests.support.waiting import eventually, run_in_background
from tests.support.webhooks import build_response, run_receiver

pytestmark = [pytest.mark.alone, pytest.mark.exhaustive]  # CI ends the lock's session, in test_webhooks.py

KILLS_PER_WORKER = 5
MAX_CASES = 400


@pytest.fixture
async def api(postgres: EmbeddedPostgres) -> AsyncIterator[IntakeClient]:
    """Intake's API, which leaves all background work to the workers."""
    store, vault = await open_empty_store(postgres, "intake"), await open_empty_vault(postgres)
    node = build(store, vault, FixedClock(MONDAY))
    await publish_editions(node, load_all_editions().values())
    node.start_background_loops({"bells": partial(send_and_receive_commit_notifications, store)})
    async with IntakeClient.connect(app(node, Ed25519PrivateKey.generate(), SECRET), node) as client:
        yield client
    await node.stop()
    await store.close()
    await vault.close()


async def run_worker(api: IntakeClient, seconds: float) -> None:
    """Start a worker, and kill it so long after it has started."""
    arguments = "-m", "tests.faults.delivery_worker", api.node.store.dsn, get_dsn(api.node.vault)
    worker = await asyncio.create_subprocess_exec(sys.executable, *arguments, cwd=ROOT, stdout=PIPE)
    try:
        assert worker.stdout
        assert await worker.stdout.readline() == b"started\n"
        await asyncio.sleep(seconds)
    finally:
        worker.kill()
        await worker.communicate()


async def test_random_kills_lose_and_reorder_no_webhook(api: IntakeClient) -> None:
    seed = int(os.environ.get("FAULTS_SEED") or time.time())
    print(f"FAULTS_SEED={seed}")
    rng, case_count = random.Random(seed), 0

    async def kill_repeatedly() -> None:
        for _ in range(KILLS_PER_WORKER):
            await run_worker(api, rng.uniform(0.2, 3))

    async def confirm_slowly(writer: asyncio.StreamWriter) -> None:
        await asyncio.sleep(rng.uniform(0, 0.04))
        writer.write(build_response(204))

    async with run_receiver(*[confirm_slowly] * 10_000) as receiver:
        agency = await add_agency(api.operator, "cases", hook=receiver.url)
        async with asyncio.TaskGroup() as tasks:
            killers = [tasks.create_task(kill_repeatedly()) for _ in range(2)]
            while case_count < MAX_CASES and not all(killer.done() for killer in killers):
                await register_and_withdraw(api)
                await asyncio.sleep(0.1)
                case_count += 1

        async def has_all_events() -> bool:
            return len(set(receiver.ids)) >= 2 * case_count

        async with run_in_background(run_worker(api, 3600)):
            await eventually(has_all_events)
            events = await read_feed(agency)
    print(f"{case_count} cases, {len(receiver.hooks)} hooks over {len(receiver.connections)} connections")
    assert list(dict.fromkeys(receiver.ids)) == [event["id"] for event in events]
