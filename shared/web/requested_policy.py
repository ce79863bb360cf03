"""Lets a frontend hold its own requests to the policy `delivery`, with the header `Reglament-Policy: delivery`."""

from starlette.types import ASGIApp, Receive, Scope, Send

from shared.case.delivery.guard import IS_DELIVERY_REQUESTED

DELIVERY_HEADER = (b"reglament-policy", b"delivery")


class RequestedPolicyMiddleware:
    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        token = IS_DELIVERY_REQUESTED.set(scope["type"] == "http" and DELIVERY_HEADER in scope["headers"])
        try:
            await self.app(scope, receive, send)
        finally:
            IS_DELIVERY_REQUESTED.reset(token)
