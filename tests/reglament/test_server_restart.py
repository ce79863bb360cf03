"""An embedded installation restarts a dead server, and answers requests between failed attempts."""

import asyncio
import errno
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from reglament.embedded import serving


async def test_failed_restart_is_followed_by_a_pause(monkeypatch: pytest.MonkeyPatch) -> None:
    """A restart blocks the event loop, so without the pause no request would be answered while the disk is full."""
    sleep, disk_full = AsyncMock(), OSError(errno.ENOSPC, "No space left on device")
    server = Mock(is_running=False, start=Mock(side_effect=[disk_full, None, asyncio.CancelledError]))
    monkeypatch.setattr(serving, "asyncio", SimpleNamespace(sleep=sleep))
    with pytest.raises(asyncio.CancelledError):
        await serving._restart_dead_servers([server], Mock())
    assert [call.args[0] for call in sleep.await_args_list] == [1, 3, 1, 1]
