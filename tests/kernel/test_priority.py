"""Bulk work waits for people's requests and for a full machine, but always gets a share."""

import asyncio
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.runtime import contention, niceness, priority
from shared.kernel.runtime.contention import ContentionPacer
from shared.kernel.runtime.priority import give_way, take_precedence, waive_precedence
from shared.web.load_shedding import LoadSheddingMiddleware
from shared.web.read_your_writes import wait_for_consistency_token
from tests.kernel.samples import begin_loan_work
from tests.support.waiting import eventually, run_in_background

TURN_OF_REQUESTS = 1000.05
TURN_OF_BULK_WORK = 1000.11
PRINT_NICENESS = """
import os, pathlib
from shared.kernel.runtime.niceness import lower_process_priority
lower_process_priority(); lower_process_priority()
file = pathlib.Path('/proc/self/autogroup')
print(os.nice(0), file.read_text().split()[-1] if file.exists() else None)
"""


@pytest.fixture
def clock(monkeypatch):
    """The time stands still in the turn of the requests, and other tests' servers have none."""
    clock = SimpleNamespace(now=TURN_OF_REQUESTS)
    monkeypatch.setattr(priority, "time", SimpleNamespace(monotonic=lambda: clock.now))
    monkeypatch.setattr(priority, "POLL_SECONDS", 0)
    monkeypatch.setattr(priority, "_pacer", ContentionPacer())
    monkeypatch.setattr(priority, "_precedence_ends", {})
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


@pytest.mark.parametrize("later", [TURN_OF_BULK_WORK, TURN_OF_REQUESTS + 1], ids=["its share", "a long request"])
async def test_bulk_work_does_not_wait_for_ever(answer, clock, later):
    bulk = asyncio.create_task(give_way())
    assert not await finishes(bulk)
    clock.now = later
    assert await finishes(bulk)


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


@pytest.mark.parametrize(("waited", "pause"), [(0, 0), (0.02, 0.08), (5, 0.3)])
def test_pause_grows_with_the_wait_for_a_core_and_is_followed_by_work(monkeypatch, waited, pause):
    samples = iter([7, 7 + waited, 99])
    monkeypatch.setattr(contention, "read_seconds_waited_for_core", lambda: next(samples))
    monkeypatch.setattr(contention, "MAX_PAUSE_SECONDS", 0.3)
    pacer = ContentionPacer()
    assert not pacer.is_paused(100)
    assert pacer.is_paused(100.06) == pacer.is_paused(100.06 + max(0, pause - 0.001)) == bool(pause)
    assert not pacer.is_paused(100.061 + pause)
    assert not pacer.is_paused(100.1 + pause)


def test_kernel_without_statistics_causes_no_pause(monkeypatch, tmp_path):
    monkeypatch.setattr(contention, "SCHEDULER_STATISTICS_FILE", file := tmp_path / "schedstat")
    assert contention.read_seconds_waited_for_core() == 0
    file.write_text("9000000000 2500000000 31\n")
    assert contention.read_seconds_waited_for_core() == 2.5


@pytest.mark.parametrize("leads_session", [True, False])
def test_background_process_lowers_its_weight_once_and_only_that_of_its_own_session(leads_session):
    file = niceness.SESSION_NICENESS_FILE
    ours = file.read_text().split()[-1] if file.exists() else "None"
    printed = subprocess.check_output(
        [sys.executable, "-c", PRINT_NICENESS], start_new_session=leads_session, text=True
    )
    assert printed.split() == [str(max(6, os.nice(0))), "6" if leads_session and file.exists() else ours]
