"""Pytest plugin that checks every response of a service against the service's OpenAPI description.

It watches all httpx and WebSocket clients in the test process, including the portal's, so a test needs to do nothing.
The responses are checked after the test, so that the check cannot change the test's timing or be caught by its code.
"""

import json
from collections.abc import Iterator
from typing import Any

import httpx
import pytest
from websockets.asyncio.client import ClientConnection

from shared.web.problem import PROBLEM_MEDIA_TYPE
from tests.support.api_description import ReceivedResponse, find_api, get_description

MAX_REPORTED_VIOLATIONS = 20
SERVED_EXTENSION = "is_from_installation"
"""Marks an installation's response that came without a socket, as those of a test's stand-in for a service do."""


class ResponseLog:
    """The distinct responses of the services that have not been checked yet."""

    def __init__(self) -> None:
        self._responses: dict[ReceivedResponse, str] = {}

    def add_http_response(self, response: httpx.Response, *, is_streamed: bool) -> None:
        """Add a response unless it comes from a test's stand-in for a service, which sends no correlation id.

        The problems of the gateway and of an overloaded service have no such id either.
        """
        request, media_type = response.request, response.headers.get("Content-Type", "").partition(";")[0]
        is_served = "network_stream" in response.extensions or SERVED_EXTENSION in response.extensions
        is_served_problem = media_type == PROBLEM_MEDIA_TYPE and is_served
        if ("X-Correlation-Id" in response.headers or is_served_problem) and request.method != "OPTIONS":
            body = None if is_streamed or request.method == "HEAD" else response.content
            self._add(ReceivedResponse(request.method, request.url.path, response.status_code, media_type, body))
            if body and request.url.path.endswith("/v1/reads") and response.is_success:
                self._add_parts_of_batch(response)

    def _add_parts_of_batch(self, batch: httpx.Response) -> None:
        for address, answer in zip(batch.request.url.params.get_list("path"), batch.json(), strict=True):
            media_type = PROBLEM_MEDIA_TYPE if answer["status"] >= 400 else "application/json"
            body = json.dumps(answer["body"]).encode()
            self._add(ReceivedResponse("GET", httpx.URL(address).path, answer["status"], media_type, body))

    def add_websocket_message(self, path: str, message: str | bytes) -> None:
        self._add(ReceivedResponse("GET", path.partition("?")[0], 101, "application/json", message))

    def _add(self, response: ReceivedResponse) -> None:
        if api := find_api(response.path):
            self._responses[response] = api

    def take_violations(self) -> list[str]:
        """Check the responses, forget them and return the distinct violations."""
        responses, self._responses = self._responses, {}
        found: list[str] = []
        for response, api in responses.items():
            description = get_description(api)
            if response.status != 101 or description.has_websocket(response.path):
                found += description.find_violations(response)
        return list(dict.fromkeys(found))


@pytest.fixture(scope="session", autouse=True)
def response_log() -> Iterator[ResponseLog]:
    log = ResponseLog()
    send, send_async, receive = httpx.Client.send, httpx.AsyncClient.send, ClientConnection.recv

    def send_and_log(client: httpx.Client, request: httpx.Request, **options: Any) -> httpx.Response:
        response = send(client, request, **options)
        log.add_http_response(response, is_streamed=options.get("stream", False))
        return response

    async def send_async_and_log(client: httpx.AsyncClient, request: httpx.Request, **options: Any) -> httpx.Response:
        response = await send_async(client, request, **options)
        log.add_http_response(response, is_streamed=options.get("stream", False))
        return response

    async def receive_and_log(socket: ClientConnection, decode: bool | None = None) -> str | bytes:
        message = await receive(socket, decode)
        log.add_websocket_message(socket.request.path, message)
        return message

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(httpx.Client, "send", send_and_log)
        patch.setattr(httpx.AsyncClient, "send", send_async_and_log)
        patch.setattr(ClientConnection, "recv", receive_and_log)
        yield log


@pytest.fixture(autouse=True)
def check_responses(response_log: ResponseLog) -> Iterator[None]:
    """Fail the test if a response to it, or to its fixtures, differs from its description."""
    yield
    if violations := response_log.take_violations():
        lines = ["Responses do not match the OpenAPI description:", *violations[:MAX_REPORTED_VIOLATIONS]]
        pytest.fail("\n".join(lines), pytrace=False)
