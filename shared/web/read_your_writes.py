"""Read-your-writes consistency with `?after=`.

A read waits up to two seconds until this service, or one of its read models, has the events of the caller's earlier
command. That command may have run in another service.
"""

import asyncio
import re
from dataclasses import dataclass
from typing import Annotated

from fastapi import Query, Request, Response

from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore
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
    invalid.
    """
    token_match = CONSISTENCY_TOKEN_PATTERN.fullmatch(token)
    if token_match is None:
        raise InvalidAfterQueryParameter
    wakeup = asyncio.Event()
    store.reader_wakeups.add(wakeup)
    try:
        async with asyncio.timeout(MAX_WAIT_SECONDS):
            while not await has_reached_stream_version(store, projection_name, token_match[1], int(token_match[2])):
                await wait_for_wakeup(
                    wakeup, POLL_INTERVAL_SECONDS
                )  # poll too: another process may commit without a notification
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
