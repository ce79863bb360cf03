"""Check whether an event has reached this service's event store, or one of its read models."""

from shared.kernel.store.awaited_versions import AwaitedVersion
from shared.kernel.store.event_store import EventStore


async def has_reached_stream_version(store: EventStore, projection_name: str | None, stream: str, version: int) -> bool:
    """Return True if the named read model has processed all of the stream's events up to `version`, or else hurry it.

    If `projection_name` is None, return True if the event store contains those events.
    """
    awaited = AwaitedVersion(stream, version, projection_name)
    is_reached = awaited in await store.awaited_versions.read(awaited)
    if projection_name and not is_reached:
        store.hurry_read_models()
    return is_reached
