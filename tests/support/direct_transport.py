"""Calls an installation's app without a socket, which saves writing and parsing HTTP."""

import asyncio
from contextvars import Context

import httpx
from starlette.types import ASGIApp
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from shared.web.security_headers import SecurityHeadersMiddleware
from tests.response_checks import SERVED_EXTENSION


class DirectTransport(httpx.ASGITransport):
    """Adds the same middleware as the server. It cannot stream, and knows nothing of HTTP's framing or limits."""

    def __init__(self, app: ASGIApp) -> None:
        super().__init__(ProxyHeadersMiddleware(SecurityHeadersMiddleware(app)))

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        """As over a socket, the app does not see the caller's context, such as its correlation id."""
        response = await asyncio.create_task(super().handle_async_request(request), context=Context())
        response.extensions[SERVED_EXTENSION] = True
        return response
