"""What holds for the answers of every address: HEAD is GET without the body, and nobody keeps a copy of what may hold
personal data. So none is "not modified" either: what is overdue changes with the hour, while the version stays."""

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send


class ResponseDefaultsMiddleware:
    """A route may say otherwise of copies."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        inner_scope = {**scope, "method": "GET"} if (is_head := scope["method"] == "HEAD") else scope

        async def send_with_defaults(message: Message) -> None:
            if message["type"] == "http.response.start":
                MutableHeaders(scope=message).setdefault("Cache-Control", "no-store")
            await send({**message, "body": b""} if is_head and "body" in message else message)

        try:
            await self.app(inner_scope, receive, send_with_defaults)
        finally:
            if "route" in inner_scope:
                scope["route"] = inner_scope["route"]  # the log names it
