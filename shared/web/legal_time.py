"""Add to every response the current time on the clock used for legal deadlines.

Pages use it for "today", because a demo installation has its own clock.
"""

from datetime import datetime

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.web.load_shedding import HEALTH_AND_METRICS_PATHS

OFFICIAL_CLOCK_TIME_HEADER = "Reglament-Now"


class OfficialClockHeaderMiddleware:
    """Adds the Reglament-Now header, which has the current time on the clock used for legal deadlines.

    Health and metrics routes are skipped, because they must work while the database is down.
    """

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def send_with_official_clock_header(message: Message) -> None:
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                if OFFICIAL_CLOCK_TIME_HEADER not in headers and (now := await _read_official_clock_time(scope)):
                    headers[OFFICIAL_CLOCK_TIME_HEADER] = now.isoformat(timespec="seconds")
            await send(message)

        needs_header = scope["type"] == "http" and not scope["path"].endswith(HEALTH_AND_METRICS_PATHS)
        await self.app(scope, receive, send_with_official_clock_header if needs_header else send)


async def _read_official_clock_time(scope: Scope) -> datetime | None:
    """Return the current time on the clock used for legal deadlines, or None if that clock cannot be read.

    That failure must not block the response.
    """
    node = getattr(scope["app"].state, "node", None)
    try:
        return await node.clock.now() if node else None
    except TRANSIENT_ERRORS:
        return None
