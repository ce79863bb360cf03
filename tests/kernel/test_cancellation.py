"""Tasks are cancelled reliably and get time to clean up."""

import asyncio

import pytest

from shared.kernel.runtime import cancellation
from shared.kernel.runtime.cancellation import cancel_and_wait


class TestCancelAndWait:
    async def test_cancelled_task_can_finish_slow_cleanup(self) -> None:
        closed, running = asyncio.Event(), asyncio.Event()

        async def run_with_slow_cleanup() -> None:
            try:
                running.set()
                await asyncio.sleep(3600)
            finally:
                await asyncio.sleep(1.2)  # closing a broker connection can take this long on a loaded machine
                closed.set()

        task = asyncio.create_task(run_with_slow_cleanup())
        await running.wait()
        assert [type(outcome) for outcome in await cancel_and_wait(task)] == [asyncio.CancelledError]
        assert closed.is_set()

    async def test_task_is_cancelled_again_if_it_swallows_the_cancellation(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(cancellation, "CANCEL_RETRY_SECONDS", 0.05)
        running = asyncio.Event()

        async def swallow_first_cancellation() -> None:
            try:
                running.set()
                await asyncio.sleep(3600)
            except asyncio.CancelledError:
                await asyncio.sleep(3600)

        task = asyncio.create_task(swallow_first_cancellation())
        await running.wait()
        assert [type(outcome) for outcome in await cancel_and_wait(task)] == [asyncio.CancelledError]
