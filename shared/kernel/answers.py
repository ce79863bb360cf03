"""What commands were answered, by the Idempotency-Keys that they came with: whoever repeats one is answered the same."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from shared.kernel.log import Answer, Asked, Log, Row
from shared.refusal import KeyReused

ANSWERED = "select body, result from answers where scope = $1 and key = $2"
FORGET = "delete from answers where at < now() - interval '1 day'"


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
class Performed:
    """What a command did: the id of its result, and the token by which the cabinet waits for it."""

    result: str
    token: str


class Repeated(Exception):
    """The command was done before, and did this."""

    def __init__(self, done: Performed) -> None:
        self.done = done


async def together(
    log: Log, key: IdempotencyKey | None, subjects: Sequence[str], streams: Mapping[str, int]
) -> dict[str, list[Row]]:
    """What `Log.together` reads, unless a command came under this key before. Raises Repeated, KeyReused."""
    rows, given = await log.together(Asked(subjects, streams, (key.scope, key.key) if key else None))
    if key and given:
        raise Repeated(_done(key, given.body, given.result))
    return rows


async def answered(log: Log, key: IdempotencyKey) -> Performed | None:
    """What the command did that came under this key before; None when none did. Raises KeyReused."""
    row = await log.pool.fetchrow(ANSWERED, key.scope, key.key)
    return _done(key, row["body"], row["result"]) if row else None


def _done(key: IdempotencyKey, body: str, result: str) -> Performed:
    if body != key.body_digest:
        raise KeyReused
    return Performed(**json.loads(result))


def answer(key: IdempotencyKey, done: Performed) -> Answer:
    """To be kept with what the command writes."""
    return Answer(key.scope, key.key, key.body_digest, 200, json.dumps({"result": done.result, "token": done.token}))


async def forget_old(log: Log) -> None:
    """Nobody repeats a command a day later."""
    await log.pool.execute(FORGET)
