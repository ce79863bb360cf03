"""Encode and decode the cursors with which agencies page through their event feed.

A cursor identifies the last stored event that a page covered: it is the event's id XOR its transaction and position. A
restore resets the transactions, which can reorder events, and a lost event may be stored again at another position. Such
cursors are then refused, because continuing from one could skip events that now come before it.
"""

from uuid import UUID

from services.intake.agencies.feed.refusals import UnknownFeedCursor
from shared.kernel.store.event_store import START_POSITION, EventStore, EventStorePosition

START_CURSOR = UUID(int=0)
EVENT_POSITION_BIT_MASK = 2**64 - 1
TRANSACTION_BIT_SHIFT = 32
SELECT_EVENT_ID_SQL = "select id from events where tx = $1 and position = $2"
SELECT_EVENTS_IN_ID_RANGE_SQL = "select id, tx, position from events where id between $1 and $2"


async def encode_feed_cursor(store: EventStore, place: EventStorePosition) -> str:
    if place == START_POSITION:
        return str(START_CURSOR)
    return str(UUID(int=(await store.pool.fetchval(SELECT_EVENT_ID_SQL, *place)).int ^ _pack(place)))


async def decode_feed_cursor(store: EventStore, cursor: str) -> EventStorePosition:
    """Convert an agency's paging cursor to an event store position. Raise UnknownFeedCursor if it is invalid."""
    try:
        number = UUID(cursor.strip()).int
    except ValueError:
        raise UnknownFeedCursor from None
    if number == START_CURSOR.int:
        return START_POSITION
    bounds = UUID(int=number & ~EVENT_POSITION_BIT_MASK), UUID(int=number | EVENT_POSITION_BIT_MASK)
    for row in await store.pool.fetch(SELECT_EVENTS_IN_ID_RANGE_SQL, *bounds):
        if row.id.int ^ number == _pack(row.global_position):
            return row.global_position
    raise UnknownFeedCursor


def _pack(place: EventStorePosition) -> int:
    return (place.tx << TRANSACTION_BIT_SHIFT ^ place.position) & EVENT_POSITION_BIT_MASK
