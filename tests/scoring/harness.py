"""Test harness for the scoring service: HTTP calls as evaluator, evaluated body or reporter, on a real event store."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from httpx import ASGITransport, AsyncClient, Response

from services.scoring import main
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store.vault import DisabledKeyVault
from tests.support.apis import build_with_borrowed_routes
from tests.support.stores import FixedClock
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.warm_stores import WarmStores

API_PREFIX = "/api/scoring/v1"
SIGNING_KEY = Ed25519PrivateKey.generate()
APRIL_2023 = datetime(2023, 4, 3, 5, tzinfo=UTC)
"""Monday 3 April 2023, 11:00 in Almaty (UTC+6)."""
HEALTH_DEPARTMENT = {"kk": "Денсаулық сақтау басқармасы", "ru": "Управление здравоохранения", "en": "Health department"}
EDUCATION_DEPARTMENT = {"kk": "Білім басқармасы", "ru": "Управление образования", "en": "Education department"}
BODY_NAMES_BY_BIN = {"990140000384": HEALTH_DEPARTMENT, "990240000398": EDUCATION_DEPARTMENT}
Json = dict[str, Any]


@dataclass
class ScoringHarness:
    """A running scoring service with test helpers. `evaluation` is the id of the evaluation under test."""

    node: ServiceNode
    http: AsyncClient
    clock: FixedClock
    accounts: dict[Role, UUID] = field(default_factory=dict)
    body: str = ""
    evaluation: str = ""

    # -- access tokens

    def token(self, role: Role, **scope: Any) -> str:
        return self.token_with_grants(AccountRoleGrant(role=role, **scope))

    def token_with_grants(self, *grants: AccountRoleGrant) -> str:
        """Issue a token for one account that holds all these grants."""
        account = self.accounts.setdefault(grants[0].role, uuid4())
        return issue_token(SIGNING_KEY, account=account, grants=grants, language="en", lifetime=timedelta(minutes=10))

    @property
    def evaluator_token(self) -> str:
        return self.token(Role.EVALUATOR)

    @property
    def body_token(self) -> str:
        return self.token(Role.EVALUATED_BODY, body=UUID(self.body))

    @property
    def auditor_token(self) -> str:
        return self.token(Role.AUDITOR)

    def reporter_token(self, organisation: str) -> str:
        return self.token(Role.REPORTER, body=UUID(self.body), provider=organisation)

    # -- HTTP requests

    async def send(self, token: str, path: str, body: Any = None, method: str = "POST", **options: Any) -> Response:
        headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid4()), "Accept-Language": "en"}
        headers |= options.pop("headers", {})
        return await self.http.request(method, f"{API_PREFIX}{path}", json=body, headers=headers, **options)

    async def send_ok(self, token: str, path: str, body: Any = None, **options: Any) -> Json:
        """Send a command that must succeed and return its JSON. Retry while the read model catches up."""
        deadline = asyncio.get_running_loop().time() + TEST_TIMEOUT_SECONDS
        while True:
            response = await self.send(token, path, body, **options)
            if "Retry-After" not in response.headers or asyncio.get_running_loop().time() > deadline:
                assert response.is_success, response.text
                result: Json = response.json()
                return result
            await asyncio.sleep(0.01)

    async def get(self, path: str, token: str | None = None, **params: Any) -> Any:
        response = await self.send(token or self.evaluator_token, path, method="GET", params=params)
        assert response.is_success, response.text
        return response.json()

    async def list_event_authors(self, organisation: str) -> list[tuple[str, str | None]]:
        """Return the role and provider recorded with each event of this organisation."""
        rows = await self.node.store.read_stream(f"organisation:{self.evaluation}:{organisation}")
        metas = [json.loads(row.meta) for row in rows]
        return [(meta["role"], meta.get("provider")) for meta in metas]

    async def expect_refusal(self, token: str, path: str, body: Any = None, *, code: str, method: str = "POST") -> Json:
        deadline = asyncio.get_running_loop().time() + TEST_TIMEOUT_SECONDS
        while (response := await self.send(token, path, body, method)).headers.get("Retry-After"):
            assert asyncio.get_running_loop().time() < deadline
            await asyncio.sleep(0.01)
        payload: Json = response.json()
        assert (payload.get("code"), response.is_error) == (code, True), response.text
        return payload

    # -- steps of an evaluation

    def path(self, *more: str) -> str:
        return "/".join([f"/evaluations/{self.evaluation}", *more])

    async def open_evaluation(
        self, part: str = "state-institutions", period: int = 2022, bin: str = "990140000384"
    ) -> None:
        registration = {"bin": bin, "name": BODY_NAMES_BY_BIN[bin], "kind": "local-executive-body"}
        self.body = (await self.send_ok(self.evaluator_token, "/bodies", registration))["id"]
        request = {"body": self.body, "period": period, "part": part}
        self.evaluation = (await self.send_ok(self.evaluator_token, "/evaluations", request))["id"]

    async def report(self, bin: str, *facts: Json, token: str | None = None, **other: Any) -> Json:
        payload = {
            "name": f"Organisation {bin}",
            "kind": "state-institution",
            "region": "KZ-35",
            "facts": facts,
            **other,
        }
        return await self.send_ok(token or self.evaluator_token, self.path("organisations", bin), payload)

    async def close_and_compute(self) -> None:
        await self.send_ok(self.evaluator_token, self.path("closing"))
        await self.send_ok(self.evaluator_token, self.path("computation"))

    async def advance_to_sent(self) -> None:
        await self.close_and_compute()
        await self.send_ok(self.evaluator_token, self.path("sending"))

    async def advance_to_approved(self) -> Json:
        """Send the sheet, agree to it as the body, and approve it."""
        await self.advance_to_sent()
        await self.send_ok(self.body_token, self.path("agreement"))
        return await self.approve()

    async def approve(self) -> Json:
        digest = (await self.get_evaluation())["to_sign"]["digest"]
        return await self.send_ok(self.evaluator_token, self.path("approval"), {"digest": digest})

    async def get_evaluation(self) -> Json:
        data: Json = await self.get(self.path())
        return data

    async def get_sheet(self, **params: Any) -> Json:
        """Return the sheet once it includes every reported fact."""
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while True:
                data: Json = await self.get(self.path("sheet"), **params)
                if not data["behind"]:
                    return data
                await asyncio.sleep(0.01)

    async def list_published_events(self, kind: str) -> list[Json]:
        """Return the payloads of the evaluation's integration events of this type, in order."""
        rows = sorted(
            await self.node.store.read_integration_events_for_subjects([self.evaluation]), key=lambda r: r.version
        )
        return [json.loads(r.data) for r in rows if r.type == kind]


@asynccontextmanager
async def start_scoring(warm_stores: WarmStores) -> AsyncIterator[ScoringHarness]:
    async with warm_stores.lend("scoring") as store:
        clock = FixedClock(APRIL_2023)
        node = main.build(store, DisabledKeyVault(), clock)
        await node.start()
        app = build_with_borrowed_routes(main.app, node, SIGNING_KEY.public_key(), b"a secret of the tests")
        try:
            async with AsyncClient(transport=ASGITransport(app), base_url="http://test", timeout=60) as http:
                yield ScoringHarness(node, http, clock)
        finally:
            await node.stop()


# -- facts


def make_fact(kind: str, source: str | None = "No. 1", **payload: Any) -> Json:
    about = {"fact": kind, "date": "2023-02-01"}
    where = {"source": {"kind": "document", "reference": source}} if source else {}
    return {**about, **where, **payload}


def net_result_fact(year: int, amount: str | None, **other: Any) -> Json:
    return make_fact("net-result", year=year, amount=amount, **other)


def audits_fact(norm: str, *violations: int, **other: Any) -> Json:
    """Return an audits fact with one audit for each violation count. No counts means that the norm was not audited."""
    return make_fact("audits", norm=norm, audits=[{"on": "2022-09-15", "violations": v} for v in violations], **other)


def objects_fact(passporting: int = 0) -> Json:
    return make_fact("objects", inventory=0, passporting=passporting, revaluation=0)


def complete_facts(now: str = "100.00", before: str = "50.00") -> list[Json]:
    """Return all facts required of a state institution, with values that earn the maximum points."""
    norms = [audits_fact(norm, 0) for norm in ("areas", "cars", "telephones-furniture")]
    return [net_result_fact(2022, now), net_result_fact(2021, before), *norms, objects_fact()]
