"""HTTP clients of a running notification service."""

from collections.abc import Callable
from uuid import UUID, uuid4

import httpx
from fastapi import FastAPI

from shared.identity.roles import Role
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, auth_headers
from tests.support.apis import build_with_borrowed_routes


def connect(
    create_app: Callable[..., FastAPI], harness: NotificationHarness, account: UUID, role: Role, **token_options: str
) -> httpx.AsyncClient:
    """Return a client of one user. Each of its requests has a new idempotency key."""

    async def add_idempotency_key(request: httpx.Request) -> None:
        request.headers["Idempotency-Key"] = str(uuid4())

    app = build_with_borrowed_routes(create_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    return httpx.AsyncClient(
        transport=httpx.ASGITransport(app),
        base_url="http://test",
        headers=auth_headers(account, role, **token_options),
        event_hooks={"request": [add_idempotency_key]},
    )
