"""Pass the portal's GET requests directly to the API in the same process, without a socket.

Using a socket would cost a third of the CPU time of a page.
"""

import asyncio
from contextvars import Context

import httpx
from starlette.types import ASGIApp

from services.portal.api_client import JSON_MEDIA_TYPE
from services.portal.http_client import PooledTransport


class InProcessGetRequestTransport(PooledTransport):
    """An HTTP transport that passes GET requests for JSON directly to the API's ASGI app, including its middleware.

    Other requests use the socket. Downloads do so because httpx cannot stream in process, and commands because a
    timeout in process would cancel them.
    """

    def __init__(self, apis: ASGIApp) -> None:
        super().__init__()
        self._local = httpx.ASGITransport(apis, raise_app_exceptions=False)

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        if request.method != "GET" or request.headers.get("accept") != JSON_MEDIA_TYPE:
            return await super().handle_async_request(request)
        try:
            async with asyncio.timeout(request.extensions["timeout"]["read"]):
                # As over a socket, the API must not inherit the portal's context variables, such as the service's name.
                return await asyncio.create_task(self._local.handle_async_request(request), context=Context())
        except TimeoutError as error:
            raise httpx.ReadTimeout("the API did not answer in time", request=request) from error
