"""Every service that keeps an access log lets the auditor read it."""

from collections.abc import Callable
from datetime import timedelta
from uuid import uuid4

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import FastAPI
from httpx import ASGITransport, AsyncClient

from deploy.postgres.embedded import EmbeddedPostgres
from services.commission import main as commission
from services.expertise import main as expertise
from services.notification import main as notification
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store import access_log
from shared.web.operations.access_log import describe_data_read_by_route
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault

KEY = Ed25519PrivateKey.generate()
SECRET = b"a secret of the tests"
APPS: dict[str, tuple[Callable[..., ServiceNode], Callable[..., FastAPI]]] = {
    "expertise": (expertise.build, expertise.app),
    "commission": (commission.build, commission.app),
    "notification": (notification.build, notification.create_notification_app),
}


class TestAccessLogRoute:
    @pytest.mark.parametrize("service", APPS)
    async def test_auditor_can_read_access_log_but_operator_cannot(
        self, postgres: EmbeddedPostgres, service: str
    ) -> None:
        store, vault = await open_empty_store(postgres, service), await open_empty_vault(postgres)
        official, applications = uuid4(), [uuid4(), uuid4()]
        await access_log.record_personal_data_access(store.pool, official, applications, "/somewhere/{application}")
        build, app = APPS[service]
        service_app = app(build(store, vault, FixedClock()), KEY.public_key(), SECRET)
        async with AsyncClient(transport=ASGITransport(service_app), base_url="http://test") as client:
            path = f"/api/{service}/v1/openings"
            first = (await client.get(path, headers=build_auth_headers(Role.AUDITOR), params={"limit": 1})).json()
            rest = (
                await client.get(path, headers=build_auth_headers(Role.AUDITOR), params={"cursor": first["next"]})
            ).json()
            refused = await client.get(path, headers=build_auth_headers(Role.OPERATOR))
            second = await client.get(
                path, headers=build_auth_headers(Role.AUDITOR), params={"subject": str(applications[1])}
            )
        entries = [(o["account"], o["subject"], o["route"]) for o in first["items"] + rest["items"]]
        assert entries == [(str(official), str(a), "/somewhere/{application}") for a in applications]
        assert (rest["next"], refused.status_code) == (None, 403)
        assert [o["subject"] for o in second.json()["items"]] == [str(applications[1])]
        await store.close()
        await vault.pool.close()


@pytest.mark.parametrize(
    ("route", "what"),
    [
        ("WEBSOCKET /live", "live updates on an open page"),
        ("/api/commission/v1/contracts/{application}/scan", "the contract"),
        ("/api/commission/v1/results/{application}/papers/{paper}", "a printable document"),
        ("/api/intake/v1/papers/codes/{code}/file", "a document opened by its code"),
        ("/api/intake/v1/applications/{application}/people/repeated", "the list of people"),
        ("/somewhere/{application}", "other data"),
    ],
)
def test_access_log_describes_routes_in_plain_words(route: str, what: str) -> None:
    assert describe_data_read_by_route(route, "en") == what


def build_auth_headers(role: Role) -> dict[str, str]:
    token = issue_token(
        KEY, account=uuid4(), grants=(AccountRoleGrant(role=role),), language="kk", lifetime=timedelta(minutes=5)
    )
    return {"Authorization": f"Bearer {token}"}
