"""The simulated office. It replaces parts of the process, so it must not outlive a module."""

from collections.abc import AsyncIterator

import pytest

from tests.simulation.office import Office, open_office
from tests.simulation.system import run_simulated_system


@pytest.fixture(scope="module")
async def office(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Office]:
    async with run_simulated_system(tmp_path_factory.mktemp("simulation")) as system:
        yield await open_office(system)
