"""How others' facts enter a log: together, or one by one when something among them can't."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import asyncpg

from shared.kernel.log import Forked, NewRow, copy

COPY_LOCK = "select pg_advisory_xact_lock(7162002)"
"""Before the first write, so that two copiers of the same rows can't mix the log's order."""
POISON = (asyncpg.DataError, asyncpg.IntegrityConstraintViolationError)
"""What lies in the record itself: it would fail again."""


async def enter(connection: Any, rows: Sequence[NewRow]) -> dict[int, str]:
    """Append what can enter the log; returns why the others can't, by their index. Within the caller's transaction."""
    if not rows:
        return {}
    await connection.execute(f"{COPY_LOCK}; savepoint together")  # in this order: a rollback would let go of the lock
    with suppress(Forked, *POISON):
        await copy(connection, rows)
        return {}
    await connection.execute("rollback to together")
    reasons = {index: await _refusal(connection, row) for index, row in enumerate(rows)}
    return {index: reason for index, reason in reasons.items() if reason}


async def _refusal(connection: Any, row: NewRow) -> str | None:
    try:
        async with connection.transaction():
            await copy(connection, [row])
    except Forked as forked:
        return f"another fact has its place or its id: {forked}"
    except POISON as error:
        return f"the log can't hold it: {type(error).__name__}"  # the message may quote it
    return None
