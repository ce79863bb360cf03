"""Computes several read models from one read of their events, a small chunk of subjects at a time.

Rebuilding and `verify` use it. Unlike a subscription, it never asks which events can change a read model, so `verify`
notices a wrong answer to that question.
"""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Sequence
from time import monotonic
from typing import NamedTuple

from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.projections.fold import JsonRows
from shared.kernel.projections.projection import ProjectionInput, Projector, load_projection_contexts
from shared.kernel.runtime.priority import LONG_PATIENCE_SECONDS, give_way, set_patience
from shared.kernel.subscriptions.held_events import EventHoldBackRequest
from shared.progress import LOG_INTERVAL_SECONDS, track_progress
from shared.telemetry.log import log

SUBJECTS_PER_PAGE = 1000
MAX_EVENTS_PER_CHUNK = 500
MAX_BYTES_PER_CHUNK = 2_000_000
"""These two bound the memory. A subject that exceeds one is a chunk by itself."""
MEASURE_SUBJECTS_SQL = """select name, size.* from unnest($1::text[]) name, lateral (
  select count(*), coalesce(sum(octet_length(data)), 0) from events where {column} = name
) size"""
PUBLISH_PROGRESS_SQL = "select set_config('application_name', format('building %s of %s', $1::int, $2::int), false)"
"""Other processes can read a session's name, and it ends with the build."""


class ComputedRows(NamedTuple):
    """One read model's rows for a chunk. A subject in `holds` has none."""

    projector: Projector
    json_rows: JsonRows
    holds: list[EventHoldBackRequest]


ChunkWriter = Callable[[DbConnection, list[str], list[ComputedRows]], Awaitable[None]]


def group_by_subject_kind(projectors: Iterable[Projector]) -> list[list[Projector]]:
    """Return the groups that can share a pass: the read models of integration events, and those of each aggregate."""
    groups: dict[str | None, list[Projector]] = {}
    for projector in projectors:
        groups.setdefault(projector.projection.stream_kind, []).append(projector)
    return list(groups.values())


async def run_full_pass(connection: DbConnection, projectors: Sequence[Projector], write: ChunkWriter) -> None:
    """Compute all rows of these read models of one service. A worker has no terminal, so the progress is also logged."""
    service = projectors[0].store.service
    groups = group_by_subject_kind(projectors)
    total = sum([len(page) for group in groups async for page in _iter_pages(group[0])])
    logged_at = monotonic()
    token = BYPASS_CACHE.set(True)
    try:
        with track_progress(f"Building the read models of {service}", total, "records") as progress:
            async for group, chunk in _iter_chunks(groups):
                await write(connection, chunk, await compute_chunk(group, chunk))
                progress.done = min(progress.done + len(chunk), total)
                await connection.execute(PUBLISH_PROGRESS_SQL, progress.done, total)
                if monotonic() - logged_at >= LOG_INTERVAL_SECONDS:
                    log("read-models-building", service=service, done=progress.done, total=total)
                    logged_at = monotonic()
    finally:
        BYPASS_CACHE.reset(token)


async def split_into_chunks(projector: Projector, subjects: Sequence[str]) -> list[list[str]]:
    query = MEASURE_SUBJECTS_SQL.format(column="stream" if projector.projection.stream_kind else "subject")
    chunks: list[list[str]] = []
    room = 0.0
    for subject, event_count, byte_count in await projector.store.pool.fetch(query, subjects):
        share = max(event_count / MAX_EVENTS_PER_CHUNK, byte_count / MAX_BYTES_PER_CHUNK)
        if share >= room:
            chunks.append([])
            room = 1.0
        chunks[-1].append(subject)
        room -= share
    return chunks


async def compute_chunk(group: Sequence[Projector], subjects: Sequence[str]) -> list[ComputedRows]:
    set_patience(LONG_PATIENCE_SECONDS)
    stored_events = await group[0].load_events(subjects)
    relevant = [projector.keep_event_groups_relevant_to_projection(stored_events) for projector in group]
    contexts = await load_projection_contexts(group, relevant)
    computed = []
    for projector, events in zip(group, relevant, strict=True):
        await give_way()
        source = ProjectionInput(events, contexts[projector.projection.prepare])
        computed.append(ComputedRows(projector, *await projector.compute_read_model_rows(source)))
    return computed


async def _iter_chunks(groups: Iterable[list[Projector]]) -> AsyncIterator[tuple[list[Projector], list[str]]]:
    for group in groups:
        async for page in _iter_pages(group[0]):
            for chunk in await split_into_chunks(group[0], page):
                yield group, chunk


async def _iter_pages(projector: Projector) -> AsyncIterator[list[str]]:
    last = ""
    while page := await projector.list_event_subject_ids(last, SUBJECTS_PER_PAGE):
        yield page
        last = page[-1]
