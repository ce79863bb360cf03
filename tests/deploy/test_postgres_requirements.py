"""The requirements on an external PostgreSQL server are checked before anything is changed there."""

from datetime import timedelta

import asyncpg
import pytest

from deploy.postgres import requirements as looked_at
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import provision_databases
from deploy.postgres.requirements import check_postgres_requirements
from deploy.requirements import RequirementsNotMet, ServerRequirement, enforce_requirements
from tests.support.postgres_proxy import PostgresProxy, run_proxy


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module put a proxy in front of the server's Unix socket."""
    return embedded_postgres


class ServerAtPort:
    """The test server, reached through a TCP port and as a given user."""

    database_name_prefix = ""

    def __init__(self, port: int, user: str = "postgres") -> None:
        self.port, self.user = port, user

    def build_database_dsn(self, database: str, user: str = "postgres") -> str:
        return f"postgresql://{self.user}@127.0.0.1:{self.port}/{database}"


async def list_unmet_requirements(cluster: object) -> dict[str, str]:
    return {
        requirement.name: requirement.says
        for requirement in await check_postgres_requirements(cluster, ["nowhere"])
        if not requirement.met
    }  # type: ignore[arg-type]


async def test_embedded_server_meets_all_requirements(postgres: EmbeddedPostgres) -> None:
    assert await list_unmet_requirements(postgres) == {}


async def test_unreachable_server_is_reported(closed_port: int) -> None:
    assert "can't be reached" in (await list_unmet_requirements(ServerAtPort(closed_port)))["connection"]


async def test_connection_pooler_is_detected(postgres: EmbeddedPostgres) -> None:
    async with run_proxy(PostgresProxy(postgres, accepts_settings=False)) as port:
        assert "connect directly" in (await list_unmet_requirements(ServerAtPort(port)))["pooler"]


async def test_missing_administrator_rights_are_named(postgres: EmbeddedPostgres) -> None:
    await provision_databases(postgres, ["elsewhere"])
    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    await admin.execute("create role unfit login; grant connect on database postgres to unfit")
    try:
        async with run_proxy(PostgresProxy(postgres)) as port:
            assert "CREATEDB and CREATEROLE" in (await list_unmet_requirements(ServerAtPort(port, "unfit")))["rights"]
            await admin.execute("alter role unfit createdb createrole")
            assert "rights" not in await list_unmet_requirements(ServerAtPort(port, "unfit"))
            with pytest.raises(RequirementsNotMet, match="another administrator created"):
                await provision_databases(ServerAtPort(port, "unfit"), ["elsewhere"])
    finally:
        await admin.execute("revoke connect on database postgres from unfit; drop role unfit")
        await admin.close()


async def test_another_systems_open_transaction_is_named(
    postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(looked_at, "LONG_TRANSACTION_AGE", timedelta(0))
    payroll = await asyncpg.connect(
        postgres.build_database_dsn("template1"), server_settings={"application_name": "payroll"}
    )
    try:
        async with payroll.transaction():
            await payroll.execute("select pg_current_xact_id()")
            assert "template1 (payroll)" in (await list_unmet_requirements(postgres))["transactions of others"]
    finally:
        await payroll.close()


def test_only_mandatory_requirements_block_the_start() -> None:
    optional = ServerRequirement("PostgreSQL", "clock", False, "it is slow", to_start=False)
    enforce_requirements([optional, ServerRequirement("PostgreSQL", "version", True, "18")])
    with pytest.raises(RequirementsNotMet, match=r"^PostgreSQL, version: 9 is too old$"):
        enforce_requirements([optional, ServerRequirement("PostgreSQL", "version", False, "9 is too old")])
