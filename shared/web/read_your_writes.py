"""`?after=`: a reader waits until this service, or one of its views, holds what the reader's own command has written here or
in another service, two seconds at most."""

import asyncio
import re
from dataclasses import dataclass
from typing import Annotated

from fastapi import Query, Request, Response

from shared.kernel.node import Node
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.read_your_writes import has_reached_version
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.refusal import BadAfter, NotFound

MAX_WAIT_SECONDS = 2.0
POLL_INTERVAL_SECONDS = 0.05
CONSISTENCY_TOKEN_PATTERN = re.compile(r"([a-z]+:[^@\s]{1,100})@([1-9][0-9]{0,8})")
BEHIND_HEADER = "Reglament-Behind"


async def wait_for_token(
    store: EventStore, projection_name: str | None, token: str, timeout_seconds: float = MAX_WAIT_SECONDS
) -> bool:
    """Whether the view, or the log itself, has come that far within `longest` seconds. Raises BadAfter."""
    token_match = CONSISTENCY_TOKEN_PATTERN.fullmatch(token)
    if token_match is None:
        raise BadAfter
    wakeup = asyncio.Event()
    store.reader_wakeups.add(wakeup)
    try:
        async with asyncio.timeout(timeout_seconds):
            while not await has_reached_version(store, projection_name, token_match[1], int(token_match[2])):
                await wait_for_wakeup(wakeup, POLL_INTERVAL_SECONDS)  # another process may have done it, without a ring
                wakeup.clear()
    except TimeoutError:
        return False
    finally:
        store.reader_wakeups.discard(wakeup)
    return True


@dataclass(frozen=True)
class ReadYourWrites:
    """The dependency of reads that may follow a command: of this view, or of the facts themselves."""

    projection_name: str | None = None

    async def __call__(
        self,
        request: Request,
        response: Response,
        after: Annotated[
            str | None,
            Query(
                description="`after` of a command's answer: waits 2 s at most, then says `Reglament-Behind: true`,"
                " or, where there is nothing yet, answers 404 with `Retry-After`"
            ),
        ] = None,
    ) -> None:
        node: Node = request.app.state.node
        if after and not await wait_for_token(node.store, self.projection_name, after):
            response.headers[BEHIND_HEADER] = "true"


def build_not_found(response: Response) -> NotFound:
    """What the reader's own command has written, and the view doesn't show yet, may come: `Retry-After`."""
    return NotFound(retry_after=1 if BEHIND_HEADER in response.headers else None)
