"""Helpers with which operator commands call the REST API and report errors.

As in every command module, heavy imports are inside functions, so that they do not slow down other commands.
"""

from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from typing import TYPE_CHECKING

import typer

from reglament.root_group import BROKEN_CHARACTER_MESSAGE
from shared.progress import track_progress

if TYPE_CHECKING:
    from reglament.client.client import Client

DEFAULT_WAITING_FOR_API_MESSAGE = "Waiting for the installation"


def run_async_or_exit_on_error[ResultT](
    work: Awaitable[ResultT], title: str | None = DEFAULT_WAITING_FOR_API_MESSAGE
) -> ResultT:
    """Run an awaitable. On an expected error, print its message and exit with code 2.

    `title` names the work in the line of progress. Pass None if the work prompts the user or has no end.
    """
    import asyncio

    from reglament.operate.expected_errors import EXPECTED_ERRORS

    async def await_work() -> ResultT:
        return await work

    try:
        with track_progress(title) if title else nullcontext():
            return asyncio.run(await_work())
    except EXPECTED_ERRORS as error:
        typer.echo(_format_error(error), err=True)
        raise typer.Exit(2) from None


def _format_error(error: Exception) -> str:
    if isinstance(error, OSError) and error.filename:
        return f"{error.filename}: {error.strerror}"
    if isinstance(error, UnicodeEncodeError) and error.encoding == "utf-8":
        return BROKEN_CHARACTER_MESSAGE
    return str(error)


def call_api[ResultT](
    request: Callable[[Client], Awaitable[ResultT]],
    title: str | None = DEFAULT_WAITING_FOR_API_MESSAGE,
    timeout_seconds: float | None = None,
) -> ResultT:
    """Run `request` with a client of the current installation. `timeout_seconds` overrides the read timeout."""
    from reglament.client.connection import connected

    async def connect_and_call_api() -> ResultT:
        async with connected(timeout_seconds) as client:
            return await request(client)

    return run_async_or_exit_on_error(connect_and_call_api(), title)
