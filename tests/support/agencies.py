"""Add an agency in a test, and call the API as that agency."""

from dataclasses import dataclass
from typing import Any
from uuid import uuid4

import httpx

from reglament.client.client import Client

AGENCIES_API = "/api/agencies/v1"
MANAGEMENT_API = "/api/intake/v1/agencies"
DEFAULT_SETTINGS = {
    "title": "Treasury of the region",
    "ground": "Agreement 7 of 2026",
    "procedures": ["karaganda-2019/new-business-ideas"],
}


@dataclass
class AddedAgency:
    """An agency with its secrets. `operator` is the client that added it."""

    operator: Client
    name: str
    client_secret: str
    hook_secret: str

    @property
    def management_path(self) -> str:
        return f"{MANAGEMENT_API}/{self.name}"

    async def request_token(self, **form: str) -> httpx.Response:
        return await self.operator.http.post(
            f"{AGENCIES_API}/token",
            data={"grant_type": "client_credentials", **form},
            auth=(self.name, self.client_secret),
        )

    async def log_in(self) -> Client:
        """Return a client with a new token of the agency. Its methods raise `Answered` for a refusal."""
        response = await self.request_token()
        assert response.status_code == 200, response.text
        return Client(self.operator.http, response.json()["access_token"])

    async def change(self, **settings: Any) -> None:
        await self.operator.command(self.management_path, settings, method="PATCH")

    async def renew(self) -> AddedAgency:
        """Return the agency with its new secrets. This object keeps the former ones."""
        secrets = await self.operator.command(f"{self.management_path}/renewals")
        return AddedAgency(self.operator, self.name, secrets["client_secret"], secrets["hook_secret"])

    async def resume(self) -> None:
        await self.operator.command(f"{self.management_path}/resumption")

    async def end(self) -> None:
        await self.operator.command(f"{self.management_path}/end")


async def add_agency(operator: Client, *rights: str, **settings: Any) -> AddedAgency:
    """Add an agency with these rights and, unless `name` is given, a unique name.

    `operator` is an operator's client; in process it is `counter.operator`. In a shared installation, end the agency
    afterwards if it has a hook or answers questions, so that it does not affect other tests.
    """
    body = {"name": f"agency-{uuid4().hex[:8]}", "rights": rights, **DEFAULT_SETTINGS, **settings}
    secrets = await operator.command(MANAGEMENT_API, body)
    return AddedAgency(operator, secrets["client_id"], secrets["client_secret"], secrets["hook_secret"])
