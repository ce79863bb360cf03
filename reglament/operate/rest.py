"""How an operator's command asks an installation.

What it takes to speak to one is loaded only then, as in every module of commands: it would slow all others down.
"""

from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from typing import TYPE_CHECKING, TypeVar

import typer

if TYPE_CHECKING:
    from reglament.client.client import Client

T = TypeVar("T")


def run_or_exit(work: Awaitable[T], spinner_text: str = "") -> T:
    """Wait for it, under a line that moves where it takes long; what can't be done is said in a line, exit code 2."""
    import asyncio

    from rich.console import Console

    from reglament.operate.expected_errors import EXPECTED_ERRORS

    async def wait() -> T:
        return await work

    try:
        with Console(stderr=True).status(spinner_text) if spinner_text else nullcontext():
            return asyncio.run(wait())
    except EXPECTED_ERRORS as error:
        typer.echo(_format_error(error), err=True)
        raise typer.Exit(2) from None


def _format_error(error: Exception) -> str:
    if isinstance(error, OSError) and error.filename:
        return f"{error.filename}: {error.strerror}"
    return str(error)


def call_api(
    request: "Callable[[Client], Awaitable[T]]", spinner_text: str = "", timeout_seconds: float | None = None
) -> T:
    """`patience`: seconds for each answer, where it may take longer than usual."""
    from reglament.client.connection import connected

    async def connect_and_call() -> T:
        async with connected(timeout_seconds) as client:
            return await request(client)

    return run_or_exit(connect_and_call(), spinner_text)
