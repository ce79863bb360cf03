"""Lists and searches the register once it has caught up."""

import asyncio

from shared.identity.roles import Role
from tests.intake.intake_client import (
    PROVIDER,
)


async def wait_for_register(counter, application):
    """Wait until the register's read model has processed all events of the application."""
    last = len(await counter.node.store.read_stream(f"intake:{application}"))
    response = await counter.get("/applications", after=f"intake:{application}@{last}")
    async with asyncio.timeout(60):
        while "reglament-behind" in response.headers:
            response = await counter.get("/applications", after=f"intake:{application}@{last}")


async def list_titles(counter, role=Role.CHANCELLERY, provider=PROVIDER, **params):
    response = await counter.get("/applications", role, provider=provider, **params)
    assert response.status_code == 200, response.text
    return [line["about"] for line in response.json()["items"]]


async def search_titles(counter, search_text, role=Role.CHANCELLERY, **params):
    response = await counter.post("/applications/searches", {"sought": search_text, **params}, role)
    assert response.status_code == 200, response.text
    return [line["about"] for line in response.json()["items"]]
