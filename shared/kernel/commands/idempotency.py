"""What commands were answered, by the Idempotency-Keys that they came with: whoever repeats one is answered the same."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from shared.kernel.store.event_store import EventRow, EventStore, IdempotencyRecord, ReadRequest
from shared.refusal import KeyReused

SELECT_IDEMPOTENCY_RECORD_SQL = "select body, result from answers where scope = $1 and key = $2"
DELETE_EXPIRED_RECORDS_SQL = "delete from answers where at < now() - interval '1 day'"


@dataclass(frozen=True)
class IdempotencyKey:
    """One command of one caller. Same scope and key with another `body_digest` is a misuse (KeyReused)."""

    scope: str
    """Account (`-` for nobody), method and path: a key of one account or route says nothing about another."""
    key: str
    """Keyed digest: callers make keys of people's numbers too."""
    body_digest: str
    """Keyed, so that a stored row tells nothing about the body."""


@dataclass(frozen=True, slots=True)
class CommandResult:
    """What a command did: the id of its result, and the token by which the cabinet waits for it."""

    result: str
    token: str


class DuplicateCommand(Exception):
    """The command was done before, and did this."""

    def __init__(self, command_result: CommandResult) -> None:
        self.command_result = command_result


async def read_unless_duplicate(
    store: EventStore, key: IdempotencyKey | None, subjects: Sequence[str], streams: Mapping[str, int]
) -> dict[str, list[EventRow]]:
    """What `Log.together` reads, unless a command came under this key before. Raises Repeated, KeyReused."""
    rows, record = await store.read_for_command(ReadRequest(subjects, streams, (key.scope, key.key) if key else None))
    if key and record:
        raise DuplicateCommand(_parse_stored_result(key, record.body_digest, record.result))
    return rows


async def find_previous_result(store: EventStore, key: IdempotencyKey) -> CommandResult | None:
    """What the command did that came under this key before; None when none did. Raises KeyReused."""
    row = await store.pool.fetchrow(SELECT_IDEMPOTENCY_RECORD_SQL, key.scope, key.key)
    return _parse_stored_result(key, row["body"], row["result"]) if row else None


def _parse_stored_result(key: IdempotencyKey, body_digest: str, result: str) -> CommandResult:
    if body_digest != key.body_digest:
        raise KeyReused
    return CommandResult(**json.loads(result))


def build_idempotency_record(key: IdempotencyKey, command_result: CommandResult) -> IdempotencyRecord:
    """To be kept with what the command writes."""
    return IdempotencyRecord(
        key.scope,
        key.key,
        key.body_digest,
        200,
        json.dumps({"result": command_result.result, "token": command_result.token}),
    )


async def delete_expired_records(store: EventStore) -> None:
    """Nobody repeats a command a day later."""
    await store.pool.execute(DELETE_EXPIRED_RECORDS_SQL)
