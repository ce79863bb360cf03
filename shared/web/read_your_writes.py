"""Read-your-writes consistency with `?after=`.

A read waits up to two seconds until this service, or one of its read models, has the events of the caller's earlier
command. That command may have run in another service.
"""

import asyncio
import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from typing import Annotated

from fastapi import Query, Request, Response

from shared.kernel.node import ServiceNode
from shared.kernel.runtime.priority import waive_precedence
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.read_scope import get_read_scope
from shared.kernel.store.read_your_writes import has_reached_stream_version
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.refusal import InvalidAfterQueryParameter, NotFound

MAX_WAIT_SECONDS = 2.0
POLL_INTERVAL_SECONDS = 0.05
CONSISTENCY_TOKEN_PATTERN = re.compile(r"([a-z]+:[^@\s]{1,100})@([1-9][0-9]{0,8})")
STALE_READ_HEADER = "Reglament-Behind"


async def wait_for_consistency_token(store: EventStore, projection_name: str | None, token: str) -> bool:
    """Wait until the read model has the event named by a read-your-writes token. Return False on timeout.

    If no read model is named, wait for the event store instead. Raises InvalidAfterQueryParameter if the token is
    invalid. The parts of a batch share one time limit.
    """
    token_match = CONSISTENCY_TOKEN_PATTERN.fullmatch(token)
    if token_match is None:
        raise InvalidAfterQueryParameter
    has_arrived = partial(has_reached_stream_version, store, projection_name, token_match[1], int(token_match[2]))
    deadline, scope = asyncio.get_running_loop().time() + MAX_WAIT_SECONDS, get_read_scope()
    if scope is None:
        return await _wait_until(store, has_arrived, deadline)
    if (token, projection_name) not in scope.awaited:
        scope.wait_until = scope.wait_until or deadline
        was_stored = any(arrived for (known, _), arrived in scope.awaited.items() if known == token)
        scope.awaited[token, projection_name] = await has_arrived() or await _wait_until(
            store, has_arrived, scope.wait_until
        )
        if not was_stored:  # Earlier parts of the request may have read the store before the event arrived.
            scope.forget_events()
        scope.rows.clear()
    return scope.awaited[token, projection_name]


async def _wait_until(store: EventStore, has_arrived: Callable[[], Awaitable[bool]], deadline: float) -> bool:
    wakeup = asyncio.Event()
    store.reader_wakeups.add(wakeup)
    try:
        async with asyncio.timeout_at(deadline):
            while not await has_arrived():
                waive_precedence()
                # Poll too: another process may commit without a notification.
                await wait_for_wakeup(wakeup, POLL_INTERVAL_SECONDS)
                wakeup.clear()
    except TimeoutError:
        return False
    finally:
        store.reader_wakeups.discard(wakeup)
    return True


@dataclass(frozen=True)
class ReadYourWrites:
    """A FastAPI dependency that delays a read until the caller's earlier command, named by `?after=`, is visible.

    It waits for the named read model, or for the event store if no read model is named.
    """

    projection_name: str | None = None

    async def __call__(
        self,
        request: Request,
        response: Response,
        after: Annotated[
            str | None,
            Query(
                description="The `after` token of a command's response. Waits up to 2 s, then sets `Reglament-Behind: true`,"
                " or, if there is nothing to return yet, responds 404 with `Retry-After`"
            ),
        ] = None,
    ) -> None:
        node: ServiceNode = request.app.state.node
        if after and not await wait_for_consistency_token(node.store, self.projection_name, after):
            response.headers[STALE_READ_HEADER] = "true"


def build_not_found_error(response: Response) -> NotFound:
    """Return NotFound, with `Retry-After` if the read model has not yet caught up with the caller's own command."""
    return NotFound(retry_after=1 if STALE_READ_HEADER in response.headers else None)
