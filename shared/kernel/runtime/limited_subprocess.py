"""Work on what came from anywhere, in a process of its own: minutes of Python, or of memory, which beside requests would stand
in the way of every one.

That process writes a line of JSON for each thing that it tells. It ends with the one that started it, however that ends.
"""

import asyncio
import json
import logging
import os
import pickle
import resource
import signal
import sys
from asyncio.subprocess import DEVNULL, PIPE, Process
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from threading import Thread
from typing import Any, NamedTuple

from shared.telemetry.log import describe_failure, log

PROJECT_ROOT = Path(__file__).parents[3]
NICE_INCREMENT = 10
"""Requests come first."""
LIMIT_EXIT_CODES = -signal.SIGXCPU, -signal.SIGABRT
"""How the process ends where a bound stops it in the middle: of time, or of memory in code that isn't Python's."""
MAX_LINE_BYTES = 1_000_000
SendMessage = Callable[..., None]
MessageHandler = Callable[[list[Any]], Awaitable[None]]


class ResourceLimits(NamedTuple):
    """What the work may take: bytes of address space, seconds of a processor."""

    memory_bytes: int
    cpu_seconds: int


class ResourceLimitExceeded(Exception):
    """It came to its bound of memory or of time."""


class SubprocessFailed(Exception):
    """The process ended without a result: our fault (then the log says where), or somebody killed it."""


async def run_in_subprocess(job: partial[None], on_message: MessageHandler, limits: ResourceLimits) -> None:
    """Have this done, which lacks its `tell` alone, and hear all that it tells. Raises TookTooMuch, CheckFailed."""
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", __name__, *map(str, limits)),
        cwd=PROJECT_ROOT,
        stdin=PIPE,
        stdout=PIPE,
        stderr=DEVNULL,
        start_new_session=True,  # Ctrl-C in the terminal is for us
        limit=MAX_LINE_BYTES,
    )
    try:
        assert process.stdin
        process.stdin.write(pickle.dumps(job))
        await _read_messages(process, on_message)
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        await process.communicate()


async def _read_messages(process: Process, on_message: MessageHandler) -> None:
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
    if await process.wait() in LIMIT_EXIT_CODES:
        raise ResourceLimitExceeded
    raise SubprocessFailed


# -- in that process


def main(memory: str, seconds: str) -> None:
    os.nice(NICE_INCREMENT)
    job: partial[None] = pickle.load(sys.stdin.buffer)  # noqa: S301 - only who started us writes there
    Thread(target=_exit_with_parent, daemon=True).start()
    resource.setrlimit(resource.RLIMIT_AS, (int(memory), int(memory)))
    _, hard_limit = resource.getrlimit(resource.RLIMIT_CPU)  # only the soft bound can be told from a kill
    resource.setrlimit(resource.RLIMIT_CPU, (int(seconds), hard_limit))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # what is worked on is nobody's to find on a disk
    try:
        job(partial(_write_message, "told"))
    except MemoryError:
        _write_message("gave-up")
    except Exception as error:
        _write_message("failed", describe_failure(error))
    else:
        _write_message("done")


def _write_message(*message: object) -> None:
    sys.stdout.write(json.dumps(message, default=str) + "\n")
    sys.stdout.flush()


def _exit_with_parent() -> None:
    """Nothing more is ever written to this pipe: it ends when its other end is gone."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


if __name__ == "__main__":
    main(*sys.argv[1:])
