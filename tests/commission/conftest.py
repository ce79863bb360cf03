"""Fixtures that run the commission service."""

import json
from collections.abc import AsyncIterator
from datetime import timedelta

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.commission.main import app, build
from tests.commission.office import (
    RECEIVED_AT,
    SECRET,
    TOKEN_SIGNING_KEY,
    CommissionDriver,
    load_test_edition,
)
from tests.commission.regions import Region, open_region
from tests.support.apis import borrow_routes
from tests.support.bundled_acts import cached_bundled_acts  # noqa: F401 - a fixture
from tests.support.in_process_jobs import in_process_jobs  # noqa: F401 - a fixture
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault


@pytest.fixture(scope="session")
async def shared_office(postgres: EmbeddedPostgres) -> AsyncIterator[CommissionDriver]:
    """One commission service with its own database, shared by the whole test session."""
    store, vault = await open_empty_store(postgres, "commission"), await open_empty_vault(postgres)
    node = build(store, vault, FixedClock())
    await node.start()
    transport = httpx.ASGITransport(borrow_routes(app(node, TOKEN_SIGNING_KEY.public_key(), SECRET)))
    async with httpx.AsyncClient(transport=transport, base_url="http://commission") as client:
        office = CommissionDriver(store, vault, node, client)
        await office.prepare()
        yield office
    await node.stop()
    await store.close()
    await vault.pool.close()


@pytest.fixture
async def office(shared_office: CommissionDriver) -> CommissionDriver:
    """The shared commission service with a new body, and its clock set to a day after the application's receipt."""
    shared_office.clock.at = RECEIVED_AT + timedelta(days=1, hours=1)
    shared_office.grants.clear()
    await shared_office.form_body()
    return shared_office


@pytest.fixture
async def region(office: CommissionDriver) -> Region:
    return await open_region(office, json.loads(load_test_edition().text))
