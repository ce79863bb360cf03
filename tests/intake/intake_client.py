"""A test client that calls intake's REST API as officials and applicants do, and sample request data."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Any
from uuid import UUID, uuid4

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import FastAPI
from httpx import ASGITransport, AsyncClient, Response
from starlette.types import Receive, Scope, Send
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from reglament.client.client import Client
from reglament.gateway.router import PrefixRouter
from services.intake.main import create_agencies_app
from shared.contracts.commission import ApplicationScheduled, SittingScheduled
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import NewEventRow
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.support.agencies import AGENCIES_API
from tests.support.apis import build_with_borrowed_routes

SECRET = b"a secret of the tests"
PREFIX = "/api/intake/v1"
PROVIDER = "karaganda-region"
IDEAS_PROCEDURE = "karaganda-2019/new-business-ideas"
# Monday 25 November 2019, 10:10 in Almaty (+06:00 then).
MONDAY = datetime(2019, 11, 25, 4, 10, tzinfo=UTC)
RECEIPT_TIME = "2019-11-25T10:05:00+06:00"
IIN = "900101300017"
OTHER_IIN = "900101800019"
BIN = "100140000003"
SAMPLE_PDF = make_sample_scan_pdf("a business plan")
SIGNING_KEY = Ed25519PrivateKey.generate()


def package_body(**overrides: Any) -> dict[str, Any]:
    """Return the request body that registers a paper-only application for a new-business-idea grant."""
    sheets = {"application-form": 2, "identity": 1, "business-plan": 20, "no-tax-arrears": 1}
    return {
        "procedure": IDEAS_PROCEDURE,
        "receipt": RECEIPT_TIME,
        "applicant": {
            "kind": "entrepreneur",
            "number": IIN,
            "name": "Асқар Бейсенов",
            "phone": "+77015550123",
            "email": "askar@example.kz",
            "language": "kk",
        },
        "project": {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000"},
        "consent": True,
        "documents": [{"code": code, "sheets": count} for code, count in sheets.items()],
        **overrides,
    }


def applicant_body(**overrides: Any) -> dict[str, Any]:
    return {**package_body()["applicant"], **overrides}


@dataclass
class IntakeClient:
    """A REST client for intake. Each call states the role in which it is made. The operator is the server's token."""

    client: AsyncClient
    node: ServiceNode
    key: Ed25519PrivateKey
    app: FastAPI
    accounts: dict[Role, UUID] = field(default_factory=lambda: {Role.OPERATOR: SERVER_TOKEN_ACCOUNT})

    @classmethod
    @asynccontextmanager
    async def connect(cls, app: FastAPI, node: ServiceNode) -> AsyncIterator[IntakeClient]:
        """Yield a client that reaches this app and, below its own prefix, the agencies' API of the same node."""
        key = app.state.authenticator.key
        get_agencies_app = cache(lambda: build_with_borrowed_routes(create_agencies_app, node, key, app.state.secret))

        async def call_agencies_app(scope: Scope, receive: Receive, send: Send) -> None:
            await get_agencies_app()(scope, receive, send)

        router = ProxyHeadersMiddleware(PrefixRouter({AGENCIES_API: call_agencies_app}, app))  # as under Uvicorn
        async with AsyncClient(transport=ASGITransport(router), base_url="http://intake") as client:
            yield cls(client, node, key, app)

    @property
    def operator(self) -> Client:
        """The public API's client with an operator's token."""
        return self.make_client(Role.OPERATOR, None)

    def make_client(self, role: Role, provider: str | None = PROVIDER, account: UUID | None = None) -> Client:
        return Client(self.client, self.auth_headers(role, provider, account)["Authorization"].removeprefix("Bearer "))

    async def create_official(self, number: str, *grants: AccountRoleGrant) -> UUID:
        """Open an official's account."""
        body = {"number": number, "name": "Official", "grants": [grant.model_dump(mode="json") for grant in grants]}
        response = await self.post("/accounts", body | {"same_person": True}, Role.OPERATOR, provider=None)
        assert response.status_code == 201, response.text
        return UUID(response.json()["id"])

    def auth_headers(self, role: Role, provider: str | None = PROVIDER, account: UUID | None = None) -> dict[str, str]:
        account_id = account or self.accounts.setdefault(role, uuid4())
        grants = (AccountRoleGrant(role=role, provider=provider),)
        token = issue_token(self.key, account=account_id, grants=grants, language="kk", lifetime=timedelta(minutes=5))
        return {"Authorization": f"Bearer {token}"}

    async def post(
        self,
        path: str,
        body: Any = None,
        role: Role = Role.CHANCELLERY,
        *,
        provider: str | None = PROVIDER,
        account: UUID | None = None,
        language: str = "en",
        **headers: str,
    ) -> Response:
        request_headers = {"Idempotency-Key": str(uuid4()), "Accept-Language": language}
        request_headers |= self.auth_headers(role, provider, account) | {
            k.replace("_", "-"): v for k, v in headers.items()
        }
        return await self.client.post(PREFIX + path, json=body or {}, headers=request_headers)

    async def get(
        self,
        path: str,
        role: Role = Role.CHANCELLERY,
        *,
        provider: str | None = PROVIDER,
        account: UUID | None = None,
        language: str = "en",
        **params: str,
    ) -> Response:
        headers = self.auth_headers(role, provider, account) | {"Accept-Language": language}
        return await self.client.get(PREFIX + path, headers=headers, params=params)

    async def upload(self, content: bytes, number: str = IIN) -> Response:
        headers = self.auth_headers(Role.CHANCELLERY) | {"Idempotency-Key": str(uuid4()), "Accept-Language": "en"}
        files = {"file": ("plan.pdf", content, "application/pdf")}
        return await self.client.post(f"{PREFIX}/documents", data={"number": number}, files=files, headers=headers)

    async def register_application(self, **overrides: Any) -> str:
        """Register an application and return its id. A name that differs from the account's is confirmed."""
        response = await self.post("/applications", package_body(**{"same_person": True, **overrides}))
        assert response.status_code == 201, response.text
        return str(response.json()["id"])

    async def receive_scheduled_events(self, application: UUID, *members: UUID) -> None:
        """Store the events that the commission publishes when it puts the application on an agenda."""
        sitting, body = uuid4(), uuid4()
        common_fields = {"body": body, "starts_at": MONDAY, "place": "3", "happened_at": MONDAY}
        events = {
            sitting: SittingScheduled(agenda=(application,), members=members, **common_fields),
            application: ApplicationScheduled(sitting=sitting, **common_fields),
        }
        rows = [
            NewEventRow(
                uuid4(), f"commission:{s}", 1, str(s), f.name(), f.model_dump_json(), "{}", MONDAY, "commission"
            )
            for s, f in events.items()
        ]
        async with self.node.store.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, rows)

    async def get_application(self, application: str) -> dict[str, Any]:
        response = await self.get(f"/applications/{application}")
        assert response.status_code == 200, response.text
        data: dict[str, Any] = response.json()
        return data

    async def get_events(self, application: str) -> list[dict[str, Any]]:
        response = await self.get(f"/applications/{application}/facts", Role.AUDITOR, provider=None)
        data: list[dict[str, Any]] = response.json()
        return data


async def count_events(counter: IntakeClient, event_type: str) -> int:
    return int(await counter.node.store.pool.fetchval("select count(*) from events where type = $1", event_type))
