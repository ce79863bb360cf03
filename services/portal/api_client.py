"""The portal's client for the public API. It makes every request on behalf of the logged-in user."""

import base64
import re
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any, TypedDict
from urllib.parse import quote, urlencode

import httpx
from pydantic import BaseModel
from pydantic_core import from_json

from services.portal.api_types import CommandResult, Problem, RequestFieldError, TypedRoutes
from services.portal.formatting import DEFAULT_TIME_ZONE
from services.portal.read_batches import BATCHABLE_ADDRESS_PATTERN, Read, ReadBatches
from shared.identity.source_address import ACCESS_PROBE_HEADER, build_source_address_headers, get_signed_source_address

ONLY_REPEAT_HEADER = "Reglament-Only-Repeat"
INTAKE_API_PATH = "/api/intake/v1"
"""The base path of the intake API, which also serves accounts and sessions."""
CASE_HANDLING_SERVICES = ("intake", "expertise", "commission", "notification")
ALL_SERVICES = (*CASE_HANDLING_SERVICES, "scoring")

MAX_ITEMS_PER_PAGE = 200
JSON_MEDIA_TYPE = "application/json"
READ_HEADERS = {"Accept": JSON_MEDIA_TYPE, "Prefer": "return=minimal"}
"""Pages are built from a command's `form`, so the API need not add its `body_schema`."""
PATH_PARAMETER_PATTERN = re.compile(r"{(\w+)}")

_is_api_request_optional = ContextVar("is_call_optional", default=False)


class ApiError(Exception):
    """An API request failed.

    `details` is the problem response in the user's language, or empty if there was none.
    """

    def __init__(self, status: int, details: Problem) -> None:
        self.status, self.details = status, details
        super().__init__(details.get("code", status))

    @classmethod
    def from_response(cls, response: httpx.Response) -> ApiError:
        is_problem_json = response.headers.get("content-type", "").startswith("application/problem+json")
        return cls(response.status_code, response.json() if is_problem_json else {})

    @property
    def field_errors(self) -> list[RequestFieldError]:
        return self.details.get("errors") or []

    @property
    def is_idempotency_key_reused(self) -> bool:
        """True if this form was already submitted with different data. Submitting again needs a new idempotency key."""
        return self.details.get("code") == "key-reused"

    @property
    def is_not_sent_before(self) -> bool:
        return self.details.get("code") == "not-sent-before"

    @property
    def would_repeat(self) -> bool:
        """True if the other commands of a batch would fail in the same way, so that the batch should stop."""
        return self.status in (401, 429, 503)

    def with_errors_moved_to_form_field(self, field: str, label: str) -> ApiError:
        """Return a copy of this API error that the form shows next to the given field.

        A field can hold several entries, such as a list of documents. `label` names the wrong entry and is put in front
        of the message.
        """
        how = " ".join(filter(None, (self.details.get("detail"), self.details.get("fix"))))
        error: RequestFieldError = {
            "pointer": field,
            "what": f"{label}: {self.details['title']}",
            "how": how,
            "code": self.details.get("code"),
        }
        return ApiError(self.status, {**self.details, "errors": [error]})

    def with_field_paths_prefixed(self, group: str) -> ApiError:
        """Return this API error with the name of a form group put in front of the path of each invalid field."""
        errors: list[RequestFieldError] = [{**e, "pointer": f"{group}{e['pointer']}"} for e in self.field_errors]
        return ApiError(self.status, {**self.details, "errors": errors})


def encode_path_segment(text: str | None) -> str:
    """Percent-encode a form's value, so that it stays one segment of an API path."""
    encoded = quote(text or "", safe="")
    return encoded.replace(".", "%2E") if encoded in (".", "..") else encoded


def _fill_route(route: str, values: dict[str, Any]) -> str:
    """Return the route's path, and remove its `{parameters}` from `values`."""
    return PATH_PARAMETER_PATTERN.sub(lambda name: encode_path_segment(str(values.pop(name[1]))), route)


class Page[ItemT](TypedDict):
    """What the pages of all the API's lists have in common."""

    items: list[ItemT]
    next: str | None


async def fetch_all_pages[ItemT](read_page: Callable[[str | None], Awaitable[Page[ItemT]]]) -> list[ItemT]:
    """Return the items of a whole list. `read_page` gets the cursor, which is None at first."""
    page = await read_page(None)
    items = page["items"]
    while cursor := page.get("next"):
        page = await read_page(cursor)
        items += page["items"]
    return items


class TokenClaims(BaseModel):
    """The access token's claims that the portal reads. The token comes from a cookie, so their types are checked."""

    sub: str | None = None
    exp: float = 0
    grants: list[dict[str, str]] = []
    features: list[str] | None = None


@lru_cache(1_000)
def read_token_claims(token: str | None) -> TokenClaims:
    """Decode a token's claims without verifying them. That is enough to build the menu; the API verifies the token."""
    try:
        part = (token or "").split(".")[1]
        claims = TokenClaims.model_validate_json(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))
    except IndexError, ValueError:
        return TokenClaims()
    return claims if all("role" in grant for grant in claims.grants) else TokenClaims()


async def none_if_forbidden_or_not_found[ResultT](api_call: Awaitable[ResultT]) -> ResultT | None:
    """Await an API call. Return None if the user may not see the resource (403 or 404).

    The page makes the call on its own initiative, so the API is told not to record a refusal in the security log.
    """
    token = _is_api_request_optional.set(True)
    try:
        return await api_call
    except ApiError as problem:
        if problem.status not in (403, 404):
            raise
        return None
    finally:
        _is_api_request_optional.reset(token)


async def none_if_unavailable[ResultT](api_call: Awaitable[ResultT]) -> ResultT | None:
    """Await an API call. Return None if the service does not know the application yet or has nothing for this user."""
    try:
        return await none_if_forbidden_or_not_found(api_call)
    except ApiError as problem:
        if problem.status != 409:
            raise
        return None


def _build_probe_header(is_optional: bool) -> dict[str, str]:
    signed = get_signed_source_address()
    return {ACCESS_PROBE_HEADER: signed} if is_optional and signed else {}


@dataclass
class ApiClient(TypedRoutes):
    """Calls the public API on behalf of one portal user.

    - `browser`: the user's User-Agent, which is shown in their list of sessions.
    - `now`: the current time on the server's clock for legal deadlines, from the latest API response that included it.
    - `is_token_outdated`: the API has reported that the token names a lost role or an ended session.
    - `after`: the read-your-writes token of the last command on a case that this client has sent.
    """

    http: httpx.AsyncClient
    base_url: str
    token: str | None
    language: str
    browser: str
    now: str | None = None
    is_token_outdated: bool = False
    after: str | None = None
    _batches: ReadBatches = field(init=False)

    def __post_init__(self) -> None:
        self._batches = ReadBatches(self._send_reads)

    def websocket_url(self, path: str) -> str:
        return self.base_url.replace("http", "ws", 1) + path

    @property
    def today(self) -> str:
        """The ISO date in the default time zone by the API's clock, or an empty string before the first response."""
        return datetime.fromisoformat(self.now).astimezone(DEFAULT_TIME_ZONE).date().isoformat() if self.now else ""

    if not TYPE_CHECKING:  # The type checker uses the signatures of `TypedRoutes`.

        async def read(self, route: str, /, **values: object) -> object:
            """Read a route of the API. `values` fill the route's `{parameters}`, and the others form the query."""
            path = _fill_route(route, values)
            return await self.read_supplied_url(path, **values)

        async def post(self, route: str, /, **values: object) -> object:
            """Post to a route and return its answer. `values` fill the route's `{parameters}`, or are `RequestParts`."""
            path = _fill_route(route, values)
            return (await self.send_request("POST", path, **values)).json()

    async def read_supplied_url(self, path: str, /, **params: Any) -> Any:
        """Read JSON from a URL that the API itself supplied, such as a form's `options`. For a known route, use `read`.

        Reads that start together, as in `asyncio.gather`, reach each API in one request.
        """
        try:
            given = {name: value for name, value in params.items() if value}
            query = str(httpx.QueryParams(given)) if given else ""
            read = Read(f"{path}?{query}" if query else path, _is_api_request_optional.get())
        except UnicodeEncodeError as error:
            raise ApiError(404, {}) from error
        if batchable := BATCHABLE_ADDRESS_PATTERN.match(read.address):
            return await self._batches.add(batchable[1], read)
        return await self._send_read(read)

    async def _send_read(self, read: Read) -> Any:
        """Build the request directly, because `build_request` takes longer than many an answer."""
        headers = self._add_user_headers({**READ_HEADERS, **_build_probe_header(read.is_optional)})
        extensions = {"timeout": self.http.timeout.as_dict()}
        build = partial(httpx.Request, "GET", self.base_url + read.address, headers=headers, extensions=extensions)
        return from_json((await self._send(build)).content)

    async def _send_reads(self, api_path: str, reads: Sequence[Read]) -> list[object]:
        if len(reads) == 1:
            return [await self._send_read(reads[0])]
        optional = [position for position, read in enumerate(reads) if read.is_optional]
        query = urlencode({"path": [read.address for read in reads], "optional": optional}, doseq=True, safe="/")
        return [
            ApiError(answer["status"], answer["body"] or Problem()) if answer["status"] >= 400 else answer["body"]
            for answer in await self._send_read(Read(f"{api_path}/reads?{query}", bool(optional)))
        ]

    async def send_command(
        self,
        method: str,
        path: str,
        key: str,
        dry_run: str | None = None,
        *,
        only_repeat: bool = False,
        version: int | None = None,
        **body: Any,
    ) -> CommandResult:
        """Send a command with an idempotency key and return the response body.

        Pass `json`, or `data` and `files`. Repeating a key returns the first response. With `dry_run`, nothing is
        written. With `only_repeat`, a command that has not run with this key is refused.
        """
        headers = {"Idempotency-Key": key, **({"Reglament-Trial": dry_run} if dry_run else {})}
        headers |= {ONLY_REPEAT_HEADER: "1"} if only_repeat else {}
        headers |= {} if version is None else {"If-Match": f'"{version}"'}
        response = await self.send_request(method, path, headers, **body)
        result: CommandResult = response.json() if response.content else {}
        if "/applications" in path:  # Only a case's events reach the services whose lists would wait.
            self.after = result.get("after") or self.after
        return result

    async def send_request(
        self,
        method: str,
        path: str,
        headers: Mapping[str, str] | None = None,
        stream: bool = False,
        **request_args: Any,
    ) -> httpx.Response:
        """Send a request. With `stream`, the caller must read and close the body of the response. Raises ApiError."""
        url, all_headers = self.base_url + path, self._add_user_headers(headers or {})
        return await self._send(
            partial(self.http.build_request, method, url, headers=all_headers, **request_args), stream
        )

    def _add_user_headers(self, headers: Mapping[str, str]) -> dict[str, str]:
        all_headers = {
            "Accept-Language": self.language,
            "User-Agent": self.browser,
            **headers,
        }
        all_headers |= {name.decode(): value.decode() for name, value in build_source_address_headers()}
        if self.token:
            all_headers["Authorization"] = f"Bearer {self.token}"
        return all_headers

    async def _send(self, build_request: Callable[[], httpx.Request], stream: bool = False) -> httpx.Response:
        try:
            response = await self.http.send(build_request(), stream=stream)
            if response.is_error:
                await response.aread()
        except httpx.TransportError as error:
            raise ApiError(503, {}) from error
        except (httpx.InvalidURL, UnicodeEncodeError) as error:
            raise ApiError(404, {}) from error
        self.is_token_outdated |= "Reglament-Token-Outdated" in response.headers
        self.now = response.headers.get("Reglament-Now", self.now)
        if response.is_error:
            raise ApiError.from_response(response)
        return response
