"""Uploads in progress share a bounded amount of memory."""

import asyncio

import httpx
import pytest
from fastapi import FastAPI

from shared import upload_memory
from shared.upload_memory import UploadMemory
from shared.web.body_limit import BodyLimitMiddleware, declare_upload_size_limit

MEGABYTE = bytes(1_000_000)


async def upload(memory: UploadMemory, megabytes: int, *, falls_silent: bool = False) -> int:
    """Return the most megabytes that all uploads held meanwhile."""
    left = megabytes

    async def send_part():
        nonlocal left
        await asyncio.sleep(0 if left else 3600)
        left -= 1
        return {"type": "http.request", "body": MEGABYTE, "more_body": falls_silent or left > 0}

    peak = 0
    with memory.meter(send_part, 20 * len(MEGABYTE)) as receive:
        while (await receive())["more_body"]:
            peak = max(peak, memory.held_bytes // len(MEGABYTE))
    return peak


async def test_many_uploads_all_finish_within_the_bound() -> None:
    memory = UploadMemory(30 * len(MEGABYTE))
    peaks = await asyncio.gather(*(upload(memory, 20) for _ in range(10)))
    assert max(peaks) <= 30 + 20 + 10, "the bound, one whole upload, and a part of each"
    assert memory.held_bytes == 0


async def test_silent_sender_does_not_keep_the_others_waiting(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(upload_memory, "MAX_SILENCE_SECONDS", 0.2)
    memory = UploadMemory(len(MEGABYTE))
    silent, other = await asyncio.gather(
        upload(memory, 5, falls_silent=True), upload(memory, 5), return_exceptions=True
    )
    assert isinstance(silent, TimeoutError)
    assert isinstance(other, int)


async def test_upload_without_room_is_read_to_its_end_and_asked_to_retry(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(upload_memory, "MAX_WAIT_SECONDS", 0)
    api = FastAPI()
    api.post("/files", openapi_extra=declare_upload_size_limit(20))(lambda: None)
    app = BodyLimitMiddleware(api, api)
    app.upload_memory = UploadMemory(max_bytes=0, exceeding=object())
    parts = [MEGABYTE] * 5

    async def send_parts():
        while parts:
            yield parts.pop()

    async with httpx.AsyncClient(transport=httpx.ASGITransport(app)) as http:
        response = await http.post("http://test/files", content=send_parts())
    assert (response.status_code, len(parts), app.upload_memory.held_bytes) == (503, 0, 0)
