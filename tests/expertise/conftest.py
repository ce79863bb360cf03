"""Fixtures that run the expertise service."""

from collections.abc import AsyncIterator

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.expertise.main import app, build
from tests.expertise.driver import COLLEAGUE, LEAD, ExpertiseDriver
from tests.expertise.household import Household, send_to_site_commission
from tests.support.apis import build_with_borrowed_routes
from tests.support.in_process_jobs import in_process_jobs  # noqa: F401 - a fixture
from tests.support.service_driver import run_service
from tests.support.typesetting import skip_typesetting  # noqa: F401 - a fixture
from tests.support.warm_stores import WarmStores

SECRET = b"secret of the tests"


@pytest.fixture(scope="module")
async def expertise(postgres: EmbeddedPostgres, warm_stores: WarmStores) -> AsyncIterator[ExpertiseDriver]:
    """One expertise service for the tests of a file. Creating a case sets its clock."""
    async with run_service("expertise", build, postgres, warm_stores) as node:
        api = build_with_borrowed_routes(app, node, ExpertiseDriver.signing_key.public_key(), SECRET)
        async with httpx.AsyncClient(transport=httpx.ASGITransport(api), base_url="http://expertise") as client:
            client.headers["Accept-Language"] = "en"
            driver = ExpertiseDriver(node.store, node.vault, node, client)
            await driver.name_official(LEAD, "Лаура Бекова")
            await driver.name_official(COLLEAGUE, "Виктор Цой")
            yield driver


@pytest.fixture
async def household(expertise: ExpertiseDriver) -> Household:
    return await send_to_site_commission(expertise)
