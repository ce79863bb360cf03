"""A client of the public REST interface, as a portal or an official's program would be: one person logged in."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field
from typing import Any
from uuid import uuid4

import httpx

PATIENCE = 20.0


class Answered(Exception):
    """The interface answered with a problem: its status, code and words, then each wrong field on a line."""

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
    """A rule about one field says the same of it as of the whole; where several are wrong only they are told how to mend."""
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
    """One caller. Commands carry an Idempotency-Key; what isn't open yet is tried again for a while."""

    http: httpx.AsyncClient
    token: str = ""
    language: str = "en"
    tokens: list[str] = field(default_factory=list)
    """The tokens by which the cabinet waits for what this caller did."""

    async def log_in(self, number: str, password: str) -> "Client":
        """Another caller on the same connection."""
        return Client(self.http, (await self.session(number=number, password=password))["token"], self.language)

    async def session(self, path: str = "", **given: str) -> dict[str, str]:
        """A token and what the next is given for: by a log-in, or at `/renewals`."""
        response = await self.http.post(
            f"/api/intake/v1/sessions{path}", json=given, headers={"Accept-Language": self.language}
        )
        session: dict[str, str] = _json_or_raise(response)
        return session

    async def get(self, path: str, **params: Any) -> Any:
        """With `after`, what there is once the view has come that far."""
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            response = await self.http.get(path, params=params or None, headers=self._build_headers())
            is_pending = response.status_code == 404 and "Retry-After" in response.headers
            if (
                not (is_pending or "Reglament-Behind" in response.headers)
                or asyncio.get_running_loop().time() > deadline
            ):
                return _json_or_raise(response)

    async def file(self, path: str) -> tuple[str, bytes]:
        """What a route answers with that isn't JSON, and what it is called."""
        response = await self.http.get(path, headers=self._build_headers())
        if response.is_error:
            raise Answered(response)
        return response.headers["content-disposition"].partition('filename="')[2].strip('"'), response.content

    async def pages(self, path: str, **params: Any) -> AsyncIterator[dict[str, Any]]:
        """A list page after page."""
        page = await self.get(path, **params)
        yield page
        while page["next"] is not None:
            page = await self.get(path, **params, cursor=page["next"])
            yield page

    async def put(self, path: str, body: Any) -> Any:
        """Set something that isn't a command of the regulation."""
        return _json_or_raise(await self.http.put(path, json=body, headers=self._build_headers()))

    async def command(self, path: str, body: Any = None, *, method: str = "POST", **options: Any) -> dict[str, Any]:
        """Send a command until it is taken or refused for good."""
        response = await self._request_with_retries(
            method, path, {"Idempotency-Key": str(uuid4())}, json=body, **options
        )
        result: dict[str, Any] = _json_or_raise(response)
        self.tokens += [result["after"]] if result.get("after") else []
        return result

    async def to_sign(self, path: str, body: Any) -> dict[str, str]:
        """What a signature of this command would be of: its `text`, and the `bin` of the organisation for which it is."""
        response = await self._request_with_retries("POST", path, {"Reglament-Trial": "text"}, json=body)
        signing_request: dict[str, str] = response.json() if response.content else {}
        if "text" not in signing_request:
            raise Answered(response)
        return signing_request

    async def _request_with_retries(
        self, method: str, path: str, headers: dict[str, str], **options: Any
    ) -> httpx.Response:
        """Once it isn't to be asked again."""
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            response = await self.http.request(method, path, headers=self._build_headers() | headers, **options)
            if "Retry-After" not in response.headers or asyncio.get_running_loop().time() > deadline:
                return response
            await asyncio.sleep(0.05 if response.status_code in (404, 409) else float(response.headers["Retry-After"]))

    def _build_headers(self) -> dict[str, str]:
        bearer = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        return {"Accept-Language": self.language, **bearer}


def _json_or_raise(response: httpx.Response) -> Any:
    if response.is_error:
        raise Answered(response)
    return response.json() if response.content else {}
