"""Test for shutting down an embedded installation while a resource is still in use."""

import asyncio
from pathlib import Path

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.embedded import system
from reglament.storage.home import InstallationHome


async def test_shutdown_continues_when_a_pool_does_not_close(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(system, "CLOSE_TIMEOUT_SECONDS", 0.01)
    closed = []

    async def close() -> None:
        closed.append("the next one")

    running = system.EmbeddedSystem(InstallationHome.open(tmp_path, demonstration=True), EmbeddedPostgres(tmp_path))
    running._close_callbacks += [asyncio.Event().wait, close]
    async with asyncio.timeout(10):
        await running.stop()
    assert closed == ["the next one"]
