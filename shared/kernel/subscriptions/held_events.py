"""Events that a subscription holds back: deferred, dead-lettered ("parked"), or queued behind such an event.

A deferred event waits for other events. A dead-lettered event failed with an error. The `held` table stores only a
reference; the event itself stays in the event store. Later events about the same subject (such as an application) queue
behind it. Events about other subjects are processed as usual.
"""

import traceback
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import EventRow, EventStore, EventStorePosition
from shared.refusal import Refused

SELECT_HELD_BACK_EVENTS_TO_RECHECK_SQL = (
    "select reader, subject, tx, position, fact, awaits, error, since from held where (reader, subject) in (select reader,"
    " subject from held where reader = any($1::text[]) and (subject = any($2::text[]) or awaits && $2::text[]))"
    " order by tx, position"
)
UPSERT_HELD_BACK_EVENTS_SQL = (
    "insert into held(reader, subject, tx, position, fact, awaits, error)"
    " select $1, $2, $3, $4, $5, $6, $7 on conflict (reader, subject, tx, position)"
    " do update set awaits = excluded.awaits, error = excluded.error"
)
DELETE_HELD_BACK_EVENTS_SQL = (
    "delete from held where reader = $1 and (tx, position) in (select * from unnest($2::xid8[], $3::bigint[]))"
)
LOCK_DEAD_LETTERS_SQL = (
    "select subject from held where reader = $1 and subject = any($2::text[]) and error is not null for update"
)
SELECT_HELD_BACK_EVENT_POSITIONS_SQL = "select tx, position from held where reader = $1 and subject = $2"
LIST_HELD_BACK_EVENTS_SQL = (
    "select reader, subject, tx, position, fact, awaits, error, since from held where error is not null or $1"
    " order by since"
)


class EventHoldBackRequest(NamedTuple):
    """A request to postpone the processing of an event.

    The event waits until one of the dependencies in `awaits` arrives. If `error` is set, it waits until an operator
    retries it.
    """

    subject: str
    global_position: EventStorePosition
    event_id: UUID
    awaits: tuple[str, ...] = ()
    error: str | None = None


@dataclass(frozen=True, slots=True)
class HeldBackEvent:
    """An event whose processing a subscription has postponed, and the reason.

    If `awaits` and `error` are both empty, the event only waits behind an earlier postponed event about the same
    subject, such as an application.
    """

    subscription: str
    subject: str
    global_position: EventStorePosition
    event_id: UUID
    awaits: tuple[str, ...]
    error: str | None
    since: datetime


def get_event_and_subject_ids(rows: Iterable[EventRow]) -> set[str]:
    """Return the ids that deferred events may be waiting for: those of these new events and of their subjects."""
    return {key for r in rows for key in (r.subject or r.stream, str(r.id))}


async def find_held_back_events_to_recheck(
    store: EventStore, subscriptions: Sequence[str], arrived_keys: Iterable[str]
) -> list[HeldBackEvent]:
    """Return the postponed events that these subscriptions should retry because new events have arrived.

    `arrived_keys` holds the ids of the new events and of their subjects, such as applications. A subject's postponed
    events are returned if the subject has a new event, or if it was waiting for one of these ids.
    """
    return [
        _parse_held_back_event(r)
        for r in await store.pool.fetch(
            SELECT_HELD_BACK_EVENTS_TO_RECHECK_SQL, subscriptions, sorted(set(arrived_keys))
        )
    ]


async def list_dead_letter_events(store: EventStore, include_deferred: bool = False) -> list[HeldBackEvent]:
    """Return the dead-lettered events, oldest first. With `include_deferred`, return all held events."""
    return [_parse_held_back_event(r) for r in await store.pool.fetch(LIST_HELD_BACK_EVENTS_SQL, include_deferred)]


async def save_held_back_events(
    connection: DbConnection, subscription: str, holds: Iterable[EventHoldBackRequest]
) -> None:
    rows = [(subscription, h.subject, *h.global_position, h.event_id, list(h.awaits), h.error) for h in holds]
    if rows:
        await connection.executemany(UPSERT_HELD_BACK_EVENTS_SQL, rows)


async def release_held_back_events(
    connection: DbConnection, subscription: str, positions: Sequence[EventStorePosition]
) -> bool:
    """Remove the events at these positions from the list of held-back events.

    Return False if another worker removed any of them first.
    """
    status = await connection.execute(
        DELETE_HELD_BACK_EVENTS_SQL, subscription, [p.tx for p in positions], [p.position for p in positions]
    )
    return int(status.split()[1]) == len(positions)


async def lock_dead_letters(connection: DbConnection, subscription: str, subjects: Iterable[str]) -> bool:
    """Lock the dead-letter rows of these subjects (such as applications) until the transaction ends.

    Return True if every subject still has a dead-lettered event.
    """
    wanted = sorted(set(subjects))
    return not wanted or {
        r["subject"] for r in await connection.fetch(LOCK_DEAD_LETTERS_SQL, subscription, wanted)
    } == set(wanted)


async def has_no_other_held_back_events(
    connection: DbConnection, subscription: str, subject: str, positions: Iterable[EventStorePosition]
) -> bool:
    """Return True if the events at these positions are the only ones held back for this subject, such as an
    application.
    """
    return {
        EventStorePosition(r["tx"], r["position"])
        for r in await connection.fetch(SELECT_HELD_BACK_EVENT_POSITIONS_SQL, subscription, subject)
    } <= set(positions)


def describe_error(error: Exception) -> str:
    """Describe an error for the operator: its error code if it is a `Refused`, or else its type and source location.

    The message is omitted: it may quote personal data.
    """
    if isinstance(error, Refused):
        return str(error)
    frames = traceback.extract_tb(error.__traceback__)
    location = f" at {Path(frames[-1].filename).name}:{frames[-1].lineno} {frames[-1].name}" if frames else ""
    return f"{type(error).__name__}{location}"


def _parse_held_back_event(row: Any) -> HeldBackEvent:
    position = EventStorePosition(row["tx"], row["position"])
    return HeldBackEvent(
        row["reader"], row["subject"], position, row["fact"], tuple(row["awaits"]), row["error"], row["since"]
    )
