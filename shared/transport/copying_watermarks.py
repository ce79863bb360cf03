"""Keep the watermarks of services that run in one process. With Kafka, the outbox relay and the receiver do this."""

import asyncio
from collections.abc import Mapping

from shared.contracts.topics import READERS
from shared.contracts.watermark import WATERMARK_INTERVAL_SECONDS
from shared.kernel.store.event_store import EventStore
from shared.kernel.subscriptions.subscription import SELECT_CHECKPOINTS_SQL
from shared.transport.copying import get_copy_checkpoint_name
from shared.transport.watermark import (
    WATERMARK_RETRY_SECONDS,
    WatermarkCandidate,
    read_watermark_candidate,
    save_event_delivery_watermarks,
)


async def copy_watermarks_forever(stores: Mapping[str, EventStore]) -> None:
    while True:
        is_complete = await copy_watermarks(stores)
        await asyncio.sleep(WATERMARK_INTERVAL_SECONDS if is_complete else WATERMARK_RETRY_SECONDS)


async def copy_watermarks(stores: Mapping[str, EventStore]) -> bool:
    """Save in each store the watermarks of the sources whose events it has all copied. Return False if any is left out."""
    candidates = {service: await read_watermark_candidate(store) for service, store in stores.items()}
    lagging = set[str]()
    for reader, store in stores.items():
        of_sources = {source: candidate for source, candidate in candidates.items() if reader in READERS[source]}
        lagging |= await _save_reached_watermarks(store, of_sources)
    for source in lagging:
        stores[source].wake_waiting_readers()  # an idle subscription polls rarely
    return not lagging


async def _save_reached_watermarks(store: EventStore, candidates: Mapping[str, WatermarkCandidate]) -> set[str]:
    """Return the sources whose events have not all been copied yet."""
    sources = {get_copy_checkpoint_name(source): source for source in candidates}
    reached = {
        source: candidates[source].until
        for row in await store.pool.fetch(SELECT_CHECKPOINTS_SQL, list(sources))
        if row.global_position >= candidates[source := sources[row["name"]]].head
    }
    await save_event_delivery_watermarks(store.pool, reached)
    return candidates.keys() - reached
