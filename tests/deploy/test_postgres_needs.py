"""What an installation needs of a PostgreSQL that somebody else runs is seen before anything is done there."""

from datetime import timedelta

import asyncpg
import pytest

from deploy.needs import Need, ServersUnfit, refuse
from deploy.postgres import needs as looked_at
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.needs import needs
from deploy.postgres.provision import provision
from tests.support.between import Between, listening


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module put a proxy in front of the server's Unix socket."""
    return embedded_postgres


class At:
    """The run's server by another address, and as somebody else."""

    prefix = ""

    def __init__(self, port: int, user: str = "postgres") -> None:
        self.port, self.user = port, user

    def dsn(self, database: str, user: str = "postgres") -> str:
        return f"postgresql://{self.user}@127.0.0.1:{self.port}/{database}"


async def lacking(cluster: object) -> dict[str, str]:
    return {need.name: need.says for need in await needs(cluster, ["nowhere"]) if not need.met}  # type: ignore[arg-type]


async def test_our_own_server_has_everything(postgres: EmbeddedPostgres) -> None:
    assert await lacking(postgres) == {}


async def test_a_server_that_does_not_answer_is_told_by_its_reason(closed_port: int) -> None:
    assert "can't be reached" in (await lacking(At(closed_port)))["connection"]


async def test_a_pooler_in_between_is_found(postgres: EmbeddedPostgres) -> None:
    async with listening(Between(postgres, takes=False)) as port:
        assert "name the server itself" in (await lacking(At(port)))["pooler"]


async def test_an_administrator_without_the_rights_is_told_which(postgres: EmbeddedPostgres) -> None:
    await provision(postgres, ["elsewhere"])
    admin = await asyncpg.connect(postgres.dsn("postgres"))
    await admin.execute("create role unfit login; grant connect on database postgres to unfit")
    try:
        async with listening(Between(postgres)) as port:
            assert "CREATEDB and CREATEROLE" in (await lacking(At(port, "unfit")))["rights"]
            await admin.execute("alter role unfit createdb createrole")
            assert "rights" not in await lacking(At(port, "unfit"))
            with pytest.raises(ServersUnfit, match="made by somebody else"):
                await provision(At(port, "unfit"), ["elsewhere"])
    finally:
        await admin.execute("revoke connect on database postgres from unfit; drop role unfit")
        await admin.close()


async def test_another_systems_open_transaction_is_named(
    postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(looked_at, "LONG", timedelta(0))
    payroll = await asyncpg.connect(postgres.dsn("template1"), server_settings={"application_name": "payroll"})
    try:
        async with payroll.transaction():
            await payroll.execute("select pg_current_xact_id()")
            assert "template1 (payroll)" in (await lacking(postgres))["transactions of others"]
    finally:
        await payroll.close()


def test_only_what_nothing_starts_without_is_refused() -> None:
    told = Need("PostgreSQL", "clock", False, "it is slow", to_start=False)
    refuse([told, Need("PostgreSQL", "version", True, "18")])
    with pytest.raises(ServersUnfit, match=r"^PostgreSQL, version: 9 is too old$"):
        refuse([told, Need("PostgreSQL", "version", False, "9 is too old")])
