"""Opens the portal's pages on a test's intake service."""

import httpx

from services.portal.main import create_portal_app
from shared.identity.roles import Role
from tests.intake.intake_client import IntakeClient


def open_browser(counter: IntakeClient, role: Role) -> httpx.AsyncClient:
    token = counter.auth_headers(role, None)["Authorization"].removeprefix("Bearer ")
    return httpx.AsyncClient(
        transport=httpx.ASGITransport(create_portal_app(counter.client, b"the portal's key")),
        base_url="http://portal",
        cookies={"session": token, "lang": "en"},
        follow_redirects=True,
    )
