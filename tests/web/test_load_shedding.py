"""Under overload, excess requests wait briefly and then get 503 in the caller's language, without being started."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any

import pytest
from fastapi import Depends, FastAPI
from httpx import ASGITransport, AsyncClient
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.web.exception_handlers import add_exception_handlers
from shared.web.load_shedding import ConcurrencyLimit, LoadSheddingMiddleware
from tests.support.waiting import eventually

MAX_ACTIVE = 4


@dataclass
class BlockingApp:
    """An app that responds only when released: all requests by `release_all`, or the first by `release_first`."""

    release_all: asyncio.Event = field(default_factory=asyncio.Event)
    release_first: asyncio.Future[None] = field(default_factory=asyncio.Future)
    paths: list[str] = field(default_factory=list)

    @property
    def started_count(self) -> int:
        return len(self.paths)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.paths.append(scope["path"])
        while (await receive()).get("more_body", False):
            pass
        releases: list[asyncio.Future[Any]] = [asyncio.ensure_future(self.release_all.wait())]
        releases += [self.release_first] if self.started_count == 1 else []
        await asyncio.wait(releases, return_when=asyncio.FIRST_COMPLETED)
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": b""})


@asynccontextmanager
async def start_requests(app: ASGIApp, count: int, path: str = "/work") -> AsyncIterator[tuple[AsyncClient, list[Any]]]:
    """Start `count` concurrent requests, and yield the client and their futures once none can make progress."""
    async with AsyncClient(transport=ASGITransport(app), base_url="http://trial") as client:
        pending = [asyncio.ensure_future(client.post(path, content=b"body")) for _ in range(count)]
        await let_tasks_run()
        yield client, pending


async def let_tasks_run() -> None:
    for _ in range(50):
        await asyncio.sleep(0)


def is_idle(middleware: LoadSheddingMiddleware) -> bool:
    return not (middleware.total_count or middleware.awaiting_body or middleware.active or middleware.queue)


class TestLoadShedding:
    async def test_queued_requests_time_out_with_503_without_starting(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, MAX_ACTIVE, queue_timeout_seconds=0.05)
        async with start_requests(middleware, 5 * MAX_ACTIVE) as (_, pending):
            await eventually(lambda: asyncio.sleep(0, len(middleware.queue) == 0))
            await let_tasks_run()
            rejected_statuses = [a.result().status_code for a in pending if a.done()]
            assert rejected_statuses == [503] * (4 * MAX_ACTIVE)
            assert blocking_app.started_count == MAX_ACTIVE
            blocking_app.release_all.set()
            responses = await asyncio.gather(*pending)
        assert [a.status_code for a in responses].count(200) == MAX_ACTIVE
        assert is_idle(middleware)

    async def test_freed_slot_goes_to_the_oldest_queued_request(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, MAX_ACTIVE, queue_timeout_seconds=30)
        async with start_requests(middleware, MAX_ACTIVE) as (client, pending):
            waiting = [asyncio.ensure_future(client.get(f"/work/{n}")) for n in range(2)]
            await let_tasks_run()
            assert blocking_app.started_count == MAX_ACTIVE
            blocking_app.release_first.set_result(None)
            await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
            await let_tasks_run()
            assert blocking_app.paths[MAX_ACTIVE:] == ["/work/0"]
            blocking_app.release_all.set()
            assert [a.status_code for a in await asyncio.gather(*pending, *waiting)] == [200] * (MAX_ACTIVE + 2)
        assert is_idle(middleware)

    async def test_request_cancelled_on_admission_frees_its_slot(self, monkeypatch: pytest.MonkeyPatch) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, max_active=1, queue_timeout_seconds=30)
        async with start_requests(middleware, 3) as (_, (first, second, third)):
            let_in = middleware._admit_request
            monkeypatch.setattr(
                middleware, "_admit_request", lambda caller: (let_in(caller), second.cancel())
            )  # cancelled before it learns of its admission
            blocking_app.release_all.set()
            assert [(await first).status_code, (await third).status_code] == [200, 200]
        assert blocking_app.started_count == 2
        assert is_idle(middleware)

    async def test_request_cancelled_while_queued_blocks_no_other(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, max_active=1, queue_timeout_seconds=30)
        async with start_requests(middleware, 3) as (_, (first, second, third)):
            second.cancel()
            await let_tasks_run()
            blocking_app.release_all.set()
            assert [(await first).status_code, (await third).status_code] == [200, 200]
        assert is_idle(middleware)

    async def test_freed_slot_is_available_to_a_later_request(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, MAX_ACTIVE, queue_timeout_seconds=0)
        async with start_requests(middleware, MAX_ACTIVE) as (client, pending):
            assert (await client.get("/work")).status_code == 503
            blocking_app.release_all.set()
            await asyncio.gather(*pending)
            assert (await client.get("/work")).status_code == 200
        assert is_idle(middleware)

    async def test_failed_request_frees_its_slot(self) -> None:
        async def failing(scope: Scope, receive: Receive, send: Send) -> None:
            await receive()
            raise ZeroDivisionError

        middleware = LoadSheddingMiddleware(failing, MAX_ACTIVE)
        async with AsyncClient(transport=ASGITransport(middleware), base_url="http://trial") as client:
            for _ in range(2 * MAX_ACTIVE):
                with pytest.raises(ZeroDivisionError):
                    await client.get("/work")
        assert is_idle(middleware)

    @pytest.mark.parametrize("path", ["/health", "/api/trial/v1/ready", "/metrics"])
    async def test_probes_and_metrics_are_served_under_overload(self, path: str) -> None:
        blocking_app = BlockingApp()
        async with start_requests(LoadSheddingMiddleware(blocking_app, MAX_ACTIVE), MAX_ACTIVE) as (client, _):
            probe = asyncio.ensure_future(client.get(path))
            await let_tasks_run()
            blocking_app.release_all.set()
            assert (await probe).status_code == 200

    async def test_probe_path_with_a_body_is_not_exempt(self) -> None:
        async with start_requests(LoadSheddingMiddleware(BlockingApp(), max_active=0, queue_timeout_seconds=0), 0) as (
            client,
            _,
        ):
            assert (await client.post("/no/such/health", content=b"body")).status_code == 503

    async def test_websocket_is_admitted_under_overload(self) -> None:
        let_in: list[str] = []

        async def app(scope: Scope, receive: Receive, send: Send) -> None:
            let_in.append(scope["type"])

        async def unused(*_: Any) -> Any: ...

        await LoadSheddingMiddleware(app, max_active=0)(
            {"type": "websocket", "path": "/socket", "headers": []}, unused, unused
        )
        assert let_in == ["websocket"]


class TestOverloadedResponse:
    @pytest.mark.parametrize("language", ["kk", "ru", "en"])
    async def test_overloaded_response_is_translated_and_has_retry_after(self, language: str) -> None:
        async with start_requests(LoadSheddingMiddleware(BlockingApp(), max_active=0, queue_timeout_seconds=0), 0) as (
            client,
            _,
        ):
            response = await client.post("/work", headers={"Accept-Language": language})
        expected_texts = {"kk": "Ештеңе басталған жоқ.", "ru": "Ничего не было начато.", "en": "Nothing was done."}
        assert response.json()["fix"].startswith(expected_texts[language])
        assert (response.json()["code"], response.json()["status"]) == ("overloaded", 503)
        assert response.headers["content-type"] == "application/problem+json"
        assert (response.headers["retry-after"], response.headers["content-language"]) == ("1", language)


class TestSlowClients:
    async def test_slow_senders_hold_no_slot_but_count_towards_the_total(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, max_active=1, max_total=MAX_ACTIVE)
        senders = [asyncio.ensure_future(self._send_endless_body(middleware)) for _ in range(MAX_ACTIVE - 1)]
        await eventually(
            lambda: asyncio.sleep(0, blocking_app.started_count == MAX_ACTIVE - 1 and not middleware.awaiting_body)
        )
        async with start_requests(middleware, 1) as (client, (last,)):
            assert blocking_app.started_count == MAX_ACTIVE  # a slot was free despite the slow senders
            assert (await client.get("/work")).status_code == 503
            blocking_app.release_all.set()
            assert (await last).status_code == 200
        await self._disconnect(senders)
        assert is_idle(middleware)

    async def test_admitted_slow_sender_keeps_its_slot_only_briefly(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, max_active=1, queue_timeout_seconds=30)
        async with start_requests(middleware, 1) as (client, (first,)):
            senders = [asyncio.ensure_future(self._send_endless_body(middleware)) for _ in range(3)]
            await let_tasks_run()
            last = asyncio.ensure_future(client.get("/work"))
            await let_tasks_run()
            assert (blocking_app.started_count, len(middleware.queue)) == (1, 4)
            blocking_app.release_all.set()
            assert [(await first).status_code, (await last).status_code] == [200, 200]
            assert len(middleware.queue) == len(middleware.active) == 0
            assert (await client.get("/work")).status_code == 200
        await self._disconnect(senders)
        assert is_idle(middleware)

    async def test_disconnecting_slow_senders_do_not_admit_extra_requests(self) -> None:
        blocking_app = BlockingApp()
        middleware = LoadSheddingMiddleware(blocking_app, max_active=1, queue_timeout_seconds=30)
        senders = [asyncio.ensure_future(self._send_endless_body(middleware)) for _ in range(MAX_ACTIVE)]
        await eventually(
            lambda: asyncio.sleep(0, blocking_app.started_count == MAX_ACTIVE and not middleware.awaiting_body)
        )
        async with start_requests(middleware, 3) as (_, pending):
            assert blocking_app.started_count == MAX_ACTIVE + 1
            await self._disconnect(senders)
            await let_tasks_run()
            assert blocking_app.started_count == MAX_ACTIVE + 1
            blocking_app.release_all.set()
            assert [a.status_code for a in await asyncio.gather(*pending)] == [200] * 3

    async def test_slow_reader_holds_no_slot(self) -> None:
        blocking_app = BlockingApp()
        blocking_app.release_all.set()
        middleware = LoadSheddingMiddleware(blocking_app, max_active=1)
        reading = asyncio.Event()

        async def receive_empty_body() -> Message:
            return {"type": "http.request", "body": b"", "more_body": False}

        async def send_slowly(_: Message) -> None:
            await reading.wait()

        reader = asyncio.ensure_future(
            middleware({"type": "http", "path": "/work", "headers": []}, receive_empty_body, send_slowly)
        )
        async with start_requests(middleware, 1) as (_, (other,)):
            assert (await other).status_code == 200
        reading.set()
        await reader

    @staticmethod
    async def _disconnect(senders: Sequence[asyncio.Future[None]]) -> None:
        for sender in senders:
            sender.cancel()
        await asyncio.gather(*senders, return_exceptions=True)

    @staticmethod
    async def _send_endless_body(app: ASGIApp) -> None:
        chunks = iter([b"a"])

        async def receive() -> Message:
            if chunk := next(chunks, b""):
                return {"type": "http.request", "body": chunk, "more_body": True}
            await asyncio.Event().wait()
            raise AssertionError

        async def send(_: Message) -> None: ...

        await app({"type": "http", "path": "/work", "headers": []}, receive, send)


class TestConcurrencyLimit:
    async def test_route_concurrency_limit_does_not_block_other_routes(self) -> None:
        app, let_go = FastAPI(), asyncio.Event()
        add_exception_handlers(app)

        @app.post("/hashing", dependencies=[Depends(ConcurrencyLimit(1))])
        async def hashing() -> None:
            await let_go.wait()

        @app.get("/else")
        async def otherwise() -> None: ...

        async with start_requests(LoadSheddingMiddleware(app, MAX_ACTIVE), 2, "/hashing") as (client, (first, second)):
            assert (await second).json()["code"] == "overloaded"
            assert (await client.get("/else")).status_code == 200
            let_go.set()
            assert (await first).status_code == 200
            assert (await client.post("/hashing")).status_code == 200
