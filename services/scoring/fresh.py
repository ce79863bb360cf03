"""The `?fresh=true` query option, which makes a request wait until the read models include all earlier writes.

In other services, a client waits for its own command with `?after=`, which takes the position of the event that the
command published. Most scoring commands publish no event, so they have no such position.
"""

import asyncio
from time import monotonic
from typing import Annotated

from fastapi import Depends, Query, Request, Response

from shared.web.command_execution import get_service_node
from shared.web.read_your_writes import MAX_WAIT_SECONDS, POLL_INTERVAL_SECONDS, STALE_READ_HEADER

LATEST_POSITION_SQL = "select tx, position from events where subject is null order by tx desc, position desc limit 1"
PROJECTIONS_CAUGHT_UP_SQL = (
    "select count(*) = cardinality($1::text[]) from cursors where name = any($1) and (tx, position) >= ($2, $3)"
)
WaitForProjectionsQuery = Annotated[
    bool, Query(description="Wait up to 2 s to include all earlier writes; on timeout sets `Reglament-Behind: true`")
]


async def _wait_for_projections(request: Request, response: Response, fresh: WaitForProjectionsQuery = False) -> None:
    node, deadline = get_service_node(request), monotonic() + MAX_WAIT_SECONDS
    newest = await node.store.pool.fetchrow(LATEST_POSITION_SQL) if fresh else None
    while newest and not await node.store.pool.fetchval(
        PROJECTIONS_CAUGHT_UP_SQL, [view.name for view in node.projections], *newest.global_position
    ):
        if monotonic() > deadline:
            response.headers[STALE_READ_HEADER] = "true"
            return
        await asyncio.sleep(POLL_INTERVAL_SECONDS)


WAIT_FOR_PROJECTIONS_IF_REQUESTED = Depends(_wait_for_projections)
