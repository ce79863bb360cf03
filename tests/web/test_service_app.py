"""The HTTP behaviour that all services share, tested on a small sample service."""

import io
import json
import logging
import re
from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime, timedelta
from typing import Annotated, Any
from uuid import UUID, uuid4

import asyncpg
import pytest
from fastapi import APIRouter, Depends, FastAPI, UploadFile, WebSocket
from httpx import ASGITransport, AsyncClient, Response
from hypothesis import given
from hypothesis import strategies as st
from pydantic import AfterValidator, BaseModel, ConfigDict, Field

from shared.identity.digests import compute_keyed_digest
from shared.identity.number import parse_iin
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller, create_key_pair, issue_token, load_private_key, load_public_key
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.refusal import ProcedureStepNotOpenYet
from shared.telemetry.correlation import get_current_correlation_id
from shared.telemetry.log import JsonLinesFormatter, log
from shared.telemetry.tracing import current_traceparent
from shared.web.access import allow_anyone, allow_roles, find_routes_without_access_rule
from shared.web.body_limit import declare_upload_size_limit
from shared.web.etag import ExpectedVersions, format_etag, require_expected_version
from shared.web.idempotency import (
    allow_without_idempotency_key,
    find_routes_without_idempotency_key,
    require_idempotency_key,
)
from shared.web.service_app import create_app

PREFIX = "/api/trial/v1"
PRIVATE_PEM, PUBLIC_PEM = create_key_pair()
ACCOUNT = UUID("5b1c1f6e-0000-4000-8000-000000000001")

Executor = Annotated[Caller, Depends(allow_roles(Role.EXECUTOR, Role.HEAD))]
Key = Annotated[IdempotencyKey, Depends(require_idempotency_key)]
router = APIRouter(prefix=PREFIX)


class Order(BaseModel):
    model_config = ConfigDict(extra="forbid")

    applicant: Annotated[str, AfterValidator(parse_iin)]
    amount: int = Field(ge=1)


class Kept(BaseModel):
    scope: str
    key: str
    digest: str


@router.post("/cases/{case}/orders")
async def give_order(case: int, order: Order, caller: Executor, key: Key) -> Kept:
    caller.require_service_provider_role(Role.EXECUTOR, provider="karaganda")
    return Kept(scope=key.scope, key=key.key, digest=key.body_digest)


@router.post("/documents", openapi_extra=declare_upload_size_limit(25))
async def take_document(file: UploadFile, caller: Executor, key: Key) -> Kept:
    assert len(await file.read()) == file.size
    return Kept(scope=key.scope, key=key.key, digest=key.body_digest)


@router.get("/cases", dependencies=[Depends(allow_anyone)])
async def list_cases(cursor: Cursor = None, limit: PageSize = 2) -> Page[int]:
    start = decode_cursor(cursor, tuple[int])[0] if cursor else 0
    items = [number for number in range(1, 6) if number > start][:limit]
    return Page(items=items, next=encode_cursor(items[-1]) if items and items[-1] < 5 else None)


@router.post("/cases", dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)])
async def open_case() -> None: ...


@router.put("/case", dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)])
async def replace_case(expected: ExpectedVersions) -> None:
    require_expected_version(expected, 7)


@router.get("/fails/{how}", dependencies=[Depends(allow_anyone)])
async def fail(how: str) -> dict[str, str]:
    errors: dict[str, Exception] = {
        "not-open": ProcedureStepNotOpenYet(paragraph="§5.2"),
        "connection": asyncpg.ConnectionDoesNotExistError(),
        "refused": ConnectionRefusedError(),
        "nul": asyncpg.CharacterNotInRepertoireError(),
    }
    raise errors.get(how) or RuntimeError("IIN 900101300017 of a person")


@router.post("/searches", dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)])
async def search_names(search: dict[str, list[str]]) -> None:
    raise asyncpg.CharacterNotInRepertoireError


@router.get("/context", dependencies=[Depends(allow_anyone)])
async def tell_context() -> dict[str, str | None]:
    return {"trace": current_traceparent(), "correlation": str(get_current_correlation_id())}


def make_app() -> FastAPI:
    app = create_app("Trial", "1", PREFIX, load_public_key(PUBLIC_PEM), b"secret")
    app.include_router(router)
    return app


@pytest.fixture
async def client() -> AsyncIterator[AsyncClient]:
    async with AsyncClient(transport=ASGITransport(make_app()), base_url="http://trial") as client:
        yield client


@pytest.fixture
def log_output() -> Iterator[io.StringIO]:
    stream = io.StringIO()
    handler = logging.StreamHandler(stream)
    handler.setFormatter(JsonLinesFormatter())
    logger = logging.getLogger("reglament")
    logger.addHandler(handler)
    logger.setLevel(logging.INFO)
    yield stream
    logger.removeHandler(handler)


def build_auth_headers(role: Role = Role.EXECUTOR, provider: str = "karaganda", minutes: int = 5) -> dict[str, str]:
    grants = (AccountRoleGrant(role=role, provider=provider),)
    lifetime = timedelta(minutes=minutes)
    token = issue_token(load_private_key(PRIVATE_PEM), account=ACCOUNT, grants=grants, language="kk", lifetime=lifetime)
    return {"Authorization": f"Bearer {token}"}


def assert_problem(response: Response, status: int, code: str) -> dict[str, object]:
    body: dict[str, object] = response.json()
    assert (response.status_code, body["code"], body["status"]) == (status, code, status)
    assert response.headers["content-type"] == "application/problem+json"
    assert body["type"] == f"urn:reglament:problem:{code}"
    assert body["fix"]
    assert response.headers["content-language"] in ("kk", "ru", "en")
    return body


ORDERS_URL = f"{PREFIX}/cases/3/orders"
ORDER = {"applicant": "900101300017", "amount": 5}


class TestIdempotencyKey:
    async def test_idempotency_key_is_scoped_to_account_and_route(self, client: AsyncClient) -> None:
        response = await client.post(ORDERS_URL, json=ORDER, headers={**build_auth_headers(), "Idempotency-Key": "k-1"})
        assert response.json()["scope"] == f"{ACCOUNT} POST {PREFIX}/cases/3/orders"
        assert response.json()["key"] == compute_keyed_digest(
            b"secret", "k-1"
        )  # hashed, because it may contain a person's IIN

    async def test_idempotency_key_may_be_quoted(self, client: AsyncClient) -> None:
        response = await client.post(
            ORDERS_URL, json=ORDER, headers={**build_auth_headers(), "Idempotency-Key": '"k-1"'}
        )
        assert response.json()["key"] == compute_keyed_digest(b"secret", "k-1")

    async def test_body_digest_changes_only_with_the_body(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k-1"}
        bodies = (ORDER, ORDER, {**ORDER, "amount": 6})
        digests = [(await client.post(ORDERS_URL, json=body, headers=headers)).json()["digest"] for body in bodies]
        assert digests[0] == digests[1] != digests[2]

    async def test_a_file_sent_again_with_another_boundary_has_the_same_digest(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k-1"}
        files = [b"%PDF" * 500_000, b"%PDF" * 500_000, b"%PDF" * 500_001]
        responses = [await client.post(f"{PREFIX}/documents", files={"file": file}, headers=headers) for file in files]
        digests = [response.json()["digest"] for response in responses]
        assert digests[0] == digests[1] != digests[2]


class TestAuthorization:
    async def test_anonymous_caller_gets_401(self, client: AsyncClient) -> None:
        response = await client.post(ORDERS_URL, json=ORDER, headers={"Idempotency-Key": "k"})
        assert_problem(response, 401, "unauthenticated")
        assert response.headers["www-authenticate"] == "Bearer"

    @pytest.mark.parametrize(
        ("path", "sent"),
        [("/cases/3/orders", {"json": ORDER}), ("/cases/x/orders", {"content": b"{"}), ("/documents", {"json": {}})],
        ids=["without a key", "with a broken body", "with another type"],
    )
    async def test_anonymous_caller_gets_401_before_validation_errors(
        self, client: AsyncClient, path: str, sent: dict[str, Any]
    ) -> None:
        assert_problem(await client.post(f"{PREFIX}{path}", **sent), 401, "unauthenticated")

    async def test_expired_token_has_its_own_error_code(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(minutes=-1), "Idempotency-Key": "k"}
        response = await client.post(ORDERS_URL, json=ORDER, headers=headers)
        assert_problem(response, 401, "token-expired")
        assert response.headers["www-authenticate"] == 'Bearer error="invalid_token"'

    async def test_foreign_token_is_invalid(self, client: AsyncClient) -> None:
        headers = {"Authorization": "Bearer x.y.z", "Idempotency-Key": "k"}
        assert_problem(await client.post(ORDERS_URL, json=ORDER, headers=headers), 401, "token-invalid")

    @pytest.mark.parametrize(
        ("language", "detail"),
        [
            ("kk", "Қажетті рөлдер: жауапты орындаушы, көрсетілетін қызметті берушінің басшысы."),
            ("ru", "Нужные роли: ответственный исполнитель, руководитель услугодателя."),
            ("en", "Roles that may do it: executor, head of the provider."),
        ],
    )
    async def test_wrong_role_is_explained_in_the_requested_language(
        self, client: AsyncClient, language: str, detail: str
    ) -> None:
        headers = {**build_auth_headers(role=Role.MEMBER), "Idempotency-Key": "k", "Accept-Language": language}
        response = await client.post(ORDERS_URL, json=ORDER, headers=headers)
        assert assert_problem(response, 403, "wrong-role")["detail"] == detail
        assert response.headers["content-language"] == language

    async def test_role_at_another_provider_is_refused(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(provider="shymkent"), "Idempotency-Key": "k"}
        assert_problem(await client.post(ORDERS_URL, json=ORDER, headers=headers), 403, "not-your-provider")


class TestInvalidRequest:
    @pytest.mark.parametrize("key", [None, "", "two words", "ключ", "k" * 201])
    async def test_command_needs_a_valid_idempotency_key(self, client: AsyncClient, key: str | None) -> None:
        headers = build_auth_headers() | ({} if key is None else {"Idempotency-Key": key})
        encoded = [(name.encode(), value.encode()) for name, value in headers.items()]
        assert_problem(await client.post(ORDERS_URL, json=ORDER, headers=encoded), 400, "key-needed")

    async def test_every_invalid_field_is_reported_with_its_location(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k", "Accept-Language": "en"}
        wrong = {"applicant": "900101300018", "amount": 0, "a/b": 1}
        problem_body = assert_problem(
            await client.post(f"{PREFIX}/cases/x/orders", json=wrong, headers=headers), 422, "invalid-input"
        )
        assert problem_body["errors"] == [
            {
                "in": "path",
                "pointer": "/case",
                "what": "A whole number is expected here",
                "how": "Write it in digits, such as 12.",
            },
            {
                "in": "body",
                "pointer": "/applicant",
                "what": "The check digit of the IIN or BIN is wrong",
                "how": "Compare the number with the document; at least one digit is mistyped.",
                "code": "wrong-check-digit",
            },
            {
                "in": "body",
                "pointer": "/amount",
                "what": "The number is too small",
                "how": "The smallest value is 1.",
            },
            {
                "in": "body",
                "pointer": "/a~1b",
                "what": "There is no such field",
                "how": "Remove the field or correct its name.",
            },
        ]

    @pytest.mark.parametrize("body", [b'{"applicant": ', b"[1", b"\xff\xfe", b'{"applicant": "\\ud800", "amount": 1}'])
    async def test_invalid_json_is_reported(self, client: AsyncClient, body: bytes) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k", "Content-Type": "application/json"}
        response = await client.post(ORDERS_URL, content=body, headers=headers)
        assert response.status_code in (400, 422)
        assert_problem(response, response.status_code, "invalid-input" if response.status_code == 422 else "malformed")

    async def test_json_with_wrong_content_type_gets_415(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k", "Content-Type": "text/plain"}
        problem_body = assert_problem(
            await client.post(ORDERS_URL, content=b"{}", headers=headers), 415, "other-media-type"
        )
        assert "application/json" in str(problem_body["detail"])

    async def test_upload_sent_as_json_gets_415(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k"}
        problem_body = assert_problem(
            await client.post(f"{PREFIX}/documents", json={}, headers=headers), 415, "other-media-type"
        )
        assert "multipart/form-data" in str(problem_body["detail"])

    async def test_too_deeply_nested_json_is_malformed(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k", "Content-Type": "application/json"}
        assert_problem(await client.post(ORDERS_URL, content=b"[" * 100_000, headers=headers), 400, "malformed")

    async def test_a_body_too_long_is_refused_with_the_limit(self, client: AsyncClient) -> None:
        headers = {**build_auth_headers(), "Idempotency-Key": "k", "Accept-Language": "en"}
        response = await client.post(ORDERS_URL, content=b"x" * 1_000_001, headers=headers)
        assert assert_problem(response, 413, "too-large")["detail"] == "At most 1 MB can be sent."

    async def test_upload_over_its_larger_limit_gets_413(self, client: AsyncClient) -> None:
        response = await client.post(f"{PREFIX}/documents", content=b"x" * 25_000_001, headers=build_auth_headers())
        assert_problem(response, 413, "too-large")

    async def test_unknown_url_gets_404_problem(self, client: AsyncClient) -> None:
        assert_problem(await client.get(f"{PREFIX}/nowhere"), 404, "unknown-route")

    async def test_wrong_method_gets_405_with_allow_header(self, client: AsyncClient) -> None:
        response = await client.delete(f"{PREFIX}/cases")
        assert_problem(response, 405, "method-not-allowed")
        assert response.headers["allow"] == "GET, HEAD, POST"

    async def test_invalid_pagination_cursor_is_refused(self, client: AsyncClient) -> None:
        for cursor in ("x", "ж", "!!", encode_cursor("five"), encode_cursor(1, 2)):
            assert_problem(await client.get(f"{PREFIX}/cases", params={"cursor": cursor}), 400, "bad-cursor")

    async def test_if_match_must_be_a_quoted_number(self, client: AsyncClient) -> None:
        for value in ("7", 'w/"7"', '"7" "8"', '"7",', '"x"', ""):
            assert_problem(await client.put(f"{PREFIX}/case", headers={"If-Match": value}), 400, "bad-version")


class TestPagination:
    @given(st.tuples(st.datetimes(timezones=st.just(UTC)), st.uuids(), st.text()))
    def test_cursor_decodes_to_its_sort_key(self, sort_key: tuple[datetime, UUID, str]) -> None:
        assert decode_cursor(encode_cursor(*sort_key), tuple[datetime, UUID, str]) == sort_key

    async def test_following_cursors_returns_all_items(self, client: AsyncClient) -> None:
        items: list[int] = []
        cursor = None
        while True:
            page = (await client.get(f"{PREFIX}/cases", params={"cursor": cursor} if cursor else {})).json()
            items += page["items"]
            cursor = page["next"]
            if cursor is None:
                break
        assert items == [1, 2, 3, 4, 5]


class TestIfMatch:
    @pytest.mark.parametrize("value", [format_etag(7), "*", None, f"W/{format_etag(7)}", '"6", W/"7","8"'])
    async def test_matching_or_absent_if_match_is_accepted(self, client: AsyncClient, value: str | None) -> None:
        response = await client.put(f"{PREFIX}/case", headers={"If-Match": value} if value else {})
        assert response.status_code == 200

    async def test_outdated_if_match_is_refused_as_stale(self, client: AsyncClient) -> None:
        headers = {"If-Match": format_etag(6), "Accept-Language": "en"}
        problem_body = assert_problem(await client.put(f"{PREFIX}/case", headers=headers), 412, "stale")
        assert problem_body["detail"] == "Its version is now 7."


class TestResponseDefaults:
    async def test_responses_are_not_cacheable(self, client: AsyncClient) -> None:
        assert (await client.get(f"{PREFIX}/cases")).headers["cache-control"] == "no-store"

    async def test_head_returns_headers_without_body(self, client: AsyncClient) -> None:
        whole, headers = await client.get(f"{PREFIX}/cases"), await client.head(f"{PREFIX}/cases")
        assert (headers.status_code, headers.content) == (200, b"")
        assert headers.headers["content-length"] == whole.headers["content-length"]


class TestErrorResponses:
    async def test_not_open_yet_has_paragraph_and_retry_after(self, client: AsyncClient) -> None:
        response = await client.get(f"{PREFIX}/fails/not-open", headers={"Accept-Language": "en"})
        problem_body = assert_problem(response, 409, "not-open-yet")
        assert problem_body["paragraph"] == "§5.2"
        assert response.headers["retry-after"] == "1"

    @pytest.mark.parametrize("how", ["connection", "refused"])
    async def test_database_outage_gets_503_with_retry_after(self, client: AsyncClient, how: str) -> None:
        response = await client.get(f"{PREFIX}/fails/{how}")
        assert_problem(response, 503, "unavailable")
        assert response.headers["retry-after"] == "2"

    async def test_unstorable_text_gets_422(self, client: AsyncClient) -> None:
        assert_problem(await client.get(f"{PREFIX}/fails/nul"), 422, "invalid-input")

    async def test_fields_with_nul_are_named(self, client: AsyncClient) -> None:
        body, params = {"names": ["Абай", "Саға\0тов"]}, {"provider": "kara\0ganda", "page": "1"}
        response = await client.post(f"{PREFIX}/searches", json=body, params=params, headers={"Accept-Language": "en"})
        what = "The text has an invisible character that cannot be stored"
        assert [(error["in"], error["pointer"], error["what"]) for error in response.json()["errors"]] == [
            ("query", "/provider", what),
            ("body", "/names/1", what),
        ]

    async def test_unexpected_error_gets_500_and_is_logged_without_its_message(
        self, client: AsyncClient, log_output: io.StringIO
    ) -> None:
        correlation = str(uuid4())
        response = await client.get(f"{PREFIX}/fails/badly", headers={"X-Correlation-Id": correlation})
        assert assert_problem(response, 500, "internal-error")["correlation"] == correlation
        assert "900101300017" not in response.text + log_output.getvalue()
        failure = json.loads(log_output.getvalue().splitlines()[0])
        assert (failure["action"], failure["error"]) == ("request-failed", "builtins.RuntimeError")
        assert failure["correlation"] == correlation
        assert failure["at"][-1].endswith(" fail")


class TestRequestLog:
    async def test_successful_probes_are_not_logged(self, client: AsyncClient, log_output: io.StringIO) -> None:
        for path in ("/ready", f"{PREFIX}/health", "/metrics"):
            assert (await client.get(path)).status_code == 200
        assert log_output.getvalue() == ""

    async def test_request_log_has_route_template_not_url(self, client: AsyncClient, log_output: io.StringIO) -> None:
        await client.post(f"{PREFIX}/cases/900101300017/orders?q=900101300017", json=ORDER)
        line = json.loads(log_output.getvalue())
        assert (line["method"], line["route"], line["status"]) == ("POST", f"{PREFIX}/cases/{{case}}/orders", 401)
        assert "900101300017" not in log_output.getvalue()

    def test_log_line_includes_its_fields(self, log_output: io.StringIO) -> None:
        log("case-registered", application=ACCOUNT)
        assert json.loads(log_output.getvalue())["application"] == str(ACCOUNT)


class TestRequestContext:
    async def test_a_trace_and_a_correlation_are_passed_on(self, client: AsyncClient) -> None:
        trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
        correlation = str(uuid4())
        headers = {"traceparent": trace, "X-Correlation-Id": correlation}
        response = await client.get(f"{PREFIX}/context", headers=headers)
        assert response.json() == {"trace": trace, "correlation": correlation}
        assert response.headers["x-correlation-id"] == correlation

    async def test_correlation_id_that_is_not_a_uuid_is_replaced(self, client: AsyncClient) -> None:
        response = await client.get(f"{PREFIX}/context", headers={"X-Correlation-Id": "900101300017"})
        assert UUID(response.headers["x-correlation-id"])

    async def test_request_without_trace_starts_an_unsampled_one(self, client: AsyncClient) -> None:
        trace = (await client.get(f"{PREFIX}/context")).json()["trace"]
        assert re.fullmatch("00-[0-9a-f]{32}-[0-9a-f]{16}-00", trace)


class TestProbes:
    @pytest.mark.parametrize("prefix", ["", PREFIX])
    async def test_healthy_service_reports_alive_and_ready(self, client: AsyncClient, prefix: str) -> None:
        assert (await client.get(f"{prefix}/health")).json() == {"status": "alive"}
        assert (await client.get(f"{prefix}/ready")).json() == {"ready": True, "failing": {}}

    async def test_readiness_names_the_failing_check(self) -> None:
        async def failing() -> dict[str, str]:
            return {"relay": "restarting"}

        app = make_app()
        app.state.readiness = failing
        async with AsyncClient(transport=ASGITransport(app), base_url="http://trial") as client:
            response = await client.get("/ready")
        assert (response.status_code, response.json()["failing"]) == (503, {"relay": "restarting"})


class TestOpenApiDescription:
    async def test_description_is_openapi_3_1_with_problem_responses(self, client: AsyncClient) -> None:
        description = (await client.get(f"{PREFIX}/openapi.json")).json()
        assert description["openapi"].startswith("3.1")
        responses = description["paths"][f"{PREFIX}/cases/{{case}}/orders"]["post"]["responses"]
        assert sorted(responses) == ["200", "4XX", "5XX"]
        assert list(responses["4XX"]["content"]) == ["application/problem+json"]
        assert {"Problem", "FieldProblem"} <= set(description["components"]["schemas"])
        assert "HTTPValidationError" not in json.dumps(description)


class TestRouteDeclarations:
    def test_sample_routes_all_declare_role_and_key(self) -> None:
        assert find_routes_without_access_rule(make_app()) == []
        assert find_routes_without_idempotency_key(make_app()) == []

    def test_a_route_without_role_or_key_is_found(self) -> None:
        forgetful = APIRouter(prefix=f"{PREFIX}/inner")

        @forgetful.post("/open")
        async def open_to_all() -> None: ...

        @forgetful.websocket("/live")
        async def live(socket: WebSocket) -> None: ...

        outer = APIRouter()
        outer.include_router(forgetful)
        app = make_app()
        app.include_router(outer)
        assert find_routes_without_access_rule(app) == [f"POST {PREFIX}/inner/open", f"WEBSOCKET {PREFIX}/inner/live"]
        assert find_routes_without_idempotency_key(app) == [f"POST {PREFIX}/inner/open"]
