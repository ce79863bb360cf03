"""A journal of the commands that clients sent and the responses they got, in a file that survives every kill.

A command is recorded before it is sent, and its response before the client continues. The checks trust only this file.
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

from reglament.demo.legal_clock import CLOCK_PATH

RESEND_PROBABILITY = 0.1
"""The probability that an acknowledged command is sent once more, to test idempotency."""
RETRY_DELAY_SECONDS = 0.05


class ClockChangeUnanswered(Exception):
    """A request to set the legal clock got no response, and was not sent again.

    It may have taken effect, and the clock runs on from there, so a repetition could move the clock back.
    """


class SentCommand(NamedTuple):
    """A command and its response. `id` is None if it was sent but never acknowledged."""

    key: str
    route: str
    body: str
    id: str | None
    after: str


class Journal:
    """An append-only file of commands and responses. Each line is flushed to disk before the call returns."""

    def __init__(self, path: Path) -> None:
        self._file = path.open("a+")
        self.retry_count = self.acknowledged_count = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._file.close()

    def record_sent(self, key: str, route: str, body: bytes) -> None:
        self._write({"key": key, "route": route, "body": hashlib.sha256(body).hexdigest()})

    def record_acknowledged(self, key: str, id: str, after: str) -> None:
        self._write({"key": key, "id": id, "after": after})
        self.acknowledged_count += 1

    def record_expected_refusal(self, key: str, code: str) -> None:
        self._write({"key": key, "refused": code})

    def list_commands(self) -> list[SentCommand]:
        """Return every command that was sent, with its response, except those that were refused as expected."""
        entries_by_key: dict[str, dict[str, Any]] = {}
        for line in self._read_lines():
            entries_by_key.setdefault(line["key"], {}).update(line)
        return [
            SentCommand(k, c["route"], c["body"], c.get("id"), c.get("after", ""))
            for k, c in entries_by_key.items()
            if "refused" not in c
        ]

    def _read_lines(self) -> Iterator[dict[str, Any]]:
        self._file.seek(0)
        yield from map(json.loads, self._file)

    def _write(self, line: dict[str, str]) -> None:
        self._file.write(json.dumps(line) + "\n")
        self._file.flush()
        os.fsync(self._file.fileno())


class RetryingTransport(httpx.AsyncBaseTransport):
    """An HTTP transport that retries each request until it gets a response, with the same idempotency key.

    The key is also sent as the correlation id, which identifies the events that the command wrote.
    """

    def __init__(
        self, journal: Journal, rng: random.Random, inner_transport: httpx.AsyncBaseTransport | None = None
    ) -> None:
        self.journal, self.rng, self.inner_transport = journal, rng, inner_transport or httpx.AsyncHTTPTransport()
        self.retry_after_values: list[str | None] = []
        """The Retry-After header of each 503 response."""

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        key = request.headers.get("Idempotency-Key")
        if key is None:
            return await self._send_until_answered(request)
        request.headers["X-Correlation-Id"] = key
        self.journal.record_sent(key, f"{request.method} {request.url.path}", await request.aread())
        response = await self._send_until_answered(request)
        if response.is_success:
            result = response.json()
            self.journal.record_acknowledged(key, result.get("id", ""), result.get("after", ""))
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
            if (request.method, request.url.path) == ("PUT", CLOCK_PATH):
                raise ClockChangeUnanswered
            await asyncio.sleep(RETRY_DELAY_SECONDS)
