"""Every response carries the current legal time in the Reglament-Now header."""

from types import SimpleNamespace

import asyncpg
import pytest
from httpx import ASGITransport, AsyncClient

from shared.identity.tokens import create_key_pair, load_public_key
from shared.web.service_app import create_app
from tests.notification.story import utc
from tests.support.stores import FixedClock

PREFIX = "/api/trial/v1"


class UnreachableClock:
    async def now(self) -> None:
        raise asyncpg.ConnectionDoesNotExistError


def build_client(clock: object) -> AsyncClient:
    app = create_app("Trial", "1", PREFIX, load_public_key(create_key_pair()[1]), b"a secret of the tests")
    app.state.node = SimpleNamespace(clock=clock, service=SimpleNamespace(name="trial"))
    return AsyncClient(transport=ASGITransport(app), base_url="http://trial")


class TestLegalTimeHeader:
    @pytest.mark.parametrize(("path", "status"), [("/openapi.json", 200), ("/nowhere", 404)])
    async def test_success_and_error_responses_carry_legal_time(self, path: str, status: int) -> None:
        response = await build_client(FixedClock(utc(11, 25, 4, 10))).get(PREFIX + path)
        assert (response.status_code, response.headers["Reglament-Now"]) == (status, "2019-11-25T04:10:00+00:00")

    async def test_response_omits_legal_time_if_clock_is_unreachable(self) -> None:
        response = await build_client(UnreachableClock()).get(f"{PREFIX}/openapi.json")
        assert (response.status_code, "Reglament-Now" in response.headers) == (200, False)

    async def test_health_route_is_documented_without_legal_time(self) -> None:
        description = (await build_client(FixedClock(utc(11, 25, 4, 10))).get(f"{PREFIX}/openapi.json")).json()
        health = description["paths"][f"{PREFIX}/health"]["get"]["responses"]["200"]
        assert "Reglament-Now" not in health["headers"]
