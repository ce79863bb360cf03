"""`reglament watch`: follow one application live in the terminal, over the WebSocket of the applicant's cabinet
(personal account page).
"""

import asyncio
import json
import ssl
from collections.abc import Callable
from typing import Any

from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed, InvalidHandshake

from reglament.client.connection import application, connected, has_another, known
from shared.proxy import may_use_http_proxy
from shared.tls import allow_self_made_certificate_authority

TOKEN_OVER = 4401
"""WebSocket close code for an expired access token."""
AGAIN = 1.0
"""Seconds to wait before reconnecting."""


async def watch(number: str, seen: Callable[[dict[str, Any]], None]) -> None:
    """Call `seen` with each new state of the case until the case ends. After a disconnect, resume from the last cursor.

    Raises NotServing (no installation is reachable), UnknownNumber (no such application) or Answered (API error).
    Raises ConnectionClosed if the token expires and cannot be refreshed.
    """
    async with connected() as client:
        application_id = await application(client, number)
    cursor = None
    while True:
        address, token = _build_socket_url(), known()[1]
        try:
            async with _open_socket(address) as socket:
                await socket.send(
                    json.dumps({"token": token, "application": application_id, "cursor": cursor, "language": "en"})
                )
                async for text in socket:
                    frame = json.loads(text)
                    cursor = frame["cursor"]
                    if "state" in frame:
                        seen(frame["state"])
                        if frame["state"]["result"]:
                            return
        except ConnectionClosed as closed:
            if closed.rcvd and closed.rcvd.code == TOKEN_OVER and not await has_another(token):
                raise
        except OSError, InvalidHandshake:  # The server is unreachable or busy: retry.
            pass
        await asyncio.sleep(AGAIN)


def _open_socket(address: str) -> connect:
    uses_tls = address.startswith("wss:")
    ssl_context = allow_self_made_certificate_authority(ssl.create_default_context()) if uses_tls else None
    return connect(address, ssl=ssl_context, proxy=True if may_use_http_proxy(address) else None)


def _build_socket_url() -> str:
    return known()[0].replace("http", "ws", 1) + "/api/cabinet/v1/live"
