"""The public interface, as the person who visits a page uses it."""

import base64
import json
from collections.abc import Awaitable, Mapping
from dataclasses import dataclass
from typing import Any, TypeVar

import httpx

T = TypeVar("T")
INTAKE_API = "/api/intake/v1"
"""Accounts and sessions are there too."""
CASE_SERVICES = ("intake", "expertise", "commission", "notification")
"""Each says at the same address what can be done with an application there."""
ALL_SERVICES = (*CASE_SERVICES, "scoring")


class ApiError(Exception):
    """The interface said no: its status, and what it told in the visitor's language; nothing where it gave no answer."""

    def __init__(self, status: int, details: Mapping[str, Any]) -> None:
        self.status, self.details = status, details
        super().__init__(details.get("code", status))

    @classmethod
    def from_response(cls, response: httpx.Response) -> "ApiError":
        is_problem_json = response.headers.get("content-type", "").startswith("application/problem+json")
        return cls(response.status_code, response.json() if is_problem_json else {})

    @property
    def key_reused(self) -> bool:
        """Whether something else was sent from this form before: another press is another command, under a key of its own."""
        return self.details.get("code") == "key-reused"

    def for_field(self, field: str, label: str) -> "ApiError":
        """The same of one thing within a field of a form, named to people."""
        how = " ".join(filter(None, map(self.details.get, ("detail", "fix"))))
        error = {
            "pointer": field,
            "what": f"{label}: {self.details['title']}",
            "how": how,
            "code": self.details.get("code"),
        }
        return ApiError(self.status, {**self.details, "errors": [error]})

    def nested_in(self, group: str) -> "ApiError":
        """The same of fields that a form has within a group."""
        errors = [{**e, "pointer": f"{group}{e['pointer']}"} for e in self.details["errors"]]
        return ApiError(self.status, {**self.details, "errors": errors})


def read_token_claims(token: str | None) -> dict[str, Any]:
    """What the token says of its holder: enough for the menu; whether it holds is the interface's to say."""
    try:
        part = (token or "").split(".")[1]
        claims = json.loads(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))
    except (IndexError, ValueError):
        return {}
    return claims if isinstance(claims, dict) else {}


async def none_if_hidden(api_call: Awaitable[T]) -> T | None:
    """None: it isn't this visitor's to see."""
    try:
        return await api_call
    except ApiError as problem:
        if problem.status not in (403, 404):
            raise
        return None


@dataclass
class ApiClient:
    """`at`: where it answers. `browser`: the visitor's own, for the list of sessions. `now`: legal time, as the last answer
    that told it said."""

    http: httpx.AsyncClient
    base_url: str
    token: str | None
    language: str
    browser: str
    now: str | None = None

    def websocket_url(self, path: str) -> str:
        return self.base_url.replace("http", "ws", 1) + path

    async def get(self, path: str, **params: Any) -> Any:
        return (await self.send("GET", path, params={k: v for k, v in params.items() if v} or None)).json()

    async def get_all_pages(self, path: str, **params: Any) -> list[dict[str, Any]]:
        """A whole list, however many pages it comes in."""
        page = await self.get(path, limit=200, **params)
        items: list[dict[str, Any]] = page["items"]
        while cursor := page.get("next"):
            page = await self.get(path, limit=200, cursor=cursor, **params)
            items += page["items"]
        return items

    async def send_command(self, method: str, path: str, key: str, dry_run: str | None = None, **body: Any) -> Any:
        """`body`: json, or data and files. The same key again is answered as the first time. `trial`: nothing is done."""
        headers = {"Idempotency-Key": key, **({"Reglament-Trial": dry_run} if dry_run else {})}
        response = await self.send(method, path, headers, **body)
        return response.json() if response.content else None

    async def send(
        self, method: str, path: str, headers: Mapping[str, str] | None = None, **request_args: Any
    ) -> httpx.Response:
        all_headers = {"Accept-Language": self.language, "User-Agent": self.browser, **(headers or {})}
        if self.token:
            all_headers["Authorization"] = f"Bearer {self.token}"
        try:
            response = await self.http.request(method, self.base_url + path, headers=all_headers, **request_args)
        except httpx.TransportError as error:
            raise ApiError(503, {}) from error
        except (httpx.InvalidURL, UnicodeEncodeError) as error:
            raise ApiError(404, {}) from error
        if response.is_error:
            raise ApiError.from_response(response)
        self.now = response.headers.get("Reglament-Now", self.now)
        return response
