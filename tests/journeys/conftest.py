"""Gives each area's folder its own running installation, which stops when the folder's tests have ended."""

import asyncio
from contextlib import AsyncExitStack

import pytest

from tests.journeys.installation import Installation
from tests.support.whole_system import run_installation

INSTALLATIONS_BY_MODE = pytest.StashKey[dict[str, Installation]]()


@pytest.fixture(scope="module", params=["embedded"])
def mode(request: pytest.FixtureRequest) -> str:
    """The transport between the services. The marks in `transports.py` add Kafka."""
    return str(request.param)


@pytest.fixture(scope="module")
def bootstrap(mode: str, request: pytest.FixtureRequest) -> str | None:
    """Kafka's address, or None if events are copied directly between event stores."""
    return str(request.getfixturevalue("kafka")) if mode == "kafka" else None


@pytest.fixture(scope="module")
async def installation(
    mode: str, bootstrap: str | None, request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Installation:
    """The area's installation. Pytest has no scope for a plain folder, so it is kept on the folder's node."""
    area = request.node.parent
    running: dict[str, Installation] = area.stash.setdefault(INSTALLATIONS_BY_MODE, {})
    if mode not in running:
        stack, loop = AsyncExitStack(), asyncio.get_running_loop()
        area.addfinalizer(lambda: loop.run_until_complete(stack.aclose()))
        folder = tmp_path_factory.mktemp(area.name)
        running[mode] = await stack.enter_async_context(run_installation(mode, bootstrap, folder))
        stack.callback(running.pop, mode)
    return running[mode]
