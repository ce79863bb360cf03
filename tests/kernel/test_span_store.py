"""The span store stays within its limits, and its failures reach nobody else."""

import asyncio
import secrets
from contextlib import suppress
from types import SimpleNamespace
from unittest.mock import AsyncMock

import asyncpg
import pytest
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import ReadableSpan
from opentelemetry.trace import SpanContext, SpanKind

from shared.environment import ConfigurationError
from shared.kernel.store import span_store
from shared.kernel.store.span_store import SpanStore
from shared.telemetry.kept_spans import MAX_BUFFERED_SPANS, KeptSpan, SpanBuffer, SpanStoreLimits
from shared.telemetry.recording import record_spans
from shared.telemetry.service import use_service_name
from shared.telemetry.spans import open_span_buffer, start_span
from shared.web.request_span import add_route_and_status_to_span

SECOND = 10**9
REQUEST = "6f1f2c1e-0000-4000-8000-000000000009"
RESOURCE = Resource.get_empty()
"""Without one, the SDK starts threads to detect a resource for each span."""


def build_span(trace=None, seconds=0.01, **fields):
    return KeptSpan(
        trace or secrets.token_hex(16), secrets.token_hex(8), None, "work", 0, int(seconds * SECOND), **fields
    )


def add_spans(buffer, spans):
    """Add the SDK's spans from which the store would keep these."""
    for kept in spans:
        context = SpanContext(int(kept.trace, 16), int(kept.id, 16), is_remote=False)
        attributes = {"error.type": kept.error, "reglament.correlation": kept.correlation, "db.statement": "not kept"}
        buffer.add(
            ReadableSpan(kept.name, context, None, RESOURCE, attributes, start_time=kept.start, end_time=kept.end)
        )


async def keep(store, spans, **limits):
    """Write the spans as a process that has just started does, and return its span store."""
    add_spans(buffer := SpanBuffer(SpanStoreLimits(**limits)), spans)
    await (kept := SpanStore(store.pool, buffer)).write_buffered_spans()
    return kept


async def test_another_process_finds_spans_by_trace_or_request(store):
    request, other = build_span(correlation=REQUEST), build_span()
    command = build_span(request.trace)
    await keep(store, [command, request, other])
    reader = await keep(store, [])
    assert await reader.find_spans({request.trace}) == ([request, command], True)
    assert await reader.find_spans({REQUEST}) == ([request], True)


async def test_list_has_slow_and_failed_spans_but_no_ordinary_race(store):
    slow, failed = build_span(seconds=1), build_span(error="KeyError")
    kept = await keep(store, [build_span(seconds=0.99), slow, failed])
    assert await kept.list_slow_or_failed_spans(None) == [slow, failed]


async def test_old_spans_are_hidden_at_once_and_deleted_later(store, scratch_databases):
    old = build_span(seconds=2)
    running = await keep(store, [old], hours=1)
    owner = await asyncpg.connect(scratch_databases[0].owner_dsn)
    await owner.execute("update spans set at = at - interval '61 minutes'")
    await owner.close()
    assert (await running.find_spans({old.trace}), await running.list_slow_or_failed_spans(None)) == (([], True), [])
    await keep(store, [build_span()], hours=1)
    assert await store.pool.fetchval("select count(*) from spans") == 1


async def test_oldest_spans_give_way_at_the_size_limit(store):
    buffer = SpanBuffer(SpanStoreLimits(mb=0.05))
    kept, spans = SpanStore(store.pool, buffer), [build_span() for _ in range(3000)]
    for start in range(0, len(spans), 100):
        add_spans(buffer, spans[start : start + 100])
        await kept.write_buffered_spans()
    stored = await store.pool.fetchval("select sum(length(ids) + length(content)) from spans")
    assert 0.03 * 2**20 < stored <= 0.05 * 2**20
    assert await kept.find_spans({spans[0].trace, spans[-1].trace}) == ([spans[-1]], True)


async def test_endless_trace_is_cut_to_its_newest_spans(store):
    spans = [build_span("1" * 32) for _ in range(span_store.MAX_SPANS_IN_ANSWER + 1)]
    found, is_complete = await (await keep(store, spans)).find_spans({"1" * 32})
    assert (found, is_complete) == (spans[:0:-1], False)


@pytest.mark.parametrize("variable", ["TRACE_STORE_HOURS", "TRACE_STORE_MB"])
async def test_switching_off_records_nothing_and_deletes_what_was_kept(store, monkeypatch, variable):
    await keep(store, [build_span()])
    monkeypatch.setenv(variable, "0")
    with record_spans(None), use_service_name("intake"):
        buffer = open_span_buffer("intake")
        with start_span("command") as span:
            assert not span.is_recording()
        await SpanStore(store.pool, buffer).write_buffered_spans()
    assert await store.pool.fetchval("select count(*) from spans") == 0


@pytest.mark.parametrize("value", ["-1", "a week", "nan"])
def test_wrong_limit_is_refused_by_name(monkeypatch, value):
    monkeypatch.setenv("TRACE_STORE_HOURS", value)
    with pytest.raises(ConfigurationError, match="TRACE_STORE_HOURS"), record_spans(None):
        pass


async def test_blocked_table_loses_spans_and_frees_its_connection(store, monkeypatch):
    blocker = await asyncpg.connect(store.dsn)
    await blocker.execute("begin; lock table spans")
    with monkeypatch.context() as patch:
        patch.setattr(span_store, "WRITE_TIMEOUT_SECONDS", 0.05)
        kept = await keep(store, [build_span()])
    assert (
        await asyncio.gather(*(store.pool.fetchval("select 1") for _ in range(store.pool_size)))
        == [1] * store.pool_size
    )
    await blocker.close()
    await keep(store, [later := build_span()])
    assert await kept.find_spans({later.trace}) == ([later], True)


async def test_stopping_task_goes_on_although_the_last_write_fails_or_hangs():
    async def stop(execute):
        add_spans(buffer := SpanBuffer(SpanStoreLimits()), [build_span()])
        asyncio.current_task().cancel()  # as after SIGTERM
        with suppress(asyncio.CancelledError):
            await asyncio.sleep(0)
        await SpanStore(SimpleNamespace(execute=execute), buffer).write_last_spans()
        return "stopped"

    writes = AsyncMock(side_effect=ConnectionRefusedError), lambda *_: asyncio.Event().wait()
    assert await asyncio.gather(*map(stop, writes)) == ["stopped", "stopped"]


@pytest.mark.parametrize(("route", "status", "count"), [("/x", 200, 1), ("/x", 403, 1), ("/x", 401, 0), (None, 404, 0)])
def test_request_without_a_route_or_a_login_is_not_kept(route, status, count):
    with record_spans(None), use_service_name("intake"):
        buffer = open_span_buffer("intake")
        with start_span("POST", kind=SpanKind.SERVER) as span:
            add_route_and_status_to_span(span, {"method": "POST", "route": SimpleNamespace(path=route)}, status)
    assert len(buffer.take_all()) == count


def test_buffer_drops_its_oldest_spans():
    buffer, first = SpanBuffer(SpanStoreLimits()), build_span()
    add_spans(buffer, [first, *[build_span()] * MAX_BUFFERED_SPANS])
    assert (len(spans := buffer.take_all()), first in spans) == (MAX_BUFFERED_SPANS, False)


def test_bad_limit_of_the_sdk_is_named_at_the_start(monkeypatch):
    monkeypatch.setenv("OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT", "4k")
    with pytest.raises(ConfigurationError, match="OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT"), record_spans(None):
        pass
