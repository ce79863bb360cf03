"""Facts that a follower holds back: waiting for others, parked with an error, or standing behind one that is.

A parked fact is a reference: the fact itself is in the log. Later facts of its subject stay behind it, others pass.
"""

import traceback
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import EventRow, EventStore, GlobalPosition
from shared.refusal import Refused

SELECT_AFFECTED_SQL = (
    "select reader, subject, tx, position, fact, awaits, error, since from held where (reader, subject) in (select reader,"
    " subject from held where reader = any($1::text[]) and (subject = any($2::text[]) or awaits && $2::text[]))"
    " order by tx, position"
)
UPSERT_HELD_SQL = (
    "insert into held(reader, subject, tx, position, fact, awaits, error)"
    " select $1, $2, $3, $4, $5, $6, $7 on conflict (reader, subject, tx, position)"
    " do update set awaits = excluded.awaits, error = excluded.error"
)
DELETE_HELD_SQL = (
    "delete from held where reader = $1 and (tx, position) in (select * from unnest($2::xid8[], $3::bigint[]))"
)
LOCK_DEAD_LETTERS_SQL = (
    "select subject from held where reader = $1 and subject = any($2::text[]) and error is not null for update"
)
SELECT_HELD_POSITIONS_SQL = "select tx, position from held where reader = $1 and subject = $2"
LIST_HELD_SQL = (
    "select reader, subject, tx, position, fact, awaits, error, since from held where error is not null or $1"
    " order by since"
)


class HoldRequest(NamedTuple):
    """Hold this fact back: until one of `awaits` comes, or, with an error, until an operator has it retried."""

    subject: str
    global_position: GlobalPosition
    event_id: UUID
    awaits: tuple[str, ...] = ()
    error: str | None = None


@dataclass(frozen=True, slots=True)
class HeldEvent:
    """What is held back, for whom and why. Neither awaits nor error: it stands behind one that has."""

    subscription: str
    subject: str
    global_position: GlobalPosition
    event_id: UUID
    awaits: tuple[str, ...]
    error: str | None
    since: datetime


def get_dependency_keys(rows: Iterable[EventRow]) -> set[str]:
    """By what a reader may have awaited these facts: what they are about, and their ids."""
    return {key for r in rows for key in (r.subject or r.stream, str(r.id))}


async def find_affected(
    store: EventStore, subscriptions: Sequence[str], arrived_keys: Iterable[str]
) -> list[HeldEvent]:
    """What these readers hold of the subjects that facts have come about, or that await these subjects or fact ids."""
    return [
        _parse_held_event(r)
        for r in await store.pool.fetch(SELECT_AFFECTED_SQL, subscriptions, sorted(set(arrived_keys)))
    ]


async def list_held(store: EventStore, include_deferred: bool = False) -> list[HeldEvent]:
    """What is parked; with `everything`, also what waits."""
    return [_parse_held_event(r) for r in await store.pool.fetch(LIST_HELD_SQL, include_deferred)]


async def save_holds(connection: DbConnection, subscription: str, holds: Iterable[HoldRequest]) -> None:
    rows = [(subscription, h.subject, *h.global_position, h.event_id, list(h.awaits), h.error) for h in holds]
    if rows:
        await connection.executemany(UPSERT_HELD_SQL, rows)


async def release(connection: DbConnection, subscription: str, positions: Sequence[GlobalPosition]) -> bool:
    """Let go of these; False when another worker did so first."""
    status = await connection.execute(
        DELETE_HELD_SQL, subscription, [p.tx for p in positions], [p.position for p in positions]
    )
    return int(status.split()[1]) == len(positions)


async def lock_dead_letters(connection: DbConnection, subscription: str, subjects: Iterable[str]) -> bool:
    """Whether all these subjects are parked, and stay so until this transaction ends."""
    wanted = sorted(set(subjects))
    return not wanted or {
        r["subject"] for r in await connection.fetch(LOCK_DEAD_LETTERS_SQL, subscription, wanted)
    } == set(wanted)


async def holds_only(
    connection: DbConnection, subscription: str, subject: str, positions: Iterable[GlobalPosition]
) -> bool:
    """Whether nothing of the subject is held back beside these."""
    return {
        GlobalPosition(r["tx"], r["position"])
        for r in await connection.fetch(SELECT_HELD_POSITIONS_SQL, subscription, subject)
    } <= set(positions)


def describe_error(error: Exception) -> str:
    """Kept of an error: a refusal's code, else its type and where it arose: messages may quote people's data."""
    if isinstance(error, Refused):
        return str(error)
    frames = traceback.extract_tb(error.__traceback__)
    location = f" at {Path(frames[-1].filename).name}:{frames[-1].lineno} {frames[-1].name}" if frames else ""
    return f"{type(error).__name__}{location}"


def _parse_held_event(row: Any) -> HeldEvent:
    position = GlobalPosition(row["tx"], row["position"])
    return HeldEvent(
        row["reader"], row["subject"], position, row["fact"], tuple(row["awaits"]), row["error"], row["since"]
    )
