"""Fixtures that run the commission service."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import date, timedelta
from uuid import UUID

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.commission.main import app, build
from shared.case.delivery import guard
from shared.procedure.general_law import find_delivery_rule
from tests.commission.office import (
    SECRET,
    STARTS_AT,
    TOKEN_SIGNING_KEY,
    CommissionDriver,
    load_test_edition,
)
from tests.commission.regions import Region, open_region
from tests.support.apis import borrow_routes
from tests.support.in_process_jobs import in_process_jobs  # noqa: F401 - a fixture
from tests.support.service_driver import run_service
from tests.support.typesetting import skip_typesetting  # noqa: F401 - a fixture
from tests.support.warm_stores import WarmStores


@asynccontextmanager
async def open_office(postgres: EmbeddedPostgres, warm_stores: WarmStores) -> AsyncIterator[CommissionDriver]:
    async with run_service("commission", build, postgres, warm_stores) as node:
        transport = httpx.ASGITransport(borrow_routes(app(node, TOKEN_SIGNING_KEY.public_key(), SECRET)))
        async with httpx.AsyncClient(transport=transport, base_url="http://commission") as client:
            office = CommissionDriver(node.store, node.vault, node, client)
            await office.prepare()
            yield office


@pytest.fixture(scope="module")
async def shared_office(postgres: EmbeddedPostgres, warm_stores: WarmStores) -> AsyncIterator[CommissionDriver]:
    """One commission service for the tests of a file.

    Many tests publish editions, and all files together publish more than `parse_edition` caches.
    """
    async with open_office(postgres, warm_stores) as office:
        yield office


@pytest.fixture
async def own_office(postgres: EmbeddedPostgres, warm_stores: WarmStores) -> AsyncIterator[CommissionDriver]:
    """For a test that cannot share the entered figures, which belong to the act and cannot be taken back."""
    async with open_office(postgres, warm_stores) as office:
        yield office


@pytest.fixture(scope="module")
async def shared_body(shared_office: CommissionDriver) -> str:
    """One body for the tests of a file. A test that changes its seats or counts its sittings needs `own_body`."""
    shared_office.reset()
    await shared_office.form_body()
    return shared_office.body


@pytest.fixture
async def office(shared_office: CommissionDriver, shared_body: str) -> CommissionDriver:
    shared_office.reset()
    shared_office.body = shared_body
    return shared_office


@pytest.fixture
async def own_body(office: CommissionDriver) -> None:
    await office.form_body()


@pytest.fixture(scope="module")
async def shared_grant(shared_office: CommissionDriver, shared_body: str) -> UUID:
    shared_office.reset()
    shared_office.body = shared_body
    return await shared_office.create_granted_application()


@pytest.fixture
def granted(office: CommissionDriver, shared_grant: UUID) -> UUID:
    """An application from the portal whose contract nobody has signed. Its tests only read it or are refused."""
    office.clock.at = STARTS_AT + timedelta(hours=1)
    return shared_grant


@pytest.fixture
async def region(office: CommissionDriver) -> Region:
    return await open_region(office, json.loads(load_test_edition().text))


@pytest.fixture
def delivery_rule(monkeypatch: pytest.MonkeyPatch) -> None:
    """Apply today's rule of delivery to the drivers' cases, which are older than that rule."""
    monkeypatch.setattr(guard, "find_delivery_rule", lambda _: find_delivery_rule(date.max))
