"""Log in demo users, even if a visitor has given one a second factor."""

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.people import DEMO_PASSWORD
from reglament.demo.signing import request_signature

MAX_CERTIFICATE_LOGIN_ATTEMPTS = 4
SESSIONS_PATH = "/api/intake/v1/sessions"
SECOND_FACTOR_REQUIRED_ERROR_CODES = ("second-factor-needed", "second-factor-not-set-up")


async def request_demo_session(http: httpx.AsyncClient, number: str, headers: dict[str, str]) -> httpx.Response:
    """Log in with the demo password or, if that is not enough, with a certificate of the demo's own authority."""
    response = await http.post(SESSIONS_PATH, json={"number": number, "password": DEMO_PASSWORD}, headers=headers)
    if response.status_code != 401 or response.json()["code"] not in SECOND_FACTOR_REQUIRED_ERROR_CODES:
        return response
    return await request_certificate_session(http, number, headers)


async def request_certificate_session(http: httpx.AsyncClient, number: str, headers: dict[str, str]) -> httpx.Response:
    """Log in as the person with this identification number, by signing the login challenge with a demo certificate.

    If the demo clock jumps during a login, as it does while an office fills, the certificate's revocation status looks
    outdated and the API answers 503. The login is then repeated.
    """
    for _ in range(MAX_CERTIFICATE_LOGIN_ATTEMPTS):
        text = (await Client(http).session("/challenges"))["text"]
        signed = {"number": number, "text": text, "signature": await request_signature(http, text, iin=number)}
        response = await http.post(f"{SESSIONS_PATH}/certificate", json=signed, headers=headers)
        if response.status_code != 503:
            break
    return response


async def log_in_demo_user(client: Client, number: str) -> Client:
    """Return a client for the demo user with this IIN, with the connection and language of `client`."""
    response = await request_demo_session(client.http, number, {"Accept-Language": client.language})
    return Client(client.http, _read_access_token(response), client.language)


async def log_in_with_certificate(http: httpx.AsyncClient, number: str) -> Client:
    """Return a client for the person with this IIN, who logs in with a demo certificate."""
    client = Client(http)
    response = await request_certificate_session(http, number, {"Accept-Language": client.language})
    client.token = _read_access_token(response)
    return client


def _read_access_token(response: httpx.Response) -> str:
    if response.is_error:
        raise Answered(response)
    return str(response.json()["token"])
