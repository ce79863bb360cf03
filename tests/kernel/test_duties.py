"""A service's workers divide its subscriptions, and take over from each other."""

import asyncio
from collections.abc import Sequence
from unittest.mock import AsyncMock

import pytest

from shared.kernel.store import worker_duties
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import find_checkpoint, run_subscription, run_subscriptions
from tests.kernel.loan_projection import record_loan_opened
from tests.support.waiting import eventually, run_in_background


@pytest.fixture
def workers(store: EventStore, second_process_store: EventStore, monkeypatch: pytest.MonkeyPatch) -> list[EventStore]:
    monkeypatch.setattr(worker_duties, "HEARTBEAT_SECONDS", 0.02)
    for worker in (store, second_process_store):
        worker.duties.share(["loans"])
    return [store, second_process_store]


async def wait_for_main_duty(worker: EventStore) -> None:
    await eventually(lambda: asyncio.sleep(0, worker.duties.has_main_duty))


def test_worker_with_the_main_duty_gets_no_other() -> None:
    main = worker_duties.compute_lock_key(worker_duties.MAIN_DUTY)
    all_duties = (1, 2, 3, main)
    assert worker_duties.assign_duties(dict.fromkeys(all_duties, (10, 20))) == {main: 10, 1: 20, 2: 20, 3: 20}
    assert worker_duties.assign_duties(dict.fromkeys(all_duties, (10, 20, 30))) == {main: 10, 1: 20, 2: 30, 3: 20}
    assert worker_duties.assign_duties({main: [10, 20], 1: [10]}) == {main: 10, 1: 10}


async def test_one_worker_computes_each_batch(workers: list[EventStore], vault: KeyVault) -> None:
    computed = asyncio.Queue[str | None]()

    async def handle(rows: Sequence[EventRow]) -> None:
        await asyncio.sleep(0.1)
        for row in rows:
            computed.put_nowait(row.subject)

    loops = [loop for worker in workers for loop in (worker.duties.run(), run_subscription(worker, "loans", handle))]
    async with run_in_background(*loops):
        for title in ("abai", "auezov", "zhumabaev"):
            await record_loan_opened(workers[0], vault, title)
            workers[1].wake_waiting_readers()
            assert await computed.get() == title


async def test_duty_is_handed_over_only_after_its_batch(workers: list[EventStore]) -> None:
    first, second = (worker.duties for worker in workers)
    async with run_in_background(first.run(), second.run()):
        with first.apply_for("loans"), first.apply_for("journal") as held:
            await wait_for_main_duty(workers[0])
            await held.may_work.wait()
            with second.apply_for("journal") as wanted:
                async with held.take_turn():
                    await eventually(lambda: asyncio.sleep(0.1, not held.may_work.is_set()))
                    await asyncio.sleep(0.1)  # A release would follow within one query.
                    assert (held.has_lock, wanted.may_work.is_set()) == (True, False)
                await eventually(lambda: asyncio.sleep(0, wanted.may_work.is_set()))
            await eventually(lambda: asyncio.sleep(0, held.may_work.is_set()))  # The second worker's loop has ended.


async def test_loop_is_told_when_another_worker_takes_its_duty(workers: list[EventStore]) -> None:
    first, second = (worker.duties for worker in workers)
    handed_over = asyncio.Event()
    async with run_in_background(first.run(), second.run()):
        with first.apply_for("loans"), first.apply_for("feed") as held:
            await held.may_work.wait()
            loop = run_subscriptions(workers[0], ["feed"], AsyncMock(), on_handover=handed_over.set)
            async with run_in_background(loop):
                await eventually(lambda: find_checkpoint(workers[0], "feed"))
                assert not handed_over.is_set()
                with second.apply_for("feed"):
                    await eventually(lambda: asyncio.sleep(0, handed_over.is_set()))


async def test_silent_worker_loses_its_duty(workers: list[EventStore], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(worker_duties, "SILENT_WORKER_TIMEOUT", "300ms")
    first, second = (worker.duties for worker in workers)
    with first.apply_for("loans"), second.apply_for("loans"):
        async with run_in_background(first.run()):
            await wait_for_main_duty(workers[0])
            monkeypatch.setattr(first, "_update_locks", lambda _: asyncio.Event().wait())
            async with run_in_background(second.run()):
                await wait_for_main_duty(workers[1])


async def test_worker_without_its_connection_says_why(store: EventStore, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(worker_duties.connections, "connect", AsyncMock(side_effect=ConnectionRefusedError))
    duties = worker_duties.WorkerDuties(store.service, store.dsn)
    async with run_in_background(duties.run()):
        await eventually(lambda: asyncio.sleep(0, duties.failure == "ConnectionRefusedError"))
