"""An OpenID provider for tests, and a portal that exchanges its ID tokens with Authlib, a client that we did not write."""

import asyncio
import time
from dataclasses import dataclass, field
from io import BytesIO
from typing import Any

import httpx
from authlib.integrations.requests_client import OAuth2Session
from joserfc import jwt
from joserfc.jwk import ECKey, OKPKey, RSAKey
from requests import PreparedRequest, Response
from requests.adapters import HTTPAdapter

from reglament.client.client import Client
from tests.support.agencies import AGENCIES_API, AddedAgency, add_agency

ISSUER, AUDIENCE = "https://id.example.kz", "citizens-portal"
EXCHANGE_FORM = {
    "grant_type": "urn:ietf:params:oauth:grant-type:token-exchange",
    "subject_token_type": "urn:ietf:params:oauth:token-type:id_token",
}


@dataclass
class IdentityProvider:
    key: ECKey | OKPKey | RSAKey = field(default_factory=lambda: ECKey.generate_key("P-256", auto_kid=True))
    algorithm: str = "ES256"

    @property
    def key_set(self) -> dict[str, Any]:
        return {"keys": [self.key.as_dict(private=False)]}

    def issue_id_token(self, number: str, header: dict[str, Any] | None = None, **claims: Any) -> str:
        """Return an ID token for this IIN. A claim or header field that is given as None is left out."""
        now = int(time.time())
        standard = {"iss": ISSUER, "aud": AUDIENCE, "sub": "user-1", "iat": now, "exp": now + 600}
        payload = _drop_none(standard | {"iin": number, "name": "Асқар Бейсенов"} | claims)
        header = _drop_none({"alg": self.algorithm, "kid": self.key.kid} | (header or {}))
        return jwt.encode(header, payload, self.key, algorithms=[self.algorithm])


def _drop_none(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


class _ForwardingAdapter(HTTPAdapter):
    """Sends Authlib's requests through a test's client, which may be connected directly to an application."""

    def __init__(self, http: httpx.AsyncClient) -> None:
        super().__init__()
        self.http, self.loop = http, asyncio.get_running_loop()

    def send(self, request: PreparedRequest, *_: Any, **__: Any) -> Response:
        sending = self.http.request(request.method, request.url, headers=dict(request.headers), content=request.body)
        received, response = asyncio.run_coroutine_threadsafe(sending, self.loop).result(), Response()
        response.status_code, response.raw = received.status_code, BytesIO(received.content)
        return response


@dataclass
class Portal:
    agency: AddedAgency
    provider: IdentityProvider

    async def exchange(self, id_token: str, **parameters: str) -> dict[str, Any]:
        """Return the token response. Raises Authlib's OAuthError for a refusal."""
        agency, http = self.agency, self.agency.operator.http
        url, form = str(http.base_url.join(f"{AGENCIES_API}/token")), EXCHANGE_FORM | {"subject_token": id_token}
        with OAuth2Session(agency.name, agency.client_secret) as session:
            session.mount(url, _ForwardingAdapter(http))
            return dict(await asyncio.to_thread(session.fetch_token, url, **form | parameters))

    async def log_in(self, number: str, **claims: Any) -> Client:
        """Return a client with which the portal acts for the user who has this IIN."""
        issued = await self.exchange(self.provider.issue_id_token(number, **claims))
        return Client(self.agency.operator.http, issued["access_token"], "en")


async def add_portal(operator: Client, **settings: Any) -> Portal:
    provider = IdentityProvider()
    connection = {"title": "Citizens' portal", "issuer": ISSUER, "audience": AUDIENCE, "keys": provider.key_set}
    return Portal(await add_agency(operator, "portal", **connection | settings), provider)
