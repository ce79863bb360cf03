"""What clients sent and what they were answered, in a file outside everything that is killed.

A command is written down before it is sent, its answer before the client goes on: what counts is what stands there.
"""

import asyncio
import hashlib
import json
import os
import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple, Self

import httpx

RESEND_PROBABILITY = 0.1
"""How often a command that was acknowledged is sent once more, for no reason."""
RETRY_DELAY_SECONDS = 0.05


class SentCommand(NamedTuple):
    """A command with the answer that its sender was given; `id` None: sent, but not acknowledged."""

    key: str
    route: str
    body: str
    id: str | None
    after: str


class Journal:
    """Each line is on the disk before the call returns."""

    def __init__(self, path: Path) -> None:
        self._file = path.open("a+")
        self.retry_count = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._file.close()

    def record_sent(self, key: str, route: str, body: bytes) -> None:
        self._write({"key": key, "route": route, "body": hashlib.sha256(body).hexdigest()})

    def record_acknowledged(self, key: str, id: str, after: str) -> None:
        self._write({"key": key, "id": id, "after": after})

    def list_commands(self) -> list[SentCommand]:
        """Every command ever sent, with its answer."""
        entries_by_key: dict[str, dict[str, Any]] = {}
        for line in self._read_lines():
            entries_by_key.setdefault(line["key"], {}).update(line)
        return [
            SentCommand(k, c["route"], c["body"], c.get("id"), c.get("after", "")) for k, c in entries_by_key.items()
        ]

    def _read_lines(self) -> Iterator[dict[str, Any]]:
        self._file.seek(0)
        yield from map(json.loads, self._file)

    def _write(self, line: dict[str, str]) -> None:
        self._file.write(json.dumps(line) + "\n")
        self._file.flush()
        os.fsync(self._file.fileno())


class RetryingTransport(httpx.AsyncBaseTransport):
    """Sends each request until it is answered, whoever dies meanwhile: a command under the same key each time.

    A command's key is its correlation id too, by which the facts that it wrote are found.
    """

    def __init__(
        self, journal: Journal, rng: random.Random, inner_transport: httpx.AsyncBaseTransport | None = None
    ) -> None:
        self.journal, self.rng, self.inner_transport = journal, rng, inner_transport or httpx.AsyncHTTPTransport()
        self.retry_after_values: list[str | None] = []
        """What Retry-After said, each time that the answer was 503."""

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        key = request.headers.get("Idempotency-Key")
        if key is None:
            return await self._send_until_answered(request)
        request.headers["X-Correlation-Id"] = key
        self.journal.record_sent(key, f"{request.method} {request.url.path}", await request.aread())
        response = await self._send_until_answered(request)
        if response.is_success:
            result = response.json()
            self.journal.record_acknowledged(key, result["id"], result.get("after", ""))
            await self._maybe_resend(request, result)
        return response

    async def aclose(self) -> None:
        await self.inner_transport.aclose()

    async def _maybe_resend(self, request: httpx.Request, result: dict[str, Any]) -> None:
        if self.rng.random() < RESEND_PROBABILITY:
            second_response = await self._send_until_answered(request)
            assert second_response.json() == result, (
                f"{request.url.path} was answered {result}, then {second_response.json()}"
            )

    async def _send_until_answered(self, request: httpx.Request) -> httpx.Response:
        await request.aread()
        while True:
            try:
                response = await self.inner_transport.handle_async_request(request)
                content = await response.aread()
                if response.status_code != httpx.codes.SERVICE_UNAVAILABLE:
                    return httpx.Response(response.status_code, headers=response.headers, content=content)
                self.retry_after_values.append(response.headers.get("Retry-After"))
            except httpx.TransportError:
                self.journal.retry_count += "Idempotency-Key" in request.headers
            await asyncio.sleep(RETRY_DELAY_SECONDS)
