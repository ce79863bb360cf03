"""Which installation the command line speaks to, as whom, and how: the one of this home, or one that `login` named."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from typing import Any

import httpx

from reglament.client.client import Answered, Client
from reglament.storage.home import Home
from reglament.storage.home_folder import find_home_folder, write_privately
from shared.tls import allow_home_made_ca

LOGIN = "login.json"
PATIENCE = 30.0
NEARLY_OVER = timedelta(minutes=1)


class NotServing(Exception):
    """There is no running installation to speak to; the message says how to get one."""


def known() -> tuple[str, str]:
    """Address and token: those of `login`, else of the installation that this home serves. Raises NotServing."""
    login = find_home_folder() / LOGIN
    if login.exists():
        session: dict[str, str] = json.loads(login.read_text())
        return session["url"], session["token"]
    if (find_home_folder() / "installation.json").exists() and (
        serving := Home.open(find_home_folder()).read_serving_info()
    ):
        return serving
    raise NotServing(
        f"nothing serves {find_home_folder()}; start it with `reglament run`, or name another with `reglament login`"
    )


def may_go_by_proxy(url: str) -> bool:
    """Only what is encrypted, and leaves this machine: a proxy would read the token of all else, or not find the way back."""
    target = httpx.URL(url)
    return target.scheme in ("https", "wss") and not _is_loopback(target.host)


def _is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def opened(url: str, patience: float, read: float | None = None) -> httpx.AsyncClient:
    """What asks the installation at this address; `read`: seconds for each answer, where it may take longer than all else.

    Raises NotServing where the environment names a proxy that can't be used.
    """
    timeout = httpx.Timeout(patience, read=read or patience)
    ssl_context = allow_home_made_ca(httpx.create_ssl_context())
    try:
        return httpx.AsyncClient(base_url=url, timeout=timeout, verify=ssl_context, trust_env=may_go_by_proxy(url))
    except (ImportError, ValueError) as error:
        raise NotServing(f"the proxy that the environment names can't be used: {error}") from None


@asynccontextmanager
async def connected(patience: float | None = None) -> AsyncIterator[Client]:
    """A client of that installation; `patience`: seconds for each answer. Raises NotServing, also when nobody answers."""
    url = known()[0]
    async with opened(url, PATIENCE, patience) as http:
        try:
            await _refresh_token_if_expiring(http)
            yield Client(http, known()[1])
        except httpx.TransportError:
            raise NotServing(f"nobody answers at {url}") from None


async def log_in(url: str, number: str, password: str) -> None:
    """Log in elsewhere and keep the session, for this user alone. Raises Answered, NotServing."""
    async with opened(url, PATIENCE) as http:
        try:
            _save_session(url, await Client(http).session(number=number, password=password))
        except httpx.TransportError:
            raise NotServing(f"nobody answers at {url}") from None


async def log_out() -> None:
    """End the session there, if somebody answers, and forget it here."""
    if (find_home_folder() / LOGIN).exists():
        with suppress(NotServing, Answered):
            async with connected() as client:
                await client.command("/api/intake/v1/sessions/current/end")
        (find_home_folder() / LOGIN).unlink()


async def has_another(token: str) -> bool:
    """Whether there is a token after this one, which is over. Raises Answered when the session is."""
    async with connected() as client:
        return client.token != token


async def _refresh_token_if_expiring(http: httpx.AsyncClient) -> None:
    """Have the next token of the session that `login` opened, when the last is nearly over."""
    login = find_home_folder() / LOGIN
    session = json.loads(login.read_text()) if login.exists() else {}
    if "renewal" in session and datetime.fromisoformat(session["expires_at"]) < datetime.now(UTC) + NEARLY_OVER:
        _save_session(session["url"], await Client(http).session("/renewals", renewal=session["renewal"]))


def _save_session(url: str, session: dict[str, str]) -> None:
    find_home_folder().mkdir(mode=0o700, parents=True, exist_ok=True)
    write_privately(find_home_folder() / LOGIN, json.dumps({"url": url, **session}))


async def application(client: Client, number: str) -> str:
    """The id of the application with this number. Raises NotServing when there is none."""
    page: dict[str, Any] = await client.get("/api/intake/v1/applications", number=number)
    if not page["items"]:
        raise UnknownNumber(f"there is no application {number} at this installation")
    return str(page["items"][0]["id"])


class UnknownNumber(Exception):
    """No application has this number."""
