"""Idempotency records: a command that is repeated with the same Idempotency-Key gets its first result again."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from shared.kernel.store.event_store import EventRow, EventStore, EventStoreReadRequest, IdempotencyRecord
from shared.refusal import IdempotencyKeyReused

SELECT_IDEMPOTENCY_RECORD_SQL = "select body, result from answers where scope = $1 and key = $2"
DELETE_EXPIRED_RECORDS_SQL = "delete from answers where at < now() - interval '1 day'"


@dataclass(frozen=True)
class IdempotencyKey:
    """Identifies one command of one caller.

    Reusing the same scope and key with a different `body_digest` raises IdempotencyKeyReused.
    """

    scope: str
    """The account (`-` if anonymous), HTTP method and path. Keys of different accounts or routes never collide."""
    key: str
    """An HMAC of the Idempotency-Key header. The plain value is not stored, as it may contain a person's id number."""
    body_digest: str
    """A keyed digest of the request body, so that the stored row reveals nothing about the body."""


@dataclass(frozen=True, slots=True)
class CommandResult:
    """The result of a command: the id of the affected resource, and a read-your-writes token.

    The applicant's cabinet (personal account page) uses the token to wait until it can show the command's changes.
    `is_replayed` is True if the result comes from the idempotency record of an earlier request.
    """

    result: str
    token: str
    is_replayed: bool = field(default=False, compare=False)


class DuplicateCommand(Exception):
    """A command with this idempotency key has already run. The exception carries its original result."""

    def __init__(self, command_result: CommandResult) -> None:
        self.command_result = command_result


async def read_events_unless_duplicate_command(
    store: EventStore, key: IdempotencyKey | None, subjects: Sequence[str], streams: Mapping[str, int]
) -> dict[str, list[EventRow]]:
    """Read the events that a command needs, and check its idempotency key in the same query.

    Raises DuplicateCommand if the command has already run. Raises IdempotencyKeyReused if the key came with a different
    request body.
    """
    rows, record = await store.read_events_for_command(
        EventStoreReadRequest(subjects, streams, (key.scope, key.key) if key else None)
    )
    if key and record:
        raise DuplicateCommand(_parse_stored_command_result(key, record.body_digest, record.result))
    return rows


async def find_previous_command_result(store: EventStore, key: IdempotencyKey) -> CommandResult | None:
    """Return the result stored for this idempotency key, or None.

    Raises IdempotencyKeyReused if the request body differs.
    """
    row = await store.pool.fetchrow(SELECT_IDEMPOTENCY_RECORD_SQL, key.scope, key.key)
    return _parse_stored_command_result(key, row["body"], row["result"]) if row else None


def _parse_stored_command_result(key: IdempotencyKey, body_digest: str, result: str) -> CommandResult:
    if body_digest != key.body_digest:
        raise IdempotencyKeyReused
    return CommandResult(**json.loads(result), is_replayed=True)


def build_idempotency_record(key: IdempotencyKey, command_result: CommandResult) -> IdempotencyRecord:
    """Build the idempotency record that is committed together with the command's events."""
    return IdempotencyRecord(
        key.scope,
        key.key,
        key.body_digest,
        200,
        json.dumps({"result": command_result.result, "token": command_result.token}),
    )


async def delete_expired_idempotency_records(store: EventStore) -> None:
    """Delete idempotency records older than one day. Clients do not retry a command that late."""
    await store.pool.execute(DELETE_EXPIRED_RECORDS_SQL)
