"""The demo forms its commission even if the procedure is still on its way to the commission service."""

import httpx
import pytest

from reglament.client.client import Answered, Client
from reglament.demo import seed_data
from shared.procedure.editions import load_all_editions
from tests.support.stores import MARCH_2019


async def form_commission(*refusals: str) -> str:
    """Form the commission at a service that first refuses with these error codes."""
    codes, keys = iter(refusals), set()

    def respond(request: httpx.Request) -> httpx.Response:
        if request.method == "GET":
            return httpx.Response(200, json=[])
        keys.add((request.url.path, request.headers["Idempotency-Key"]))
        assert len(keys) == len(dict(keys)), "a retry must keep its key"
        if code := next(codes, None):
            return httpx.Response(422, json={"code": code})
        return httpx.Response(201, json={"id": "formed"})

    procedure = load_all_editions()["karaganda-2019/new-business-ideas"].edition.procedure
    async with httpx.AsyncClient(base_url="http://demo", transport=httpx.MockTransport(respond)) as http:
        return await seed_data.ensure_commission_or_council_exists(
            Client(http), {"secretary": "account"}, procedure, MARCH_2019, members=()
        )


async def test_commission_is_formed_once_its_procedure_has_arrived() -> None:
    assert await form_commission("unknown-provider", "unknown-kind-of-body") == "formed"


async def test_procedure_that_never_arrives_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(seed_data, "PATIENCE", 0)
    with pytest.raises(Answered, match="unknown-provider"):
        await form_commission("unknown-provider")


async def test_other_refusals_are_not_retried() -> None:
    with pytest.raises(Answered, match="forbidden"):
        await form_commission("forbidden")
