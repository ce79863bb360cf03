"""The public interface, as the person who visits a page uses it."""

import base64
import json
from collections.abc import Awaitable, Mapping
from dataclasses import dataclass
from typing import Any, TypeVar

import httpx

T = TypeVar("T")
INTAKE = "/api/intake/v1"
"""Accounts and sessions are there too."""
SERVICES = ("intake", "expertise", "commission", "notification")
"""Each says at the same address what can be done with an application there."""
ALL_SERVICES = (*SERVICES, "scoring")


class Problem(Exception):
    """The interface said no: its status, and what it told in the visitor's language; nothing where it gave no answer."""

    def __init__(self, status: int, told: Mapping[str, Any]) -> None:
        self.status, self.told = status, told
        super().__init__(told.get("code", status))

    @classmethod
    def of(cls, answer: httpx.Response) -> "Problem":
        problem = answer.headers.get("content-type", "").startswith("application/problem+json")
        return cls(answer.status_code, answer.json() if problem else {})

    @property
    def key_reused(self) -> bool:
        """Whether something else was sent from this form before: another press is another command, under a key of its own."""
        return self.told.get("code") == "key-reused"

    def about(self, field: str, what: str) -> "Problem":
        """The same of one thing within a field of a form, named to people."""
        how = " ".join(filter(None, map(self.told.get, ("detail", "fix"))))
        error = {"pointer": field, "what": f"{what}: {self.told['title']}", "how": how, "code": self.told.get("code")}
        return Problem(self.status, {**self.told, "errors": [error]})

    def within(self, group: str) -> "Problem":
        """The same of fields that a form has within a group."""
        errors = [{**e, "pointer": f"{group}{e['pointer']}"} for e in self.told["errors"]]
        return Problem(self.status, {**self.told, "errors": errors})


def claims_of(token: str | None) -> dict[str, Any]:
    """What the token says of its holder: enough for the menu; whether it holds is the interface's to say."""
    try:
        part = (token or "").split(".")[1]
        found = json.loads(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))
    except (IndexError, ValueError):
        return {}
    return found if isinstance(found, dict) else {}


async def if_shown(asked: Awaitable[T]) -> T | None:
    """None: it isn't this visitor's to see."""
    try:
        return await asked
    except Problem as problem:
        if problem.status not in (403, 404):
            raise
        return None


@dataclass
class Interface:
    """`at`: where it answers. `browser`: the visitor's own, for the list of sessions. `now`: legal time, as the last answer
    that told it said."""

    http: httpx.AsyncClient
    at: str
    token: str | None
    language: str
    browser: str
    now: str | None = None

    def socket(self, path: str) -> str:
        return self.at.replace("http", "ws", 1) + path

    async def get(self, path: str, **params: Any) -> Any:
        return (await self.sent("GET", path, params={k: v for k, v in params.items() if v} or None)).json()

    async def listed(self, path: str, **params: Any) -> list[dict[str, Any]]:
        """A whole list, however many pages it comes in."""
        page = await self.get(path, limit=200, **params)
        found: list[dict[str, Any]] = page["items"]
        while cursor := page.get("next"):
            page = await self.get(path, limit=200, cursor=cursor, **params)
            found += page["items"]
        return found

    async def command(self, method: str, path: str, key: str, trial: str | None = None, **body: Any) -> Any:
        """`body`: json, or data and files. The same key again is answered as the first time. `trial`: nothing is done."""
        headers = {"Idempotency-Key": key, **({"Reglament-Trial": trial} if trial else {})}
        answer = await self.sent(method, path, headers, **body)
        return answer.json() if answer.content else None

    async def sent(
        self, method: str, path: str, headers: Mapping[str, str] | None = None, **asked: Any
    ) -> httpx.Response:
        about = {"Accept-Language": self.language, "User-Agent": self.browser, **(headers or {})}
        if self.token:
            about["Authorization"] = f"Bearer {self.token}"
        try:
            answer = await self.http.request(method, self.at + path, headers=about, **asked)
        except httpx.TransportError as error:
            raise Problem(503, {}) from error
        except (httpx.InvalidURL, UnicodeEncodeError) as error:
            raise Problem(404, {}) from error
        if answer.is_error:
            raise Problem.of(answer)
        self.now = answer.headers.get("Reglament-Now", self.now)
        return answer
