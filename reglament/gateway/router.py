"""Route requests by path prefix, so that all services share one port. Requests are passed on unchanged."""

from collections.abc import Mapping

from starlette.types import ASGIApp, Receive, Scope, Send


class PrefixRouter:
    """ASGI app that passes each request to the app registered for its path prefix, or to a fallback app."""

    def __init__(self, apps: Mapping[str, ASGIApp], fallback: ASGIApp) -> None:
        self.apps, self.fallback = apps, fallback

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        path = str(scope.get("path", ""))
        app = next((app for prefix, app in self.apps.items() if f"{path}/".startswith(f"{prefix}/")), self.fallback)
        await app(scope, receive, send)
