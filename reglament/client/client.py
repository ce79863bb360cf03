"""Async client for the public REST API. Each client acts as one logged-in user."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field
from typing import Any
from uuid import uuid4

import httpx

PENDING_EVENTS_STATUSES = (404, 409)
"""With a Retry-After header, these statuses mean that another service's events have not arrived yet."""
PENDING_EVENTS_RETRY_SECONDS = 0.05
PATIENCE = 20.0
"""For how many seconds a request is retried when the server asks for a retry."""


class Answered(Exception):
    """Error response from the API.

    The message has the status, the error code and its text, followed by one line for each invalid field.
    """

    def __init__(self, response: httpx.Response) -> None:
        self.status = response.status_code
        try:
            self.problem: dict[str, Any] = response.json()
        except ValueError:
            self.problem = {"title": response.text[:200]}
        super().__init__(
            f"{self.status} {self.problem.get('code', '')}: " + "\n".join(_format_problem_lines(self.problem))
        )


def _format_problem_lines(problem: dict[str, Any]) -> Iterator[str]:
    """Yield the summary line of an API error response, then one line for each invalid field.

    A field error that only repeats the response's title is skipped. The response's general advice is shown only if no
    field error is shown, because each field error has its own advice.
    """
    fields = [error for error in problem.get("errors") or () if not error["what"].startswith(problem["title"])]
    yield _join_sentences(problem.get("title"), problem.get("detail"), "" if fields else problem.get("fix"))
    for error in fields:
        steps = [step for step in error["pointer"].split("/") if step and not step.isdigit()]
        name, message = (
            steps[-1] if steps else error["in"],
            _join_sentences(*dict.fromkeys((error["what"], error["how"]))),
        )
        yield f"  {message}" if message.startswith(name) else f"  {name}: {message}"


def _join_sentences(*texts: str | None) -> str:
    return " ".join(text if text.endswith((".", "!", "?", ":")) else f"{text}." for text in texts if text)


@dataclass
class Client:
    """REST API client for one user.

    Commands carry an Idempotency-Key. Requests that the server asks to retry are repeated for a limited time.
    """

    http: httpx.AsyncClient
    token: str = ""
    language: str = "en"
    tokens: list[str] = field(default_factory=list)
    """The consistency tokens (`after`) returned by this client's commands.

    A read request can pass one to wait until the command's result is visible.
    """

    async def log_in(self, number: str, password: str, code: str | None = None) -> Client:
        """Log in and return a new client for that user, on the same HTTP connection.

        `code` is the TOTP code or a recovery code of an official who has a second factor.
        """
        session = await self.session(number=number, password=password, **({"code": code} if code else {}))
        return Client(self.http, session["token"], self.language)

    async def session(self, path: str = "", **given: str) -> dict[str, str]:
        """Log in, or refresh a session if `path` is `/renewals`. Return the new access token and refresh token."""
        response = await self.http.post(
            f"/api/intake/v1/sessions{path}", json=given, headers={"Accept-Language": self.language}
        )
        session: dict[str, str] = _parse_json_or_raise_api_error(response)
        return session

    async def get(self, path: str, **params: Any) -> Any:
        """Send a GET request and return the JSON.

        If a consistency token (`after`) is given, retry until the read model includes the command that returned the
        token. Also retry while the service is waiting for another service's events.
        """
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            response = await self.http.get(path, params=params or None, headers=self._build_headers())
            is_pending = response.status_code in PENDING_EVENTS_STATUSES and "Retry-After" in response.headers
            if (
                not (is_pending or "Reglament-Behind" in response.headers)
                or asyncio.get_running_loop().time() > deadline
            ):
                return _parse_json_or_raise_api_error(response)
            await asyncio.sleep(PENDING_EVENTS_RETRY_SECONDS)

    async def file(self, path: str) -> tuple[str, bytes]:
        """Download a file and return its name and content."""
        response = await self.http.get(path, headers=self._build_headers())
        if response.is_error:
            raise Answered(response)
        return response.headers["content-disposition"].partition('filename="')[2].strip('"'), response.content

    async def pages(self, path: str, **params: Any) -> AsyncIterator[dict[str, Any]]:
        """Yield every page of a paginated list."""
        page = await self.get(path, **params)
        yield page
        while page["next"] is not None:
            page = await self.get(path, **params, cursor=page["next"])
            yield page

    async def put(self, path: str, body: Any) -> Any:
        """Send a PUT request without an idempotency key.

        Use this method to change settings. To perform a step of a procedure, use `command`.
        """
        return _parse_json_or_raise_api_error(await self.http.put(path, json=body, headers=self._build_headers()))

    async def command(
        self, path: str, body: Any = None, *, method: str = "POST", key: str | None = None, **options: Any
    ) -> dict[str, Any]:
        """Send a command, retrying with the same idempotency key until it is accepted or finally refused.

        The key is a new one unless `key` gives it.
        """
        response = await self._request_with_retries(
            method, path, {"Idempotency-Key": key or str(uuid4())}, json=body, **options
        )
        result: dict[str, Any] = _parse_json_or_raise_api_error(response)
        self.tokens += [result["after"]] if result.get("after") else []
        return result

    async def to_sign(self, path: str, body: Any) -> dict[str, str]:
        """Ask the API for the `text` that the user must sign to send a command.

        If the user signs for an organisation, the result also has `bin`, the organisation's identification number.
        """
        response = await self._request_with_retries("POST", path, {"Reglament-Trial": "text"}, json=body)
        signing_request: dict[str, str] = response.json() if response.content else {}
        if "text" not in signing_request:
            raise Answered(response)
        return signing_request

    async def _request_with_retries(
        self, method: str, path: str, headers: dict[str, str], **options: Any
    ) -> httpx.Response:
        """Repeat the request while the response has a Retry-After header, up to the retry time limit."""
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            response = await self.http.request(method, path, headers=self._build_headers() | headers, **options)
            if "Retry-After" not in response.headers or asyncio.get_running_loop().time() > deadline:
                return response
            is_pending = response.status_code in PENDING_EVENTS_STATUSES
            await asyncio.sleep(PENDING_EVENTS_RETRY_SECONDS if is_pending else float(response.headers["Retry-After"]))

    def _build_headers(self) -> dict[str, str]:
        bearer = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        return {"Accept-Language": self.language, **bearer}


def _parse_json_or_raise_api_error(response: httpx.Response) -> Any:
    if response.is_error:
        raise Answered(response)
    return response.json() if response.content else {}
