"""A command with the Reglament-Trial header is a dry run: it is decided as usual and leaves no trace."""

import re
from collections.abc import Awaitable, Callable
from typing import Any
from uuid import uuid4

from fastapi.routing import iter_route_contexts

from reglament.demo.people import DEMO_USERNAME_BY_ROLE
from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.available_commands import fetch_available_commands
from tests.journeys.filing import REGISTERED_AT, ApplicationDriver, build_registration_request
from tests.journeys.installation import DRY_RUN_HEADERS, Installation
from tests.support.service_apps import APPS

APPLICATIONS = "/api/intake/v1/applications"
LIST_TABLES_SQL = (
    "select relname from pg_class c join pg_namespace n on n.oid = relnamespace"
    " where relkind in ('r', 'S') and nspname in ('public', 'views') and relname <> all($1)"
    " and has_table_privilege(c.oid, 'select')"
)
HASH_TABLE_SQL = "select '{table}', md5(coalesce(string_agg(t::text, ' ' order by t::text), '')) from {table} t"
VOLATILE_TABLES = ["cursors", "watermarks"]
"""Tables in which the services constantly record their progress, so they are not compared."""
MAX_ATTEMPTS = 5


async def hash_all_tables(installation: Installation) -> dict[str, Any]:
    """Return a checksum of every table of every service and of the key store."""
    pools = {name: node.store.pool for name, node in installation.system.nodes.items()}
    pools["keys"] = installation.system.nodes["intake"].vault.pool
    checksums: dict[str, str] = {}
    for name, pool in pools.items():
        tables = [row["relname"] for row in await pool.fetch(LIST_TABLES_SQL, VOLATILE_TABLES)]
        rows = await pool.fetch(" union all ".join(HASH_TABLE_SQL.format(table=table) for table in tables))
        checksums |= {f"{name}.{table}": checksum for table, checksum in rows}
    return checksums


async def find_written_tables(
    installation: Installation,
    send_requests: Callable[[], Awaitable[None]],
    *,
    prepare: Callable[[], Awaitable[None]] | None = None,
    expected: frozenset[str] = frozenset(),
) -> set[str]:
    """Return the tables that the requests write to. `prepare` gives each attempt new data, and may write.

    The installation also works in the background on the cases of earlier tests. If more tables than expected change,
    the requests are therefore sent again, and only a table that changes every time counts.
    """
    changes: list[set[str]] = []
    for _ in range(MAX_ATTEMPTS):
        if prepare:
            await prepare()
        await installation.wait_for_feed()
        before = await hash_all_tables(installation)
        await send_requests()
        after = await hash_all_tables(installation)
        changes.append({table for table in after if after[table] != before.get(table)})
        if set.intersection(*changes) <= expected:
            break
    return set.intersection(*changes)


def list_command_routes() -> list[tuple[str, str]]:
    """Return the method and path of every command of every service, with random ids as path parameters."""
    routes = [route for _, app in APPS for route in iter_route_contexts(app.routes)]
    return [
        (method, re.sub(r"{\w+}", str(uuid4()), str(route.path)))
        for route in routes
        for method in sorted(set(route.methods or ()) - {"GET", "HEAD"})
    ]


class TestDryRun:
    async def test_dry_run_of_a_registration_uses_no_number_and_no_key(self, installation: Installation) -> None:
        await installation.set_clock(REGISTERED_AT)
        clerk, requests = await installation.stage.get_client("clerk"), []

        async def send_dry_run() -> None:
            requests.append(build_registration_request(installation.new_iin()))
            response = await installation.send(clerk, APPLICATIONS, requests[-1], key="once", headers=DRY_RUN_HEADERS)
            assert (response.status_code, response.content) == (204, b"")

        assert await find_written_tables(installation, send_dry_run) == set()
        real_response = await installation.send(clerk, APPLICATIONS, requests[-1], key="once")
        assert real_response.status_code == 201

    async def test_dry_run_is_refused_like_the_real_command(self, installation: Installation) -> None:
        await installation.set_clock(REGISTERED_AT)
        clerk, request = (
            await installation.stage.get_client("clerk"),
            build_registration_request(installation.new_iin(), consent=False),
        )
        dry_run_response = await installation.send(clerk, APPLICATIONS, request, headers=DRY_RUN_HEADERS)
        assert (dry_run_response.status_code, dry_run_response.json()["code"]) == (422, "consent-needed")
        assert [error["pointer"] for error in dry_run_response.json()["errors"]] == ["/consent"]

    async def test_listing_available_commands_writes_only_the_access_log(self, installation: Installation) -> None:
        people = [await installation.stage.get_client(handle) for handle in DEMO_USERNAME_BY_ROLE.values()]
        cases: list[str] = []

        async def register_case() -> None:
            cases.append((await ApplicationDriver(installation, installation.new_iin()).register()).id)
            await installation.wait_until_consistent(cases[-1])

        async def list_commands() -> None:
            names = [c["name"] for person in people for c in await fetch_available_commands(person, cases[-1])]
            assert "admit" in names

        access_log = frozenset({"intake.openings"})  # The clerk's correction form shows the applicant's details.
        written = await find_written_tables(installation, list_commands, prepare=register_case, expected=access_log)
        assert written == access_log

    async def test_routes_with_side_effects_refuse_dry_runs(self, installation: Installation) -> None:
        """These include login (its failures are counted), erasing a person, uploads and dead letters."""
        all_roles_client = installation.make_client(
            None, *(AccountRoleGrant(role=role, provider=installation.stage.provider_code) for role in Role)
        )
        responses = {}

        async def send_dry_runs() -> None:
            for method, path in list_command_routes():
                response = await installation.send(all_roles_client, path, {}, method=method, headers=DRY_RUN_HEADERS)
                responses[re.sub(r"[0-9a-f-]{36}", "*", path)] = response.json()

        # A refusal of access is recorded, also in a dry run.
        security_logs = frozenset(f"{service}.security_log" for service in installation.system.nodes)
        assert await find_written_tables(installation, send_dry_runs, expected=security_logs) <= security_logs
        refused = {path for path, problem in responses.items() if problem["code"] == "not-to-be-tried"}
        assert {f"/api/intake/v1/{path}" for path in ("sessions", "persons/*/erasure", "documents")} <= refused
        assert "/api/notification/v1/parked/*/*/*" in refused
        assert APPLICATIONS not in refused

    async def test_openapi_lists_status_204_only_for_routes_with_dry_runs(self, installation: Installation) -> None:
        paths = (await installation.http.get("/api/intake/v1/openapi.json")).json()["paths"]
        assert "204" in paths[APPLICATIONS]["post"]["responses"]
        assert "204" not in paths["/api/intake/v1/documents"]["post"]["responses"]

    async def test_invalid_dry_run_header_value_is_refused(self, installation: Installation) -> None:
        clerk, request = (
            await installation.stage.get_client("clerk"),
            build_registration_request(installation.new_iin()),
        )
        answer = await installation.send(clerk, APPLICATIONS, request, headers={"Reglament-Trial": "yes"})
        assert (answer.status_code, answer.json()["errors"][0]["pointer"]) == (422, "/reglament-trial")
