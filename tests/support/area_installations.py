"""Gives each area's folder of tests a running installation, which stops when the area's tests have ended."""

import asyncio
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager, AsyncExitStack
from functools import partial
from typing import Any

import pytest

from tests.journeys.installation import Installation
from tests.scheduling import FOLDERS_THAT_SHARE
from tests.support.whole_system import run_installation

RUNNING_BY_NAME = pytest.StashKey[dict[str, Any]]()
HTTP_CONVENTIONS_FOLDER = "tests/journeys/api"


async def get_area_installation(
    folder: pytest.Dir, mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> Installation:
    area = folder.parent if folder.nodeid in FOLDERS_THAT_SHARE else folder
    run = partial(run_installation, mode, bootstrap, uses_socket=folder.nodeid == HTTP_CONVENTIONS_FOLDER)
    return await keep_running(area, mode, lambda: run(tmp_path_factory.mktemp(area.name)))


async def keep_running[T](area: pytest.Dir, name: str, run: Callable[[], AbstractAsyncContextManager[T]]) -> T:
    """Start something on first use. Pytest has no scope for a plain folder, so it is kept on the folder's node."""
    running = area.stash.setdefault(RUNNING_BY_NAME, {})
    if name not in running:
        stack, loop = AsyncExitStack(), asyncio.get_running_loop()
        area.addfinalizer(lambda: loop.run_until_complete(stack.aclose()))
        running[name] = await stack.enter_async_context(run())
        stack.callback(running.pop, name)
    return running[name]
