"""Runs an example connector from docs/integration/examples in this process, as if it were started from a shell."""

import asyncio
import io
import os
import runpy
import sys
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path
from unittest.mock import patch

import httpx

EXAMPLES_FOLDER = Path(__file__).parents[2] / "docs" / "integration" / "examples"


async def run_example(
    name: str,
    *arguments: str,
    http: httpx.AsyncClient,
    client_id: str,
    client_secret: str,
    folder: Path,
    **variables: str,
) -> str:
    """Run the example with `--once` and these arguments in `folder`, and return what it printed.

    Its requests are sent through `http`, which may be connected to a server or directly to an application.
    `variables` are added to its environment. Raises AssertionError with the example's message if it exits with one.
    """
    loop, output = asyncio.get_running_loop(), io.StringIO()

    def forward_request(_: httpx.HTTPTransport, request: httpx.Request) -> httpx.Response:
        sending = http.request(request.method, request.url, headers=request.headers, content=request.read())
        response = asyncio.run_coroutine_threadsafe(sending, loop).result()
        headers = [(key, value) for key, value in response.headers.items() if key != "content-encoding"]
        return httpx.Response(response.status_code, headers=headers, content=response.content)

    environment = {
        "REGLAMENT_URL": str(http.base_url).rstrip("/"),
        "CLIENT_ID": client_id,
        "CLIENT_SECRET": client_secret,
    }
    with (
        patch.object(httpx.HTTPTransport, "handle_request", forward_request),
        patch.dict(os.environ, environment | variables),
        patch.object(sys, "argv", [name, "--once", *arguments]),
        patch.object(sys, "path", [str(EXAMPLES_FOLDER), *sys.path]),
        chdir(folder),
        redirect_stdout(output),
    ):
        await asyncio.to_thread(_run_as_main, EXAMPLES_FOLDER / name)
    return output.getvalue()


def _run_as_main(path: Path) -> None:
    errors = io.StringIO()
    try:
        with redirect_stderr(errors):
            runpy.run_path(str(path), run_name="__main__")
    except SystemExit as stopped:  # it would stop the event loop
        assert not stopped.code, f"{path.name} exited with {stopped.code}: {errors.getvalue()}"  # noqa: PT017
