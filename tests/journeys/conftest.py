"""Fixtures that run the whole system, once per transport mode, with real PostgreSQL, Kafka, HTTP and WebSocket.

All end-to-end tests share that installation, except the example cases.
"""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from tests.journeys.installation import Installation
from tests.support.whole_system import run_installation


@pytest.fixture(scope="session", params=["embedded", "kafka"])
def mode(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="session")
def bootstrap(mode: str, request: pytest.FixtureRequest) -> str | None:
    """Kafka's address, or None if events are copied directly between event stores."""
    return str(request.getfixturevalue("kafka")) if mode == "kafka" else None


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def installation(
    mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("journeys")) as running:
        yield running
