"""A PostgreSQL that somebody else runs: its administrator is no superuser, other systems have databases there."""

from pathlib import Path

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.needs import needs
from deploy.postgres.provision import database, provision
from reglament.settings import Settings
from reglament.stack.compose import composed
from reglament.storage import stores
from reglament.storage.backup import CannotRestore, backup
from reglament.storage.home import Home
from reglament.storage.home_folder import Unusable
from reglament.storage.restore import restore_all
from shared.contracts.services import SERVICES
from shared.kernel.log import START
from tests.support.between import Between, listening
from tests.support.certificates import certified

PASSWORDS = dict.fromkeys((*SERVICES, "demonstration"), "a password")
TOLD = {"POSTGRES_ADMIN": "manager", "POSTGRES_PREFIX": "grants_"}


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module connect through the server's Unix socket."""
    return embedded_postgres


@pytest.fixture
async def settings(postgres: EmbeddedPostgres, tmp_path: Path) -> Settings:
    admin = await asyncpg.connect(postgres.dsn("postgres"))
    if not await admin.fetchval("select true from pg_roles where rolname = 'manager'"):
        await admin.execute(
            "create role manager login createdb createrole; grant connect on database postgres to manager"
        )
    await admin.close()
    for role, password in PASSWORDS.items():
        (tmp_path / f"postgres-{role}").write_text(password)
    return Settings.of({"SECRETS": str(tmp_path), "POSTGRES_HOST": str(postgres.socket), **TOLD})


async def test_only_the_server_with_the_right_certificate_is_spoken_to(
    postgres: EmbeddedPostgres, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """By what docker-compose.yml hands on to the process that looks at the server first."""
    for name in ("right", "wrong"):
        (tmp_path / name).mkdir()
    (right, tls), (wrong, _) = certified(tmp_path / "right"), certified(tmp_path / "wrong")
    lacking = {}
    async with listening(Between(postgres, tls)) as port:
        server = {"POSTGRES_HOST": "127.0.0.1", "POSTGRES_PORT": str(port), "PGSSLMODE": "verify-full"}
        for known in (right, wrong):
            told = composed({**server, "PGSSLROOTCERT": str(known)})["provision"].environment
            for variable in ("PGSSLMODE", "PGSSLROOTCERT"):
                monkeypatch.setenv(variable, told[variable])
            found = await needs(Settings.of(told), [])
            lacking[known] = [need.says for need in found if need.to_start and not need.met]
    assert lacking[right] == []
    assert "certificate verify failed" in lacking[wrong][0]


async def test_other_systems_reach_what_they_did(postgres: EmbeddedPostgres) -> None:
    admin = await asyncpg.connect(postgres.dsn("postgres"))
    try:
        await admin.execute("create database payroll")
        await admin.execute("grant connect on database postgres to public")
        await provision(postgres, ["nearby"])
        assert await admin.fetchval("select has_database_privilege('public', 'postgres', 'connect')")
    finally:
        await admin.execute("drop database payroll")
        await admin.close()


async def test_an_installation_is_made_there_under_names_of_its_own(settings: Settings) -> None:
    for _ in ("at first", "with the next release"):
        assert await stores.prepare(settings, True, PASSWORDS) == dict.fromkeys(SERVICES, 0)
    log, vault = await stores.open_log(settings, "intake"), await stores.open_vault(settings, "intake")
    known = await log.pool.fetchrow("select current_user::text as role, current_database()::text as name")
    assert dict(known or {}) == {"role": "grants_intake", "name": "grants_reglament_intake"}
    assert await vault.pool.fetchval("select count(*) from keys") == 0
    await log.close()
    await vault.close()
    assert [need.name for need in await needs(settings, stores.DATABASES) if need.to_start and not need.met] == []


async def test_it_is_backed_up_there_and_brought_back(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    await stores.prepare(settings, True, PASSWORDS)
    home = Home.open(tmp_path / "home", demonstration=True).path
    with pytest.raises(Unusable, match="name that by POSTGRES_HOST"):
        await backup(home, tmp_path / "kept")
    for name, value in {**TOLD, "POSTGRES_HOST": settings.postgres_host, "SECRETS": str(settings.secrets)}.items():
        monkeypatch.setenv(name, value)
    assert len(await backup(home, tmp_path / "kept")) == len(stores.DATABASES)
    with pytest.raises(CannotRestore, match="holds grants_reglament_commission already"):
        await restore_all(tmp_path / "anew", tmp_path / "kept")
    admin = await asyncpg.connect(settings.dsn("postgres"))
    for name in stores.DATABASES:
        await admin.execute(f"drop database grants_{database(name)} with (force)")
    await admin.close()
    assert await restore_all(tmp_path / "anew", tmp_path / "kept") == [*SERVICES, "vault", "demonstration"]
    log = await stores.open_log(settings, "intake")
    assert await log.read(START) == []
    await log.close()
