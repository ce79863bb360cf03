"""Fixtures for fault injection: a separate running system for each run mode."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from deploy.postgres.embedded import EmbeddedPostgres
from tests.faults.in_process import InProcessSystem, run_in_process_system
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.stores import run_postgres_without_fsync


@pytest.fixture(scope="module")
async def own_postgres(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[EmbeddedPostgres]:
    """Start a separate server, because an installation's databases have fixed names."""
    home = tmp_path_factory.mktemp("home")
    await copy_prepared_databases(home)
    with run_postgres_without_fsync(home) as server:
        yield server


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def embedded(own_postgres: EmbeddedPostgres) -> AsyncIterator[InProcessSystem]:
    async with run_in_process_system(own_postgres, None) as running:
        yield running


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def over_kafka(own_postgres: EmbeddedPostgres, kafka: str) -> AsyncIterator[InProcessSystem]:
    async with run_in_process_system(own_postgres, kafka) as running:
        yield running
