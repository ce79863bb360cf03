"""Passes a file from the API on to the browser as it arrives."""

from collections.abc import Mapping

import httpx
from starlette.responses import StreamingResponse
from starlette.types import Receive, Scope, Send

DOWNLOAD_TIMEOUT_SECONDS = 600.0
"""How long the portal waits for the next bytes of a file. A busy server needs minutes to render a large one."""


class ProxiedDownloadResponse(StreamingResponse):
    """Streams an API response to the browser, and closes that response even if the browser disconnects early.

    If the API's stream fails, this response is aborted too. The browser then reports a failed download and keeps no
    partial file.
    """

    def __init__(self, source: httpx.Response, headers: Mapping[str, str]) -> None:
        super().__init__(source.aiter_bytes(), media_type=source.headers["content-type"], headers=headers)
        if "content-length" in source.headers and "content-encoding" not in source.headers:
            self.headers["content-length"] = source.headers["content-length"]
        self._source = source

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        try:
            await super().__call__(scope, receive, send)
        finally:
            await self._source.aclose()
