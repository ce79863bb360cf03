"""Check whether an event has reached this service's event store, or one of its read models."""

from shared.kernel.store.event_store import EventStore

STORE_HAS_VERSION_SQL = "select count(*) = $2 from events where stream = $1 and version <= $2"
READ_MODEL_HAS_VERSION_SQL = (
    "select count(*) = $2 and not exists(select from held where reader = $4 and subject = $3)"
    " from events e, cursors c where c.name = $4 and e.stream = $1 and e.version <= $2"
    " and (e.tx, e.position) <= (c.tx, c.position)"
)


async def has_reached_stream_version(store: EventStore, projection_name: str | None, stream: str, version: int) -> bool:
    """Return True if the named read model has processed all of the stream's events up to `version`.

    If `projection_name` is None, return True if the event store contains those events.
    """
    if projection_name is None:
        return bool(await store.pool.fetchval(STORE_HAS_VERSION_SQL, stream, version))
    subject = stream.partition(":")[2]
    return bool(await store.pool.fetchval(READ_MODEL_HAS_VERSION_SQL, stream, version, subject, projection_name))
