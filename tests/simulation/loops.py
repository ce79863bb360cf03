"""Runs the services' real subscription loops one at a time.

Where a loop would wait for a notification, it waits for its turn instead. Nothing therefore happens between two moves.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

from shared.kernel.commands.cache import clear_cache
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import IDLE_POLL_SECONDS
from shared.refusal import DatabaseUnavailable


class Crash(BaseException):
    """The process died at a failpoint. No handler in the product catches this."""


class CrashOutsideLoop(ConnectionResetError):
    """An injected crash in the task that commits a command. The caller learns no outcome, and retries with the same key."""


@dataclass(eq=False)
class SteppedLoop:
    name: str
    run: Callable[[], Awaitable[None]]
    _task: asyncio.Task[None] | None = None
    _wakeup: asyncio.Event | None = None
    _turn: asyncio.Event = field(default_factory=asyncio.Event)
    _paused: asyncio.Event = field(default_factory=asyncio.Event)

    @property
    def has_work(self) -> bool:
        return self._wakeup is None or self._wakeup.is_set()

    async def take_turn(self) -> None:
        """Let the loop process all the events that it has not seen. After a crash, its next turn starts it again."""
        self._paused.clear()
        if self._task is None:
            self._task = asyncio.create_task(self._run_until_crash())
        self._turn.set()
        await self._paused.wait()
        if self._task.done():
            task, self._task, self._wakeup = self._task, None, None
            task.result()

    async def stop(self) -> None:
        if self._task:
            await cancel_and_wait(self._task)
        self._task = self._wakeup = None

    async def wait_for_turn(self, wakeup: asyncio.Event) -> None:
        self._wakeup = wakeup
        if not wakeup.is_set():  # Otherwise the loop has written events that it must read itself.
            self._turn.clear()
            self._paused.set()
            await self._turn.wait()

    async def _run_until_crash(self) -> None:
        task = asyncio.current_task()
        _loops_by_task[task] = self
        try:
            await self.run()
        except Crash:
            clear_cache()
        except DatabaseUnavailable as error:
            # The service restarts the loop. `OutcomeUnknown` holds only the name of the connection's error.
            if str(error.__cause__) != CrashOutsideLoop.__name__:
                raise
        finally:
            del _loops_by_task[task]
            self._paused.set()


_loops_by_task: dict[object, SteppedLoop] = {}


def is_in_stepped_loop() -> bool:
    return asyncio.current_task() in _loops_by_task


async def wait_for_turn(wakeup: asyncio.Event, timeout_seconds: float) -> bool:
    """Replaces `wait_for_wakeup` in the subscriptions' loop."""
    if not is_in_stepped_loop():
        return await wait_for_wakeup(wakeup, timeout_seconds)
    if timeout_seconds < IDLE_POLL_SECONDS:  # An open transaction hides events, so the turn goes on.
        await asyncio.sleep(timeout_seconds)
    else:
        await _loops_by_task[asyncio.current_task()].wait_for_turn(wakeup)
    return False
