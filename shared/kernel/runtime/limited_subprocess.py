"""Run a job on untrusted input in a subprocess with memory and CPU limits.

Such a job can take minutes of CPU time or a lot of memory, which would delay every request in the service's own
process.

The subprocess writes one line of JSON per message. It exits when its parent exits, for whatever reason.
"""

import asyncio
import json
import logging
import pickle
import signal
import sys
from asyncio.subprocess import DEVNULL, PIPE, Process
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from shared.kernel.runtime import limited_job
from shared.telemetry.log import log

PROJECT_ROOT = Path(__file__).parents[3]
RESOURCE_LIMIT_EXIT_CODES = -signal.SIGXCPU, -signal.SIGABRT
"""Exit codes of a subprocess that hit the CPU limit, or hit the memory limit inside native code."""
MAX_SUBPROCESS_MESSAGE_BYTES = 1_000_000
SubprocessMessageSender = Callable[..., None]
SubprocessMessageHandler = Callable[[list[Any]], Awaitable[None]]


class ResourceLimits(NamedTuple):
    """Limits for a subprocess: address space in bytes and CPU time in seconds."""

    memory_bytes: int
    cpu_seconds: int


class ResourceLimitExceeded(Exception):
    """The subprocess reached its memory or CPU time limit."""


class SubprocessFailed(Exception):
    """The subprocess ended without a result. Either it hit a bug, whose location is logged, or it was killed."""


async def run_in_subprocess(job: partial[None], on_message: SubprocessMessageHandler, limits: ResourceLimits) -> None:
    """Run `job` in a subprocess and pass each message that it sends to `on_message`.

    `job` must have every argument bound except the last, the function that sends a message. Raises
    ResourceLimitExceeded or SubprocessFailed.
    """
    process = await asyncio.create_subprocess_exec(
        sys.executable,
        "-m",
        limited_job.__name__,
        *map(str, limits),
        cwd=PROJECT_ROOT,
        stdin=PIPE,
        stdout=PIPE,
        stderr=DEVNULL,
        start_new_session=True,  # Ctrl-C in the terminal must reach only the parent
        limit=MAX_SUBPROCESS_MESSAGE_BYTES,
    )
    try:
        assert process.stdin
        if not process.stdin.is_closing():  # uvloop raises on a write if the subprocess has already died
            process.stdin.write(pickle.dumps(job))
        await _read_subprocess_messages(process, on_message)
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        await process.communicate()


async def _read_subprocess_messages(process: Process, on_message: SubprocessMessageHandler) -> None:
    assert process.stdout
    async for line in process.stdout:
        match json.loads(line):
            case ["told", *message]:
                await on_message(message)
            case ["done"]:
                return
            case ["gave-up"]:
                raise ResourceLimitExceeded
            case ["failed", error_fields]:
                log("check-failed", level=logging.ERROR, **error_fields)
    if await process.wait() in RESOURCE_LIMIT_EXIT_CODES:
        raise ResourceLimitExceeded
    raise SubprocessFailed
