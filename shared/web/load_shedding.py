"""Load shedding: limit concurrent requests. Excess requests queue briefly, in order, and then get 503.

One small limit, on active requests, keeps them fast. A second limit, which includes queued requests, bounds memory. A
request is active from the arrival of its body to the start of its response, so slow clients occupy no slot.

A request queues for up to one second, because a rejected client would wait that long before retrying anyway.

Why: docs/decisions/0023-queue-requests-before-returning-503.md
"""

import asyncio
from collections import OrderedDict
from collections.abc import AsyncIterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from time import monotonic

from starlette.datastructures import Headers
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.kernel.runtime.priority import LONG_PATIENCE_SECONDS, set_patience, take_precedence
from shared.refusal import ServiceOverloaded
from shared.telemetry.log import log
from shared.telemetry.metrics import LOAD_SHED_REQUESTS_COUNTER, QUEUED_REQUESTS
from shared.texts.languages import Language, choose_locale
from shared.web.connection_capacity import has_connection_capacity
from shared.web.idempotency import DRY_RUN_HEADER
from shared.web.problem import build_problem_response

MAX_ACTIVE_REQUESTS = 64
MAX_ACTIVE_AND_QUEUED_REQUESTS = 512
QUEUE_TIMEOUT_SECONDS = 1.0
"""How long a queued request waits for its turn to run before it is rejected with 503."""
REQUEST_BODY_GRACE_SECONDS = 0.05
"""How long a request whose body has not arrived yet still counts towards the limit on concurrent requests."""
HEALTH_AND_METRICS_PATHS = ("/health", "/ready", "/metrics")
LOG_INTERVAL_SECONDS = 1.0
"""The minimum time between two log lines that count rejected requests."""


@dataclass(eq=False, slots=True)
class _RequestSlotState:
    """Tracks one request. `is_finished` is True once its response has started or its client has disconnected."""

    is_finished: bool = False


class LoadSheddingMiddleware:
    """The outermost middleware. It limits how many requests run at once, queues the others and rejects the excess.

    About `max_active` requests run at once. At most `max_total` are running or queued.

    If a request's body is slow to arrive, its slot goes to the next request. The slow request still runs when its body
    arrives, so `max_active` can be exceeded. The arrival is always noticed, because `BodyLimitMiddleware` reads every
    body, even an empty one.

    Health and metrics requests are exempt, because monitoring matters most under overload. WebSockets are limited only
    by free file descriptors.
    """

    def __init__(
        self,
        app: ASGIApp,
        max_active: int = MAX_ACTIVE_REQUESTS,
        max_total: int = MAX_ACTIVE_AND_QUEUED_REQUESTS,
        queue_timeout_seconds: float = QUEUE_TIMEOUT_SECONDS,
    ) -> None:
        self.app, self.max_active, self.max_total, self.queue_timeout_seconds = (
            app,
            max_active,
            max_total,
            queue_timeout_seconds,
        )
        self.total_count, self.rejected_count, self.last_logged_at = 0, 0, monotonic()
        self.awaiting_body, self.active = set[_RequestSlotState](), set[_RequestSlotState]()
        self.queue = OrderedDict[_RequestSlotState, asyncio.Future[None]]()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if _is_exempt_from_load_shedding(scope):
            return await self.app(scope, receive, send)
        if scope["type"] == "http" and self.total_count < self.max_total:
            ticket = _RequestSlotState()
            self.total_count += 1
            try:
                if await self._wait_for_request_slot(ticket):
                    return await self._serve_request(ticket, scope, receive, send)
            finally:
                self.total_count -= 1
                self._release_request_slot(ticket)
        self._count_rejected_request()
        return await get_overloaded_response(choose_locale(Headers(scope=scope).get("accept-language")))(
            scope, receive, send
        )

    async def _wait_for_request_slot(self, ticket: _RequestSlotState) -> bool:
        if self._has_free_request_slot and not self.queue:
            self._admit_request(ticket)
            return True
        admission: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.queue[ticket] = admission
        with QUEUED_REQUESTS.track_inprogress(), suppress(TimeoutError):
            async with asyncio.timeout(self.queue_timeout_seconds):
                await admission
        return not admission.cancelled()

    async def _serve_request(self, ticket: _RequestSlotState, scope: Scope, receive: Receive, send: Send) -> None:
        async def receive_and_track_request_body() -> Message:
            message = await receive()
            if message["type"] == "http.request" and not message.get("more_body", False) and not ticket.is_finished:
                self.awaiting_body.discard(ticket)
                self.active.add(ticket)
            return message

        async def send_and_release_request_slot(message: Message) -> None:
            self._release_request_slot(ticket)
            set_patience(LONG_PATIENCE_SECONDS)  # The rest of the response is streamed.
            await send(message)

        with take_precedence():
            await self.app(scope, receive_and_track_request_body, send_and_release_request_slot)

    @property
    def _has_free_request_slot(self) -> bool:
        return len(self.awaiting_body) + len(self.active) < self.max_active

    def _admit_request(self, ticket: _RequestSlotState) -> None:
        self.awaiting_body.add(ticket)
        asyncio.get_running_loop().call_later(REQUEST_BODY_GRACE_SECONDS, self._release_slot_of_slow_client, ticket)

    def _release_slot_of_slow_client(self, ticket: _RequestSlotState) -> None:
        if ticket in self.awaiting_body:
            self.awaiting_body.discard(ticket)
            self._admit_queued_requests()

    def _release_request_slot(self, ticket: _RequestSlotState) -> None:
        if not ticket.is_finished:
            ticket.is_finished = True
            self.queue.pop(ticket, None)
            self.awaiting_body.discard(ticket)
            self.active.discard(ticket)
            self._admit_queued_requests()

    def _admit_queued_requests(self) -> None:
        """Start queued requests, oldest first, as far as the limit on concurrent requests allows."""
        while self.queue and self._has_free_request_slot:
            ticket, admission = self.queue.popitem(last=False)
            if not admission.done():  # otherwise it has just timed out or disconnected
                admission.set_result(None)
                self._admit_request(ticket)

    def _count_rejected_request(self) -> None:
        LOAD_SHED_REQUESTS_COUNTER.inc()
        self.rejected_count += 1
        if monotonic() - self.last_logged_at > LOG_INTERVAL_SECONDS:
            log("requests-turned-away", count=self.rejected_count)
            self.rejected_count, self.last_logged_at = 0, monotonic()


def _is_exempt_from_load_shedding(scope: Scope) -> bool:
    if scope["type"] == "http":
        return _is_health_or_metrics_request(scope)
    return scope["type"] != "websocket" or has_connection_capacity()


def _is_health_or_metrics_request(scope: Scope) -> bool:
    """Return True for a health or metrics request without a body. Such requests bypass the concurrency limit.

    A request with a body must not bypass the limit, because every body is read into memory before routing.
    """
    headers = Headers(scope=scope)
    return scope["path"].endswith(HEALTH_AND_METRICS_PATHS) and not (
        {"content-length", "transfer-encoding"} & set(headers.keys())
    )


class ConcurrencyLimit:
    """A FastAPI dependency that limits how many requests do slow work outside the event loop at the same time.

    The limit is shared by all routes that use the same instance. A rejected client is told to retry after
    `retry_after_seconds`.
    """

    def __init__(self, max_active: int, retry_after_seconds: int = 1) -> None:
        self.max_active, self.retry_after_seconds, self.active_count = max_active, retry_after_seconds, 0

    async def __call__(self, request: Request) -> AsyncIterator[None]:
        """Count the request towards the concurrency limit while it runs, or raise ServiceOverloaded.

        A dry run is not counted.
        """
        if DRY_RUN_HEADER in request.headers:
            yield
            return
        if self.active_count >= self.max_active:
            raise ServiceOverloaded(retry_after=self.retry_after_seconds)
        self.active_count += 1
        try:
            yield
        finally:
            self.active_count -= 1


@cache
def get_overloaded_response(language: Language) -> Response:
    """Return the cached 503 response for a language.

    It has no correlation id, because the request was never started.
    """
    return build_problem_response(
        {"type": "http", "headers": [(b"accept-language", language.encode())]}, ServiceOverloaded()
    )
