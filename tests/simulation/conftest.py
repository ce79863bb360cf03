"""The simulated office. It replaces parts of the process, so it must not outlive this folder's tests."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

import pytest

from tests.simulation.office import Office, open_office
from tests.simulation.system import run_simulated_system
from tests.support.area_installations import keep_running


@asynccontextmanager
async def run_office(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Office]:
    async with run_simulated_system(tmp_path_factory.mktemp("simulation")) as system:
        yield await open_office(system)


@pytest.fixture(scope="module")
async def office(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Office:
    """A test starts with a history or with `restore_state`, because it finds what the last one left."""
    return await keep_running(request.node.parent, "office", partial(run_office, tmp_path_factory))
