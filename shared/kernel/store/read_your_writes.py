"""Whether a fact has come here: into the log, or as far as into a read model."""

from shared.kernel.store.event_store import EventStore

STORE_HAS_VERSION_SQL = "select count(*) = $2 from events where stream = $1 and version <= $2"
READ_MODEL_HAS_VERSION_SQL = (
    "select count(*) = $2 and not exists(select from held where reader = $4 and subject = $3)"
    " from events e, cursors c where c.name = $4 and e.stream = $1 and e.version <= $2"
    " and (e.tx, e.position) <= (c.tx, c.position)"
)


async def has_reached_version(store: EventStore, projection_name: str | None, stream: str, version: int) -> bool:
    """Whether this view, or the log itself, holds this stream's facts up to that version, none missing."""
    if projection_name is None:
        return bool(await store.pool.fetchval(STORE_HAS_VERSION_SQL, stream, version))
    subject = stream.partition(":")[2]
    return bool(await store.pool.fetchval(READ_MODEL_HAS_VERSION_SQL, stream, version, subject, projection_name))
