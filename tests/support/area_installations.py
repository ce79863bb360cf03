"""Gives each area's folder of tests its own running installation, which stops when the folder's tests have ended."""

import asyncio
from contextlib import AsyncExitStack

import pytest

from tests.journeys.installation import Installation
from tests.support.whole_system import run_installation

INSTALLATIONS_BY_MODE = pytest.StashKey[dict[str, Installation]]()


async def get_area_installation(
    area: pytest.Dir, mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> Installation:
    """Start the installation on first use. Pytest has no scope for a plain folder, so it is kept on the folder's node."""
    running: dict[str, Installation] = area.stash.setdefault(INSTALLATIONS_BY_MODE, {})
    if mode not in running:
        stack, loop = AsyncExitStack(), asyncio.get_running_loop()
        area.addfinalizer(lambda: loop.run_until_complete(stack.aclose()))
        folder = tmp_path_factory.mktemp(area.name)
        running[mode] = await stack.enter_async_context(run_installation(mode, bootstrap, folder))
        stack.callback(running.pop, mode)
    return running[mode]
