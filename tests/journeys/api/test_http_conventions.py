"""The HTTP conventions of all commands and lists: idempotency keys, versions, pagination, limits, errors and access."""

import asyncio
from uuid import uuid4

import jsonschema
import pytest

from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.filing import (
    CABINET,
    COMMISSION,
    INTAKE,
    NOTIFICATION,
    build_registration_request,
    create_admitted_application,
    create_convened_sitting,
    create_registered_application,
)
from tests.journeys.installation import Installation, Json
from tests.support.waiting import TEST_TIMEOUT_SECONDS

APPLICATIONS = f"{INTAKE}/applications"
PREFIXES = (INTAKE, COMMISSION, NOTIFICATION, CABINET)


class TestIdempotencyKey:
    async def test_repeated_command_gets_the_same_response(self, installation: Installation) -> None:
        await installation.set_clock("2019-11-25 10:10")
        clerk, request, key = (
            await installation.stage.get_client("clerk"),
            build_registration_request(installation.new_iin()),
            str(uuid4()),
        )
        first = await installation.send(clerk, APPLICATIONS, request, key=key)
        again = await installation.send(clerk, APPLICATIONS, request, key=key)
        assert (first.status_code, again.status_code) == (201, 201)
        assert again.json() == first.json()
        codes = [
            (await installation.get("clerk", f"{APPLICATIONS}/{a.json()['id']}/receipt"))["code"]
            for a in (first, again)
        ]
        assert codes[0] == codes[1]

    async def test_concurrent_requests_with_one_key_run_once(self, installation: Installation) -> None:
        await installation.set_clock("2019-11-25 10:10")
        clerk, request, key = (
            await installation.stage.get_client("clerk"),
            build_registration_request(installation.new_iin()),
            str(uuid4()),
        )
        answers = await asyncio.gather(*[installation.send(clerk, APPLICATIONS, request, key=key) for _ in range(5)])
        assert len({(a.status_code, a.text) for a in answers}) == 1


class TestIfMatch:
    async def test_stale_if_match_is_refused_with_the_current_version(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await installation.set_clock("2019-11-26 15:00")
        current = (await filing.get_details())["version"]
        path = f"{filing.path}/admission"
        stale = {"headers": {"If-Match": f'"{current - 1}"'}}
        problem = await installation.send_refused("executor", path, {}, **stale, code="stale", status=412)
        assert str(current) in problem["detail"]
        executor = await installation.stage.get_client("executor")
        answer = await installation.send(executor, path, {}, headers={"If-Match": f'"{current}"'})
        assert answer.status_code == 200

    async def test_a_sitting_has_its_version_in_the_etag(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        executor, body = await installation.stage.get_client("executor"), {"reason": "Қарантин."}
        seen = await installation.send(executor, sitting.path, method="GET")
        await installation.send_ok(
            "executor", f"{sitting.path}/items", {"application": (await create_admitted_application(installation)).id}
        )
        headers = {"If-Match": seen.headers["etag"]}
        path = f"{sitting.path}/cancellation"
        await installation.send_refused(executor, path, body, headers=headers, code="stale", status=412)
        headers = {"If-Match": "seven"}
        await installation.send_refused(executor, path, body, headers=headers, code="bad-version", status=400)


class TestLists:
    async def test_invalid_cursor_is_refused(self, installation: Installation) -> None:
        for path in (APPLICATIONS, f"{COMMISSION}/sittings", f"{NOTIFICATION}/queues/executor"):
            await installation.send_refused(
                "executor", f"{path}?cursor=abc", method="GET", code="bad-cursor", status=400
            )

    async def test_page_size_above_the_limit_is_refused(self, installation: Installation) -> None:
        await installation.send_refused(
            "executor", f"{APPLICATIONS}?limit=1000", method="GET", code="invalid-input", status=422
        )


class TestInvalidRequests:
    async def test_a_long_body_is_refused(self, installation: Installation) -> None:
        request = build_registration_request(installation.new_iin(), project={"title": "Н" * 2_000_000})
        await installation.send_refused("clerk", APPLICATIONS, request, code="too-large", status=413)

    async def test_a_document_may_be_longer_but_not_beyond_20_megabytes(self, installation: Installation) -> None:
        form = {
            "data": {"number": installation.new_iin()},
            "files": {"file": ("a.pdf", make_sample_scan_pdf("") + b" " * 1_500_000)},
        }
        await installation.send_ok("clerk", f"{INTAKE}/documents", **form)
        form["files"] = {"file": ("a.pdf", b"%PDF-1.4\n" + b"0" * 21_000_000)}
        await installation.send_refused("clerk", f"{INTAKE}/documents", **form, code="too-large", status=413)

    @pytest.mark.parametrize("prefix", PREFIXES)
    async def test_unknown_route_and_method_return_problem_details(
        self, installation: Installation, prefix: str
    ) -> None:
        await installation.send_refused("clerk", f"{prefix}/nothing", {}, code="unknown-route", status=404)
        health = f"{prefix}/health"
        await installation.send_refused("clerk", health, {}, method="DELETE", code="method-not-allowed", status=405)

    async def test_malformed_json_is_refused(self, installation: Installation) -> None:
        path, options = APPLICATIONS, {"content": b"{", "headers": {"Content-Type": "application/json"}}
        await installation.send_refused("clerk", path, **options, code="invalid-input", status=422)

    async def test_missing_or_expired_token_is_refused(self, installation: Installation) -> None:
        for prefix in (
            APPLICATIONS,
            f"{COMMISSION}/sittings",
            f"{NOTIFICATION}/queues/head",
            f"{CABINET}/applications",
        ):
            answer = await installation.http.get(prefix)
            assert (answer.status_code, answer.headers["www-authenticate"]) == (401, "Bearer")
        await installation.send_refused(
            installation.make_client(lifetime_seconds=-1), APPLICATIONS, method="GET", code="token-expired", status=401
        )

    async def test_the_wrong_role_is_refused_everywhere(self, installation: Installation) -> None:
        wrong_role_client = installation.make_client(
            None, AccountRoleGrant(role=Role.REGISTRY_OFFICER, provider=installation.stage.provider_code)
        )
        any_id = uuid4()
        for method, path in (
            ("POST", APPLICATIONS),
            ("GET", APPLICATIONS),
            ("POST", f"{APPLICATIONS}/{any_id}/admission"),
            ("POST", f"{APPLICATIONS}/{any_id}/withdrawal"),
            ("POST", f"{INTAKE}/accounts"),
            ("GET", f"{INTAKE}/openings"),
            ("POST", f"{COMMISSION}/sittings"),
            ("POST", f"{COMMISSION}/sittings/{any_id}/roll-call"),
            ("POST", f"{COMMISSION}/sittings/{any_id}/protocol/approval"),
            ("POST", f"{COMMISSION}/contracts/{any_id}/signatures"),
            ("POST", f"{COMMISSION}/bodies"),
            ("GET", f"{NOTIFICATION}/queues/head"),
            ("GET", f"{NOTIFICATION}/applications/{any_id}"),
            ("POST", f"{NOTIFICATION}/applications/{any_id}/notices"),
            ("GET", f"{CABINET}/applications"),
            ("PUT", "/api/demonstration/v1/clock"),
        ):
            problem = await installation.send_refused(
                wrong_role_client, path, {}, method=method, code="wrong-role", status=403
            )
            assert problem["fix"], path


class TestHealthProbes:
    @pytest.mark.parametrize("prefix", ["", *PREFIXES])
    async def test_service_is_alive_and_ready(self, installation: Installation, prefix: str) -> None:
        assert (await installation.http.get(f"{prefix}/health")).json() == {"status": "alive"}
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while (ready := await installation.http.get(f"{prefix}/ready")).status_code != 200:
                await asyncio.sleep(0.1)
        assert ready.json() == {"ready": True, "failing": {}}


class TestOpenApiDescriptions:
    @pytest.mark.parametrize("prefix", PREFIXES)
    async def test_description_is_openapi_3_1_and_its_examples_are_valid(
        self, installation: Installation, prefix: str
    ) -> None:
        openapi = (await installation.http.get(f"{prefix}/openapi.json")).json()
        assert openapi["openapi"].startswith("3.1")
        schemas = openapi["components"]["schemas"]
        invalid_examples = [
            f"{where}: {example}"
            for where, schema in _list_schemas(schemas)
            for example in schema.get("examples", ())
            if not _is_valid_example(example, schema, schemas)
        ]
        assert invalid_examples == []


def _list_schemas(schemas: Json) -> list[tuple[str, Json]]:
    """Return every schema and every property schema, each with its name."""
    whole = list(schemas.items())
    return whole + [(f"{n}.{p}", s) for n, schema in whole for p, s in schema.get("properties", {}).items()]


def _is_valid_example(example: object, schema: Json, schemas: Json) -> bool:
    whole = {**schema, "components": {"schemas": schemas}}
    return bool(jsonschema.Draft202012Validator(whole).is_valid(example))
