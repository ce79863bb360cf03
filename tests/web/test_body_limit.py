"""A buffered request body is freed as soon as the route releases it."""

import tracemalloc

from starlette.types import Message, Receive, Scope, Send

from shared.web.body_limit import BYTES_PER_MEGABYTE, BodyLimitMiddleware

LARGE_BODY_BYTES = 20 * BYTES_PER_MEGABYTE


async def receive_large_body() -> Message:
    return {"type": "http.request", "body": bytes(LARGE_BODY_BYTES)}


async def discard_response(_: Message) -> None: ...


class TestLargeBody:
    async def test_large_body_is_freed_once_the_route_releases_it(self) -> None:
        allocated_bytes: list[int] = []

        async def app(scope: Scope, receive: Receive, _: Send) -> None:
            assert len((await receive())["body"]) == LARGE_BODY_BYTES
            allocated_bytes.append(tracemalloc.get_traced_memory()[0])
            scope["state"]["body"] = b""
            allocated_bytes.append(tracemalloc.get_traced_memory()[0])

        tracemalloc.start()
        try:
            await BodyLimitMiddleware(app, megabytes=20)(
                {"type": "http", "path": "/", "headers": []}, receive_large_body, discard_response
            )
        finally:
            tracemalloc.stop()
        before, after = allocated_bytes
        assert (before // LARGE_BODY_BYTES, after // LARGE_BODY_BYTES) == (1, 0)
