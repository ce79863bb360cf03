"""Concurrent reads share one SQL query, and each caller gets the same result as it would alone."""

import asyncio
from uuid import uuid4

import asyncpg
import pytest

from shared.kernel.runtime.read_batching import ReadBatcher
from shared.kernel.store.event_store import EventAppendBatch, EventStoreReadRequest, IdempotencyRecord
from tests.kernel.samples import append_rows, build_foreign_event, build_row


class PausedStore:
    """A fake store that responds only when the test releases it."""

    def __init__(self):
        self.statements, self.release = [], asyncio.Event()
        self.batcher = ReadBatcher(self.find)

    async def find(self, requests):
        self.statements.append(list(requests))
        await self.release.wait()
        return list(requests)

    async def start_reads(self, *requests):
        read_tasks = [asyncio.create_task(self.batcher.read(request)) for request in requests]
        while not any(requests[-1] in statement for statement in self.statements):
            await asyncio.sleep(0)
        return read_tasks


async def test_first_read_runs_at_once_and_concurrent_reads_are_batched():
    store = PausedStore()
    read_tasks = await store.start_reads("a", "b", "c")
    store.release.set()
    assert await asyncio.gather(*read_tasks) == [["a"], ["b", "c"], ["b", "c"]]


async def test_after_a_shared_batch_the_first_read_waits_for_others():
    store = PausedStore()
    read_tasks = await store.start_reads("b", "c", "d")
    store.release.set()
    await asyncio.gather(*read_tasks)
    assert await asyncio.gather(*map(store.batcher.read, "ef")) == [["e", "f"], ["e", "f"]]


async def test_read_neither_joins_nor_waits_for_a_running_query():
    store = PausedStore()
    read_tasks = [*await store.start_reads("a", "b"), *await store.start_reads("b", "c")]
    assert store.statements == [["a"], ["b"], ["b", "c"]]
    store.release.set()
    await asyncio.gather(*read_tasks)


async def test_cancelled_read_does_not_affect_its_batch():
    store = PausedStore()
    first, leaving, staying = await store.start_reads("a", "b", "c")
    leaving.cancel()
    store.release.set()
    assert await asyncio.gather(first, staying) == [["a"], ["b", "c"]]


async def read_in_one_batch(log, *read_requests):
    """Run the requests while another read is active. Return each one's event versions and idempotency record."""
    found = await asyncio.gather(
        *map(log.read_events_for_command, (EventStoreReadRequest([], {}), *read_requests)), return_exceptions=True
    )
    return [
        result
        if isinstance(result, Exception)
        else ({name: [r.version for r in rows] for name, rows in result[0].items()}, result[1])
        for result in found[1:]
    ]


async def test_each_batched_read_gets_only_its_events_from_its_version(store):
    await append_rows(
        store,
        build_foreign_event("abai", 1),
        build_foreign_event("auezov", 1),
        *(build_row("loan:abai", version) for version in (1, 2, 3)),
    )
    found = await read_in_one_batch(
        store,
        EventStoreReadRequest(["abai"], {"loan:abai": 3}),
        EventStoreReadRequest(["abai", "nobody"], {"loan:abai": 2}),
    )
    assert found == [({"abai": [1], "loan:abai": [3]}, None), ({"abai": [1], "nobody": [], "loan:abai": [2, 3]}, None)]


@pytest.mark.parametrize("extra_count", [0, 1, 2, 3])
async def test_inline_and_array_queries_return_the_same_events(store, extra_count):
    record, names = IdempotencyRecord("clerk", "first", "digest", 200, "{}"), [f"other {n}" for n in range(extra_count)]
    await store.append(
        EventAppendBatch(
            (
                build_foreign_event("abai", 2),
                build_foreign_event("abai", 1),
                build_row("loan:abai", 1),
                build_row("loan:abai", 2),
            ),
            (record,),
        )
    )
    asked = EventStoreReadRequest(
        ["abai", "abai", *names], {"loan:abai": 2} | {f"loan:{name}": 1 for name in names}, record[:2]
    )
    rows, idempotency_record = await store.read_events_for_command(asked)
    assert {name: [r.version for r in found] for name, found in rows.items() if found} == {
        "abai": [1, 2],
        "loan:abai": [2],
    }
    assert idempotency_record == record


async def test_idempotency_record_is_not_returned_for_another_scope(store):
    record = IdempotencyRecord("clerk", "first", "digest", 200, "{}")
    await store.append(EventAppendBatch((), (record,)))
    keys = ("clerk", "second"), ("head", "first"), ("clerk", "first")
    assert [
        idempotency_record
        for _, idempotency_record in await read_in_one_batch(
            store, *(EventStoreReadRequest([], {}, key) for key in keys)
        )
    ] == [None, None, record]


@pytest.mark.parametrize("invalid_subject", ["a\x00b", "\ud800"], ids=["nul", "half a character"])
async def test_invalid_read_fails_without_affecting_its_batch(store, invalid_subject):
    await append_rows(store, build_foreign_event("abai", 1))
    refused, found = await read_in_one_batch(
        store, EventStoreReadRequest([invalid_subject], {}), EventStoreReadRequest(["abai"], {})
    )
    assert isinstance(refused, asyncpg.DataError)
    assert found == ({"abai": [1]}, None)


async def test_each_batched_vault_read_gets_only_its_own_keys(vault):
    persons = [uuid4(), uuid4(), uuid4()]
    await vault.create_keys(persons)
    found = await asyncio.gather(*(vault.load_keys([person]) for person in persons))
    assert [[*keys.person_ids] for keys in found] == [[person] for person in persons]
