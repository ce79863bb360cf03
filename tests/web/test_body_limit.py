"""Every route bounds its body before it parses it."""

import json
import tracemalloc
from collections.abc import AsyncIterator
from datetime import timedelta
from typing import Annotated, Any
from uuid import uuid4

import pytest
from fastapi import APIRouter, Depends, FastAPI, Request, UploadFile
from httpx import ASGITransport, AsyncClient
from hypothesis import given
from hypothesis import strategies as st
from pydantic import AfterValidator, Field
from starlette.types import Message, Receive, Scope, Send

from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import create_key_pair, issue_token, load_private_key, load_public_key
from shared.web.access import allow_anyone, allow_roles
from shared.web.body_bounds import derive_size_bounds_from_schema
from shared.web.body_limit import BYTES_PER_MEGABYTE, BodyLimitMiddleware, declare_upload_size_limit
from shared.web.commands import Command
from shared.web.service_app import create_app

LARGE_BODY_BYTES = 20 * BYTES_PER_MEGABYTE
PRIVATE_PEM, PUBLIC_PEM = create_key_pair()
validated_names: list[str] = []
router = APIRouter()


def record_validation(name: str) -> str:
    validated_names.append(name)
    return name


class Item(Command):
    name: Annotated[str, Field(max_length=20), AfterValidator(record_validation)]


class Basket(Command):
    note: str = ""
    items: tuple[Item, ...] = Field((), max_length=200)
    answers: dict[str, int] | None = None


@router.post("/items", dependencies=[Depends(allow_anyone)])
async def take_item(item: Item) -> None: ...


@router.post("/baskets", dependencies=[Depends(allow_anyone)])
async def take_basket(basket: Basket) -> None: ...


@router.post("/guarded", dependencies=[Depends(allow_roles(Role.OPERATOR))])
async def take_guarded_item(item: Item) -> None: ...


@router.post("/files", dependencies=[Depends(allow_anyone)], openapi_extra=declare_upload_size_limit(20))
async def take_file(file: UploadFile) -> None: ...


@pytest.fixture(scope="module")
def api() -> FastAPI:
    api = create_app("Bounds", "1", "/api/bounds/v1", load_public_key(PUBLIC_PEM), b"secret")
    api.include_router(router)
    return api


@pytest.fixture
async def client(api: FastAPI) -> AsyncIterator[AsyncClient]:
    validated_names.clear()
    async with AsyncClient(
        transport=ASGITransport(api), base_url="http://x", headers={"Accept-Language": "en"}
    ) as http:
        yield http


class TestSizeLimit:
    async def test_limit_follows_from_the_model_and_is_stated_in_openapi(
        self, api: FastAPI, client: AsyncClient
    ) -> None:
        assert api.openapi()["paths"]["/items"]["post"]["x-max-body-bytes"] == 3000
        headers = {"Content-Type": "application/json"}
        fitting, longer = (b'{"name": "a"}'.ljust(size) for size in (3000, 3001))
        assert (await client.post("/items", content=fitting, headers=headers)).status_code == 200
        refused = await client.post("/items", content=longer, headers=headers)
        assert (refused.status_code, refused.json()["detail"]) == (413, "At most 0.003 MB can be sent.")

    @given(st.lists(st.text(max_size=20), max_size=200))
    def test_valid_body_fits_however_it_is_escaped_and_indented(self, names: list[str]) -> None:
        schema = Basket.model_json_schema()
        bounds = derive_size_bounds_from_schema(schema["properties"]["items"], schema["$defs"])
        longest = [{"name": name.ljust(20, "😀")} for name in (names + [""] * 200)[:200]]
        assert len(json.dumps(longest, indent=8)) <= bounds.max_bytes < BYTES_PER_MEGABYTE


class TestWorkLimit:
    async def test_length_of_a_list_is_checked_before_its_items(self, client: AsyncClient) -> None:
        refused = await client.post("/baskets", json={"items": [{"name": "a"}] + [{}] * 200_000})
        assert [error["pointer"] for error in refused.json()["errors"]] == ["/items"]
        assert validated_names == []

    async def test_longest_allowed_list_is_accepted(self, client: AsyncClient) -> None:
        assert (await client.post("/baskets", json={"items": [{"name": "a"}] * 200})).status_code == 200

    async def test_mapping_without_a_stated_maximum_is_bounded(self, client: AsyncClient) -> None:
        refused = await client.post("/baskets", json={"answers": dict.fromkeys(range(50_000), "")})
        assert [error["pointer"] for error in refused.json()["errors"]] == ["/answers"]

    async def test_many_unknown_fields_are_reported_without_validation(self, client: AsyncClient) -> None:
        refused = await client.post("/baskets", json={"items": [{"name": "a"} | dict.fromkeys("bcd")] * 200})
        assert (refused.status_code, len(refused.json()["errors"])) == (422, 100)
        assert refused.json()["errors"][0]["pointer"] == "/items/0/b"
        assert validated_names == []

    async def test_only_the_first_hundred_mistakes_are_reported(self, client: AsyncClient) -> None:
        refused = await client.post("/baskets", json={"items": [{}] * 200})
        assert [error["pointer"] for error in refused.json()["errors"]] == [f"/items/{n}/name" for n in range(100)]

    @pytest.mark.parametrize("levels", [40, 900, 100_000])
    async def test_deep_nesting_is_named_as_the_cause(self, client: AsyncClient, levels: int) -> None:
        body = b'{"note": ' + b"[" * levels + b"]" * levels + b"}"
        refused = await client.post("/baskets", content=body, headers={"Content-Type": "application/json"})
        assert (refused.status_code, refused.json()["errors"][0]["code"]) == (400, "nested-too-deeply")

    async def test_brackets_and_commas_in_a_text_are_not_counted(self, client: AsyncClient) -> None:
        assert (await client.post("/baskets", json={"note": "[{," * 1000})).status_code == 200


class TestAnonymousCaller:
    async def test_body_is_parsed_only_for_a_caller_with_a_token(
        self, client: AsyncClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        parsed: list[Any] = []

        async def parse_and_record(request: Request) -> Any:
            parsed.append(json.loads(await request.body()))
            return parsed[-1]

        monkeypatch.setattr(Request, "json", parse_and_record)
        assert (await client.post("/guarded", json={"name": "anonymous"})).status_code == 401
        grants = (AccountRoleGrant(role=Role.OPERATOR),)
        token = issue_token(
            load_private_key(PRIVATE_PEM), account=uuid4(), grants=grants, language="en", lifetime=timedelta(minutes=5)
        )
        accepted = await client.post("/guarded", json={"name": "known"}, headers={"Authorization": f"Bearer {token}"})
        assert (accepted.status_code, parsed) == (200, [{"name": "known"}])


async def receive_large_body() -> Message:
    return {"type": "http.request", "body": bytes(LARGE_BODY_BYTES)}


async def discard_response(_: Message) -> None: ...


class TestLargeBody:
    async def test_large_body_is_freed_once_the_route_releases_it(self, api: FastAPI) -> None:
        allocated_bytes: list[int] = []

        async def app(scope: Scope, receive: Receive, _: Send) -> None:
            assert len((await receive())["body"]) == LARGE_BODY_BYTES
            allocated_bytes.append(tracemalloc.get_traced_memory()[0])
            scope["state"]["body"] = b""
            allocated_bytes.append(tracemalloc.get_traced_memory()[0])

        tracemalloc.start()
        try:
            scope = {"type": "http", "method": "POST", "path": "/files", "headers": []}
            await BodyLimitMiddleware(app, api)(scope, receive_large_body, discard_response)
        finally:
            tracemalloc.stop()
        before, after = allocated_bytes
        assert (before // LARGE_BODY_BYTES, after // LARGE_BODY_BYTES) == (1, 0)
