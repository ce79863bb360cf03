"""Fuzzes every route: the response must be a result or a clear client error, never a server error."""

from collections.abc import Iterator
from typing import Any
from uuid import uuid4

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, seed, settings
from hypothesis.errors import Unsatisfiable
from schemathesis.core.result import Ok

from reglament.client.client import Client
from shared.identity.roles import AccountRoleGrant, Role
from tests.access.runner import fetch_operations
from tests.journeys.filing import (
    CABINET,
    COMMISSION,
    INTAKE,
    NOTIFICATION,
    create_convened_sitting,
    create_registered_application,
    form_separate_body,
)
from tests.journeys.installation import Installation, Json
from tests.support.agencies import AddedAgency, add_agency
from tests.support.variations import variations

EXAMPLES_PER_ROUTE = 1
"""How many valid and how many invalid requests are generated for each route, from a fixed seed."""


class TestEveryRoute:
    @pytest.mark.parametrize("prefix", variations([INTAKE, COMMISSION, NOTIFICATION, CABINET], always=[CABINET]))
    @pytest.mark.typesets
    async def test_no_route_returns_a_server_error_for_bad_input(self, installation: Installation, prefix: str) -> None:
        body = await form_separate_body(installation, ["chair", "member-1", "member-2"])
        sitting = await create_convened_sitting(installation, body=body)
        existing_ids = {"application": sitting.applications[0].id, "sitting": sitting.id, "body": body}
        openapi = (await installation.http.get(f"{prefix}/openapi.json")).json()
        treasury = await add_agency(installation.operator, "pay") if prefix == COMMISSION else None
        failed = [
            f"{case.method} {case.path} {answer.text}"
            for case in _generate_requests(openapi)
            if (answer := await _send(installation, case, existing_ids, treasury)).status_code >= 500
        ]
        assert failed == []


async def test_unknown_object_is_not_found(installation: Installation) -> None:
    case, unknown = (await create_registered_application(installation)).id, uuid4()
    await installation.wait_until_consistent(case)
    paths = (
        f"{COMMISSION}/payments/nobody",
        f"{COMMISSION}/payments/nobody/statement",
        f"{COMMISSION}/budgets/nobody/commands",
        f"{COMMISSION}/calls/no-act/no-procedure/spring",
        f"{COMMISSION}/determinations/{case}/paper",
        f"{INTAKE}/applications/{case}/complaints/{unknown}/receipt/paper",
        f"{INTAKE}/procedures/no-act/no-procedure/guide",
        f"{INTAKE}/procedures/no-act/no-procedure/values",
        f"{INTAKE}/calendars/no-calendar/years/2026",
        f"{NOTIFICATION}/applications/{unknown}/papers",
        f"{NOTIFICATION}/applications/{case}/notices/{unknown}/paper",
        f"{NOTIFICATION}/calendars/no-calendar/preview",
    )
    reads = [operation.pattern for operation in await fetch_operations(installation) if operation.method == "GET"]
    assert [path for path in paths if not any(read.fullmatch(path) for read in reads)] == []

    providers = (installation.stage.provider_code, "nobody")
    reader = installation.make_client(None, *(AccountRoleGrant(role=r, provider=p) for r in Role for p in providers))
    statuses = {path: (await installation.send(reader, path, method="GET")).status_code for path in paths}
    assert statuses == dict.fromkeys(paths, 404)


def _generate_requests(openapi: Json) -> Iterator[Any]:
    for operation in schemathesis.openapi.from_dict(openapi).get_all_operations():
        assert isinstance(operation, Ok)
        for mode in schemathesis.GenerationMode:
            yield from _draw_examples(operation.ok().as_strategy(generation_mode=mode))


def _draw_examples(strategy: Any) -> list[Any]:
    examples: list[Any] = []

    @seed(2019)
    @settings(
        max_examples=EXAMPLES_PER_ROUTE,
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(strategy)
    def collect(case: Any) -> None:
        examples.append(case)

    try:
        collect()
    except Unsatisfiable:  # a route without inputs has no invalid requests
        return []
    return examples


async def _send(
    installation: Installation, case: Any, existing_ids: dict[str, str], treasury: AddedAgency | None
) -> Any:
    """Send a generated request, using existing ids for the path parameters where possible.

    The treasury reads and reports payment orders. A user with all roles sends every other request.
    """
    is_for_treasury = "/orders/" in case.path and (case.method.upper() == "POST" or not case.path.endswith("/outcomes"))
    client = await treasury.log_in() if treasury and is_for_treasury else _client_with_all_roles(installation)
    case.path_parameters = {**(case.path_parameters or {}), **_select_path_params(case, existing_ids)}
    request = case.as_transport_kwargs(base_url=installation.url)
    headers = {k: v for k, v in request["headers"].items() if k.lower() in ("if-match", "content-type")}
    if request.get("files"):
        headers.pop("Content-Type", None)
    content = (
        {"content": request["data"]} if isinstance(request.get("data"), bytes | str) else {"data": request.get("data")}
    )
    return await installation.http.request(
        request["method"],
        request["url"],
        params=request.get("params"),
        headers={
            **_to_ascii_headers(headers),
            "Authorization": f"Bearer {client.token}",
            "Idempotency-Key": str(uuid4()),
        },
        **({"json": request["json"]} if "json" in request else content),
        files=_stringify_parts(request.get("files")),
    )


def _stringify_parts(files: Any) -> Any:
    """Convert a form's parts to strings, because some are generated as numbers, which cannot be sent."""
    return files and [
        (name, (file, part if isinstance(part, str | bytes) else str(part))) for name, (file, part) in files
    ]


def _select_path_params(case: Any, existing_ids: dict[str, str]) -> dict[str, str]:
    return {name: value for name, value in existing_ids.items() if f"{{{name}}}" in case.path}


def _to_ascii_headers(headers: dict[str, str]) -> dict[str, str]:
    return {name: value.encode("ascii", "replace").decode() for name, value in headers.items()}


def _client_with_all_roles(installation: Installation) -> Client:
    provider = installation.stage.provider_code
    return installation.make_client(
        installation.get_account_id("head"), *[AccountRoleGrant(role=role, provider=provider) for role in Role]
    )
