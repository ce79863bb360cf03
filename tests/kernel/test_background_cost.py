"""Background loops do little for a commit that is not theirs, and less under load or at rest."""

import asyncio
from dataclasses import replace
from functools import partial
from unittest.mock import AsyncMock

import pytest

from shared.kernel.node import ServiceNode
from shared.kernel.projections.runner import run_projections
from shared.kernel.store.event_store import (
    ALL_EVENTS_FILTER,
    OWN_INTEGRATION_EVENTS_FILTER,
    START_POSITION,
    EventStore,
)
from shared.kernel.store.read_scope import fetch_once_per_scope, leave_read_scope, open_read_scope
from shared.kernel.store.read_your_writes import has_reached_stream_version
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions import pacing, subscription
from shared.kernel.subscriptions.notify import sleep_after_round
from tests.kernel.loan_projection import LOANS, build_projector, has_renewals, record_loan_opened, record_loan_renewed
from tests.kernel.processes import connect_processes
from tests.kernel.samples import (
    CLERK,
    append_rows,
    build_foreign_event,
    build_loan_service,
    build_row,
    is_caught_up,
    open_loan,
    renew_loan,
)
from tests.kernel.stream_projection import LOAN_STREAMS, open_or_renew_loan
from tests.support.stores import FixedClock
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually, run_in_background

FOREVER_SECONDS = 3600


def count_queries(store: EventStore, monkeypatch: pytest.MonkeyPatch) -> AsyncMock:
    monkeypatch.setattr(store.pool, "fetch", fetch := AsyncMock(wraps=store.pool.fetch))
    return fetch


async def test_domain_events_wake_no_subscription_to_integration_events(store: EventStore) -> None:
    everything, integration, own = asyncio.Event(), asyncio.Event(), asyncio.Event()
    store.subscription_wakeups.add(everything)
    store.integration_event_wakeups.add(integration)
    store.own_event_wakeups.add(own)
    await append_rows(store, build_row("loan:abai", 1))
    assert (everything.is_set(), integration.is_set(), own.is_set()) == (True, False, False)
    await append_rows(store, build_row("loan:abai", 2), build_row("archive:abai", 1, "abai"))
    assert (integration.is_set(), own.is_set()) == (True, True)


async def test_copying_loops_share_a_poll_only_from_the_same_position(
    store: EventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    await append_rows(store, build_row("archive:abai", 1, "abai"))
    await eventually(lambda: store.read_events_after_position(START_POSITION, ALL_EVENTS_FILTER))
    positions = [START_POSITION] * 3 + [await store.get_head_position()]
    for _ in range(2):  # the first round shows that the callers come together
        fetch = count_queries(store, monkeypatch)
        polls = await asyncio.gather(*(store.poll_events(p, OWN_INTEGRATION_EVENTS_FILTER, 10) for p in positions))
    assert [len(rows) for rows, _, _ in polls] == [1, 1, 1, 0]
    assert fetch.await_count == 2


async def test_waiting_readers_share_one_query(store: EventStore, monkeypatch: pytest.MonkeyPatch) -> None:
    await append_rows(store, build_foreign_event("abai", 1), build_foreign_event("abai", 3))
    awaited = [(None, 1), (None, 2), (None, 3), (LOANS.name, 1)]
    for _ in range(2):
        fetch = count_queries(store, monkeypatch)
        reached = await asyncio.gather(*(has_reached_stream_version(store, n, "library:abai", v) for n, v in awaited))
    assert reached == [True, False, False, False]
    assert fetch.await_count == 1


async def test_idle_subscription_polls_less_often_until_it_is_woken(
    store: EventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    is_woken, pauses = iter([False] * 7 + [True, False]), list[float]()

    async def wait(_: asyncio.Event, seconds: float) -> bool:
        pauses.append(seconds)
        if (woken := next(is_woken, None)) is None:
            raise EOFError
        return woken

    monkeypatch.setattr(subscription, "wait_for_wakeup", wait)
    with pytest.raises(EOFError):
        await subscription.run_subscription(store, "reader", AsyncMock())
    assert pauses == [1, 1, 2, 4, 8, 16, 30, 30, 1, 1]


async def test_commit_ends_an_idle_sleep(store: EventStore) -> None:
    async def run_empty_round() -> None:
        async with sleep_after_round(store, 0, FOREVER_SECONDS):
            pass

    sleeping = asyncio.create_task(run_empty_round())
    await asyncio.sleep(0.01)
    assert not sleeping.done()
    await append_rows(store, build_row("loan:abai", 1))
    await asyncio.wait_for(sleeping, TEST_TIMEOUT_SECONDS)


async def test_commit_during_a_round_prevents_an_idle_sleep(store: EventStore) -> None:
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS), sleep_after_round(store, 0, FOREVER_SECONDS):
        await append_rows(store, build_row("loan:abai", 1))


async def test_scope_repeats_a_query_only_after_a_command(store: EventStore) -> None:
    async def count_events() -> int:
        return (await fetch_once_per_scope(store, "select count(*) from events"))[0][0]

    with open_read_scope():
        assert await count_events() == 0
        await append_rows(store, build_row("loan:abai", 1))
        assert await count_events() == 0
        with leave_read_scope():
            await append_rows(store, build_row("loan:abai", 2))
        assert await count_events() == 2
    await append_rows(store, build_row("loan:abai", 3))
    assert await count_events() == 3


class TestPacing:
    async def test_only_a_steady_load_makes_the_loop_pause(
        self, store: EventStore, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(pacing, "MAX_PAUSE_SECONDS", 1.0)
        monkeypatch.setattr(pacing, "wait_for_wakeup", wait := AsyncMock())
        monkeypatch.setattr(pacing, "monotonic", lambda: 100.0)
        pacer = pacing.BatchPacer(store)
        for _ in range(10):
            await pacer.pause_after_batch(0)
        assert [call.args[1] for call in wait.await_args_list] == [0.25, 0.25]
        monkeypatch.setattr(pacing, "monotonic", lambda: 103.0)
        await pacer.pause_after_batch(0)
        assert wait.await_count == 2

    async def test_only_a_command_that_changes_rows_ends_the_pause_after_domain_events(
        self, store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        for name, seconds in {"MAX_PAUSE": FOREVER_SECONDS, "WAIVED_PAUSES": 0, "MIN_PAUSE": FOREVER_SECONDS}.items():
            monkeypatch.setattr(pacing, f"{name}_SECONDS", seconds)
        openings = replace(LOAN_STREAMS, is_relevant=lambda row: row.type == "loan.opened")
        node = ServiceNode(build_loan_service(), store, vault, FixedClock(), projections=(openings,))
        await open_or_renew_loan(store, vault, "abai")
        pause = asyncio.create_task(
            pacing.BatchPacer(store, reads_domain_events=True).pause_after_batch(FOREVER_SECONDS)
        )
        await node.execute_command(partial(renew_loan, title="abai"), CLERK)
        await asyncio.sleep(0.01)
        assert not pause.done()
        await node.execute_command(partial(open_loan, title="shakarim"), CLERK)
        await asyncio.wait_for(pause, TEST_TIMEOUT_SECONDS)

    async def test_reader_in_another_process_ends_the_pause(
        self, store: EventStore, second_process_store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        for name, seconds in {"MAX_PAUSE": FOREVER_SECONDS, "WAIVED_PAUSES": 0, "MIN_PAUSE": FOREVER_SECONDS}.items():
            monkeypatch.setattr(pacing, f"{name}_SECONDS", seconds)
        async with (
            connect_processes(store, second_process_store),
            run_in_background(run_projections([build_projector(store, vault)], pacer=pacing.BatchPacer(store))),
        ):
            await eventually(lambda: is_caught_up(store, LOANS.name))
            await record_loan_opened(store, vault, "abai")
            await eventually(lambda: has_renewals(store, {"abai": 0}))
            await record_loan_renewed(store, vault, "abai")
            await asyncio.sleep(0.1)
            assert await has_renewals(store, {"abai": 0})
            await eventually(lambda: has_reached_stream_version(second_process_store, LOANS.name, "archive:abai", 2))
