"""A service's recent tracing spans, for the operator's trace page. Losing them is harmless, so no failure spreads.

Why: docs/decisions/0045-keep-recent-spans-in-each-service.md
"""

import asyncio
import logging
import zlib
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from time import monotonic

from pydantic_core import from_json, to_json

from shared.kernel.postgres.pool import DbPool
from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.telemetry.kept_spans import KeptSpan, SpanBuffer
from shared.telemetry.log import log

WRITE_INTERVAL_SECONDS = 2.0
WRITE_TIMEOUT_SECONDS = 10.0
LAST_WRITE_TIMEOUT_SECONDS = 0.5
PRUNE_INTERVAL_SECONDS = 600.0
PRUNE_AFTER_SHARE_OF_LIMIT = 1 / 20
"""A process also prunes when it has written this share of the size limit."""
SPANS_PER_ROW = 1000
ROW_OVERHEAD_BYTES = 100
MAX_SPANS_IN_ANSWER = 2000
MAX_ROWS_SEARCHED = 200
MAX_SLOW_OR_FAILED_SPANS = 200

INSERT_SPANS_SQL = "insert into spans(size, ids, slow_or_failed, content) values ($1, $2, $3, $4)"
PRUNE_SPANS_SQL = """delete from spans where at <= greatest(now() - $1::interval, (
  select max(at) from (select at, sum(size) over (order by at desc) as total from spans) newest where total > $2
))"""
SELECT_SPANS_SQL = f"""select content from spans
where at > now() - $1::interval and exists(select from unnest($2::text[]) id where position(id in ids) > 0)
order by at desc limit {MAX_ROWS_SEARCHED}"""
SELECT_SLOW_OR_FAILED_SQL = f"""select slow_or_failed from spans
where at > now() - $1::interval and slow_or_failed is not null and at >= coalesce($2::timestamptz, '-infinity')
order by at {{order}} limit {MAX_SLOW_OR_FAILED_SPANS}"""


class SpanStore:
    """Moves this process's spans from the buffer to the service's database, and finds those of all its processes."""

    def __init__(self, pool: DbPool, buffer: SpanBuffer) -> None:
        self._pool, self._buffer, self.limits = pool, buffer, buffer.limits
        self._max_age, self._max_bytes = timedelta(hours=self.limits.hours), int(self.limits.mb * 2**20)
        self._pruned_at, self._bytes_since_pruning = float("-inf"), 0
        self._lock, self._is_failing = asyncio.Lock(), False

    async def run(self) -> None:
        """Write the buffered spans every few seconds while there are any, and keep the table within its limits."""
        while True:
            await self.write_buffered_spans()
            raise_if_cancelled()
            with suppress(TimeoutError):
                async with asyncio.timeout(PRUNE_INTERVAL_SECONDS):
                    await self._buffer.has_spans.wait()
            await asyncio.sleep(WRITE_INTERVAL_SECONDS)

    async def write_buffered_spans(self) -> None:
        """Write the spans, and prune if that is due. If the database is slow or fails, they are dropped."""
        async with self._lock:
            spans = self._buffer.take_all()
            try:
                async with asyncio.timeout(WRITE_TIMEOUT_SECONDS):
                    for start in range(0, len(spans), SPANS_PER_ROW):
                        await self._insert_row(spans[start : start + SPANS_PER_ROW])
                    await self._prune_if_due()
            except Exception as error:
                if not self._is_failing:
                    log("spans-not-stored", level=logging.WARNING, error=type(error).__name__)
                self._is_failing = True
            else:
                self._is_failing = False

    async def write_last_spans(self) -> None:
        """Write what is left when the process stops, but do not hold up the stop."""
        writing = asyncio.create_task(self.write_buffered_spans())  # the caller's task is already being cancelled
        await asyncio.wait([writing], timeout=LAST_WRITE_TIMEOUT_SECONDS)
        writing.cancel()

    async def find_spans(self, ids: Collection[str]) -> tuple[list[KeptSpan], bool]:
        """Return the newest spans with one of these trace ids, correlation ids or numbers, and whether they are all."""
        await self.write_buffered_spans()
        contents, found = await self._scan(SELECT_SPANS_SQL, list(ids)), list[KeptSpan]()
        for content in contents:
            await asyncio.sleep(0)  # let commands run between the rows
            spans = _parse_spans(zlib.decompress(content))
            found += reversed([span for span in spans if any(key in ids for key in span.search_keys)])
            if len(found) > MAX_SPANS_IN_ANSWER:
                return found[:MAX_SPANS_IN_ANSWER], False
        return found, len(contents) < MAX_ROWS_SEARCHED

    async def list_slow_or_failed_spans(self, since: datetime | None) -> list[KeptSpan]:
        """Return the newest slow or failed spans, or the first ones that were stored after `since`."""
        await self.write_buffered_spans()
        rows = await self._scan(SELECT_SLOW_OR_FAILED_SQL.format(order="asc" if since else "desc"), since)
        return [span for row in rows for span in _parse_spans(row)][:MAX_SLOW_OR_FAILED_SPANS]

    async def _insert_row(self, spans: Sequence[KeptSpan]) -> None:
        ids = " ".join({key for span in spans for key in span.search_keys if key})
        notable = {(span.trace, span.start, span.error): span for span in spans if span.is_slow or span.is_failed}
        listed = to_json(list(notable.values())[-MAX_SLOW_OR_FAILED_SPANS:]).decode() if notable else None
        content = zlib.compress(to_json(spans), level=1)
        size = ROW_OVERHEAD_BYTES + len(ids) + len(listed or "") + len(content)
        await self._pool.execute(INSERT_SPANS_SQL, size, ids, listed, content)
        self._bytes_since_pruning += size

    async def _prune_if_due(self) -> None:
        has_grown = self._bytes_since_pruning > PRUNE_AFTER_SHARE_OF_LIMIT * self._max_bytes
        if has_grown or monotonic() - self._pruned_at >= PRUNE_INTERVAL_SECONDS:
            await self._pool.execute(PRUNE_SPANS_SQL, self._max_age, self._max_bytes)
            self._pruned_at, self._bytes_since_pruning = monotonic(), 0

    async def _scan(self, query: str, argument: object) -> list[bytes]:
        """Return a query's only column. The table has no index, because it is small and rarely read."""
        return [row[0] for row in await self._pool.fetch(query, self._max_age, argument)]


def _parse_spans(text: str | bytes) -> Iterator[KeptSpan]:
    return (KeptSpan(*fields) for fields in from_json(text))
