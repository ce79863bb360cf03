"""Connection from the command line to an installation: its URL and access token.

The target is the installation given to `reglament login`, or else the one running from the local data folder.
"""

import json
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

import httpx

from reglament.client.client import Answered, Client
from reglament.storage.home import InstallationHome
from reglament.storage.home_folder import find_data_folder, write_owner_only_file
from shared.paths import is_present
from shared.proxy import may_use_http_proxy
from shared.texts.pasted_numbers import keep_only_case_numbers
from shared.tls import allow_self_made_certificate_authority

LOGIN = "login.json"
"""Name of the file in the data folder that stores the session of `reglament login`."""
SECOND_FACTOR_PATH = "/api/intake/v1/second-factor"
PATIENCE = 30.0
"""Default HTTP timeout, in seconds."""
NEARLY_OVER = timedelta(minutes=1)
"""An access token is refreshed when it has less than this time left."""


class LoginAdvice(NamedTuple):
    """What the user must be told after a login. There are recovery codes only if it has set up a second factor."""

    recovery_codes: list[str]
    is_password_weak: bool


class NotServing(Exception):
    """No running installation can be reached. The message says how to start or select one."""


def known() -> tuple[str, str]:
    """Return the URL and token saved by `reglament login`, or else those of the local running installation.

    Raises NotServing if there is neither.
    """
    if session := _read_saved_session():
        return session["url"], session["token"]
    if is_present(find_data_folder() / "installation.json") and (
        serving := InstallationHome.open(find_data_folder()).read_running_server_info()
    ):
        return serving
    raise NotServing(
        f"no installation is running in {find_data_folder()}; start it with `reglament run`, or use `reglament login`"
    )


def may_go_by_proxy(url: str) -> bool:
    """The released name of `may_use_http_proxy`."""
    return may_use_http_proxy(url)


def opened(url: str, patience: float, read: float | None = None) -> httpx.AsyncClient:
    """Create an HTTP client for the installation at `url`.

    `patience` is the timeout in seconds. `read` sets a separate read timeout for slow responses. Raises NotServing if
    the proxy set in the environment cannot be used.
    """
    timeout = httpx.Timeout(patience, read=read or patience)
    ssl_context = allow_self_made_certificate_authority(httpx.create_ssl_context())
    try:
        return httpx.AsyncClient(base_url=url, timeout=timeout, verify=ssl_context, trust_env=may_use_http_proxy(url))
    except (ImportError, ValueError) as error:
        raise NotServing(f"the proxy set in the environment cannot be used: {error}") from None


@asynccontextmanager
async def connected(patience: float | None = None) -> AsyncIterator[Client]:
    """Yield a logged-in client for the current installation. `patience` is the read timeout in seconds.

    Raises NotServing if there is no installation or it does not respond.
    """
    url = known()[0]
    async with opened(url, PATIENCE, patience) as http:
        try:
            await _refresh_token_if_expiring(http)
            yield Client(http, known()[1])
        except httpx.TransportError:
            raise NotServing(f"cannot connect to {url}") from None


async def log_in(
    url: str,
    number: str,
    password: str,
    ask_for_code: Callable[[], str] | None = None,
    ask_to_enrol: Callable[[str], str] | None = None,
) -> LoginAdvice:
    """Log in to the installation at `url` and save the session in a file that only this user can read.

    `ask_for_code` is called if the account has a second factor. If it must get one, `ask_to_enrol` is given the TOTP
    secret and returns the app's first code. Raises Answered if the API returns an error, or NotServing if it cannot be
    reached.
    """
    async with opened(url, PATIENCE) as http:
        try:
            session: dict[str, Any] = await _open_session(Client(http), number, password, ask_for_code, ask_to_enrol)
        except httpx.TransportError:
            raise NotServing(f"cannot connect to {url}") from None
    advice = LoginAdvice(session.pop("recovery_codes", []), session.pop("password_is_weak", False))
    _save_session(url, session)
    return advice


async def _open_session(
    client: Client,
    number: str,
    password: str,
    ask_for_code: Callable[[], str] | None,
    ask_to_enrol: Callable[[str], str] | None,
) -> dict[str, str]:
    try:
        return await client.session(number=number, password=password)
    except Answered as error:
        problem, ticket = error.problem.get("code"), error.problem.get("ticket", "")
        if problem == "second-factor-needed" and ask_for_code:
            return await client.session("/second-factor", ticket=ticket, code=ask_for_code())
        if problem == "second-factor-not-set-up" and ask_to_enrol:
            enrolment = await client.command(f"{SECOND_FACTOR_PATH}/enrolments", {"ticket": ticket})
            confirmation = {"ticket": ticket, "code": ask_to_enrol(enrolment["secret"])}
            return await client.command(f"{SECOND_FACTOR_PATH}/confirmations", confirmation)
        raise


async def log_out() -> None:
    """End the session on the server, if it is reachable, and delete the saved session."""
    if is_present(find_data_folder() / LOGIN):
        with suppress(NotServing, Answered):
            async with connected() as client:
                await client.command("/api/intake/v1/sessions/current/end")
        (find_data_folder() / LOGIN).unlink()


async def has_another(token: str) -> bool:
    """Return True if a newer access token can replace the expired `token`. Raises Answered if the session has ended."""
    async with connected() as client:
        return client.token != token


async def _refresh_token_if_expiring(http: httpx.AsyncClient) -> None:
    """Refresh the access token saved by `reglament login` if it is about to expire."""
    session = _read_saved_session()
    if "renewal" in session and datetime.fromisoformat(session["expires_at"]) < datetime.now(UTC) + NEARLY_OVER:
        _save_session(session["url"], await Client(http).session("/renewals", renewal=session["renewal"]))


def _read_saved_session() -> dict[str, str]:
    """Return the session saved by `reglament login`, or an empty dict. Raises NotServing if its file is damaged."""
    login = find_data_folder() / LOGIN
    if not is_present(login):
        return {}
    with suppress(ValueError, KeyError, TypeError):
        session: dict[str, str] = json.loads(login.read_text())
        if "renewal" in session:
            datetime.fromisoformat(session["expires_at"])
        if isinstance(session["url"], str) and isinstance(session["token"], str):
            return session
    raise NotServing(f"{login} is damaged; run `reglament login` again, or `reglament logout` to remove it")


def _save_session(url: str, session: dict[str, str]) -> None:
    find_data_folder().mkdir(mode=0o700, parents=True, exist_ok=True)
    write_owner_only_file(find_data_folder() / LOGIN, json.dumps({"url": url, **session}))


async def application(client: Client, number: str) -> str:
    """Return the id of the application whose number is in the text. Raises UnknownNumber unless there is exactly one."""
    page: dict[str, Any] = await client.get("/api/intake/v1/applications", number=keep_only_case_numbers(number) or "-")
    if not page["items"]:
        raise UnknownNumber(f"there is no application {number} at this installation")
    if len(page["items"]) > 1:
        raise UnknownNumber(f"several applications match; name one of {', '.join(a['number'] for a in page['items'])}")
    return str(page["items"][0]["id"])


class UnknownNumber(Exception):
    """No application has this number."""
