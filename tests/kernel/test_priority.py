"""Bulk work waits for people's requests and for a full machine, but always gets a share."""

import asyncio
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.runtime import bulk_pacer, niceness, priority
from shared.kernel.runtime.bulk_pacer import BulkPacer
from shared.kernel.runtime.priority import (
    give_way,
    set_patience,
    take_precedence,
    waive_precedence,
    work_without_pauses,
)
from shared.web.load_shedding import LoadSheddingMiddleware
from shared.web.read_your_writes import wait_for_consistency_token
from tests.kernel.samples import begin_loan_work
from tests.support.waiting import eventually, run_in_background

PRINT_NICENESS = """
import os, pathlib
from shared.kernel.runtime.niceness import lower_process_priority
lower_process_priority(); lower_process_priority()
file = pathlib.Path('/proc/self/autogroup')
print(os.nice(0), *(file.read_text().split()[-1:] if file.exists() else ()))
"""


@pytest.fixture
def clock(monkeypatch):
    """The time stands still just after a first turn. The cores are free, and other tests' servers have no requests."""
    clock = SimpleNamespace(now=1000, waited=0)
    monkeypatch.setattr(bulk_pacer, "MAX_PAUSE_SECONDS", 0.2)
    monkeypatch.setattr(bulk_pacer, "read_seconds_waited_for_core", lambda: clock.waited)
    monkeypatch.setattr(priority, "time", SimpleNamespace(monotonic=lambda: clock.now))
    monkeypatch.setattr(priority, "POLL_SECONDS", 0)
    monkeypatch.setattr(priority, "_pacer", BulkPacer())
    monkeypatch.setattr(priority, "_precedence_ends", {})
    priority._pacer.must_pause(clock.now - 0.6, has_requests=False)
    return clock


@pytest.fixture
async def answer(clock):
    """A request is running until this event is set."""
    answer = asyncio.Event()

    async def app(*_):
        await answer.wait()

    scope = {"type": "http", "path": "/work", "headers": []}
    request = asyncio.create_task(LoadSheddingMiddleware(app)(scope, None, None))
    await asyncio.sleep(0)
    yield answer
    answer.set()
    await request


async def finishes(task):
    for _ in range(20):
        await asyncio.sleep(0)
    return task.done()


async def test_bulk_work_waits_until_the_request_is_answered(answer):
    bulk = asyncio.create_task(give_way())
    assert not await finishes(bulk)
    answer.set()
    assert await finishes(bulk)


async def test_bulk_work_waits_while_the_cores_are_full_but_not_for_ever(clock):
    clock.waited = 5
    bulk = asyncio.create_task(give_way())
    assert not await finishes(bulk)
    clock.now += 0.21
    assert await finishes(bulk)


@pytest.mark.parametrize(("patience", "waits"), [((), False), ((300,), True), ((0, 300), False)])
async def test_bulk_command_stops_giving_way_before_its_caller_gives_up(answer, clock, patience, waits):
    clock.now -= 11
    with take_precedence():
        clock.now += 11
        for seconds in patience:
            set_patience(seconds)
        bulk = asyncio.create_task(give_way())
        assert await finishes(bulk) is not waits
    answer.set()
    await bulk


async def test_work_that_everybody_waits_for_does_not_wait(answer):
    with work_without_pauses():
        set_patience(300)
        assert await finishes(asyncio.create_task(give_way()))


async def test_small_work_does_not_wait(answer):
    assert await finishes(asyncio.create_task(give_way(item_count=3)))


async def test_bulk_command_does_not_wait_for_itself(clock):
    with take_precedence():
        assert await finishes(asyncio.create_task(give_way()))


async def test_request_that_has_waived_its_precedence_leaves_that_of_others(answer):
    with take_precedence():
        waive_precedence()
        bulk = asyncio.create_task(give_way())
        assert not await finishes(bulk)
    answer.set()
    await bulk


async def test_request_that_waits_for_a_read_model_does_not_hold_it_up(store, clock):
    async def read():
        with take_precedence():
            await wait_for_consistency_token(store, None, "loans:abai@1")

    async def is_waiting():
        return bool(store.reader_wakeups) and not priority._precedence_ends

    async with run_in_background(read()):
        await eventually(is_waiting)
        assert await finishes(asyncio.create_task(give_way()))


@pytest.mark.parametrize(("count", "waits"), [(1, False), (30, True)])
async def test_work_in_chunks_gives_way_before_each_load(store, vault, answer, count, waits):
    work = begin_loan_work(store, vault)
    await anext(iter_releasing_chunks(work, range(count)))
    await work.prefetch_events(["abai"])
    load = asyncio.create_task(work.load_events_to_observe("abai"))
    assert await finishes(load) is not waits
    answer.set()
    await load


@pytest.mark.parametrize(
    ("share_waited", "has_requests", "share_of_time"),
    [(0, False, 1), (0.25, False, 0.4), (0.9, False, 0.2), (0, True, 0.2), (0.9, True, 0.2)],
)
def test_share_of_bulk_work_falls_with_the_load_to_a_fifth(clock, share_waited, has_requests, share_of_time):
    """A quarter of a turn of 50 ms, times six, is a pause of 75 ms."""
    pacer, is_working = BulkPacer(), []
    for millisecond in range(11_000):
        clock.waited = share_waited * millisecond / 1000
        is_working.append(not pacer.must_pause(millisecond / 1000, has_requests=has_requests))
    assert all(is_working[:500])
    assert sum(is_working[1000:]) / 10_000 == pytest.approx(share_of_time, abs=0.02)
    assert not any(pacer.must_pause(14 + tenth / 10, has_requests=True) for tenth in range(5))


def test_kernel_without_statistics_causes_no_pause(monkeypatch, tmp_path):
    monkeypatch.setattr(bulk_pacer, "SCHEDULER_STATISTICS_FILE", file := tmp_path / "schedstat")
    assert bulk_pacer.read_seconds_waited_for_core() == 0
    file.write_text("9000000000 2500000000 31\n")
    assert bulk_pacer.read_seconds_waited_for_core() == 2.5


@pytest.mark.parametrize("leads_session", [True, False])
def test_background_process_lowers_its_weight_once_and_only_that_of_its_own_session(leads_session):
    """The file is empty in the machine's first session, and missing if the kernel does not group by session."""
    file = niceness.SESSION_NICENESS_FILE
    ours = file.read_text().split()[-1:] if file.exists() else []
    printed = subprocess.check_output(
        [sys.executable, "-c", PRINT_NICENESS], start_new_session=leads_session, text=True
    )
    assert printed.split() == [str(max(6, os.nice(0))), *(["6"] if leads_session and file.exists() else ours)]
