"""Creates officials and logs them in."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import uuid4

from httpx import Response

from shared.identity.roles import Role
from shared.identity.tokens import Caller, verify_token
from tests.intake.intake_client import IIN, PREFIX, IntakeClient

PASSWORD = "қысқа емес құпиясөз"
EXECUTOR_GRANT = {"role": "executor", "provider": "karaganda-region"}
NEW_PASSWORD = "тағы бір құпиясөз"
HEAD_GRANT = {"role": "head", "provider": "karaganda-region"}


async def log_in(counter: IntakeClient, number: str = IIN, password: str = PASSWORD) -> Response:
    body = {"number": number, "password": password}
    return await counter.client.post(f"{PREFIX}/sessions", json=body, headers={"Accept-Language": "en"})


@dataclass
class Device:
    """A simulated browser that holds an access token and a refresh token (`renewal`)."""

    counter: IntakeClient
    token: str = ""
    renewal: str = ""
    browser: str = "python-httpx/0.28"

    async def log_in(self, number: str = IIN, password: str = PASSWORD) -> Response:
        return self._store_tokens(await self._post("/sessions", {"number": number, "password": password}))

    async def renew(self, renewal: str | None = None) -> Response:
        return self._store_tokens(await self._post("/sessions/renewals", {"renewal": renewal or self.renewal}))

    async def end(self, session: str = "current") -> Response:
        return await self._post(f"/sessions/{session}/end")

    async def change_password(self, old: str = PASSWORD, new: str = NEW_PASSWORD) -> Response:
        return await self._post("/accounts/me/password", {"old": old, "new": new})

    async def list_sessions(self) -> list[dict[str, Any]]:
        response = await self.counter.client.get(f"{PREFIX}/sessions", headers=self._headers())
        assert response.status_code == 200, response.text
        items: list[dict[str, Any]] = response.json()
        return items

    @property
    def caller(self) -> Caller:
        return verify_token(self.counter.key.public_key(), self.token)

    async def advance_time(self, **duration: float) -> None:
        """Simulate the passing of time by making all sessions older."""
        query = "update sessions set since = since - $1::interval, used = used - $1::interval"
        await self.counter.node.store.pool.execute(query, timedelta(**duration))

    async def _post(self, path: str, body: Any = None) -> Response:
        headers = self._headers() | {"Idempotency-Key": str(uuid4())}
        return await self.counter.client.post(PREFIX + path, json=body, headers=headers)

    def _headers(self) -> dict[str, str]:
        base_headers = {"Accept-Language": "en", "User-Agent": self.browser}
        return base_headers | ({"Authorization": f"Bearer {self.token}"} if self.token else {})

    def _store_tokens(self, response: Response) -> Response:
        if response.is_success:
            self.token, self.renewal = response.json()["token"], response.json()["renewal"]
        return response


async def create_official(counter: IntakeClient, number: str = IIN) -> str:
    body = {"number": number, "name": "Ерлан Ахметов", "password": PASSWORD, "grants": [EXECUTOR_GRANT]}
    return str((await counter.post("/accounts", body, Role.OPERATOR, provider=None)).json()["id"])


async def log_in_new_device(counter: IntakeClient, number: str = IIN, **device_fields: str) -> Device:
    device = Device(counter, **device_fields)
    assert (await device.log_in(number)).status_code == 200
    return device
