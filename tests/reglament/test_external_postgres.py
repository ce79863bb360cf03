"""`reglament run` on the operator's own PostgreSQL: a mistake in the settings never starts a wrong installation."""

import asyncio
import json
from collections.abc import AsyncIterator
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet
from reglament.distributed.processes import provision_databases
from reglament.embedded.backup_check import check_backup
from reglament.embedded.serving import serve_installation
from reglament.settings import Settings
from reglament.stack.secret_files import write_secrets
from reglament.storage import stores
from reglament.storage.backup import create_backup, require_installation
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.external_postgres import (
    SAVED_SERVER_ADDRESS_FILE,
    find_external_postgres,
    prepare_external_postgres,
    save_server_address_in_data_folder,
)
from reglament.storage.home import InstallationHome
from reglament.storage.home_folder import InstallationHomeUnusable
from reglament.storage.restore import restore_full_backup, restore_keys, restore_service
from tests.reglament.old_backups import unencrypted_backups_as_before_2_0  # noqa: F401
from tests.support.stores import run_postgres_without_fsync

PASSWORD = "p@ss/word"
LOGIN_RULES = (
    "local all postgres trust\nlocal all /^barred_ reject\nlocal all /^lax_ trust\nlocal all all scram-sha-256\n"
)


@pytest.fixture(scope="module")
async def own_postgres(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[EmbeddedPostgres]:
    """A server that asks for passwords, with an administrator who is no superuser."""
    folder = tmp_path_factory.mktemp("server")
    (folder / "rules").write_text(LOGIN_RULES)
    with run_postgres_without_fsync(folder, folder / "rules") as postgres:
        async with open_session(postgres.build_database_dsn("postgres")) as admin:
            await admin.execute(f"create role keeper login createdb createrole password '{PASSWORD}'")
        yield postgres
        postgres.stop_immediately()


def set_server_variables(patch: pytest.MonkeyPatch, postgres: EmbeddedPostgres) -> None:
    patch.setenv("POSTGRES_HOST", str(postgres.socket))
    patch.setenv("POSTGRES_ADMIN", "keeper")
    patch.setenv("POSTGRES_ADMIN_PASSWORD", PASSWORD)


@pytest.fixture
def variables(own_postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch) -> pytest.MonkeyPatch:
    set_server_variables(monkeypatch, own_postgres)
    return monkeypatch


@pytest.fixture(scope="module")
async def old_backup(own_postgres: EmbeddedPostgres, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An earlier release's backup of an installation with the prefix `lost_`, whose databases are gone."""
    folder = tmp_path_factory.mktemp("lost")
    with pytest.MonkeyPatch.context() as patch:
        set_server_variables(patch, own_postgres)
        patch.setenv("POSTGRES_PREFIX", "lost_")
        await stores.prepare_databases(server := await prepare(folder / "home"), False)
        await create_backup(folder / "home", folder / "backup")
    async with open_session(server.build_database_dsn("postgres")) as admin:
        for name in stores.DATABASES:
            await admin.execute(f"drop database lost_reglament_{name}")
    description = folder / "backup" / "vault" / "taken.json"  # Earlier releases recorded only the time.
    description.write_text(json.dumps({"at": json.loads(description.read_text())["at"]}))
    return folder / "backup"


async def prepare(home: Path) -> Settings:
    server = await find_external_postgres(InstallationHome.open(home).path)
    assert server is not None
    await prepare_external_postgres(home, server)
    return server


async def test_home_with_bundled_databases_keeps_them(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    EmbeddedPostgres(tmp_path).data.mkdir(parents=True)
    monkeypatch.setenv("POSTGRES_HOST", "127.0.0.1")
    assert await find_external_postgres(tmp_path) is None
    assert "POSTGRES_HOST is ignored" in capsys.readouterr().err


async def test_service_is_not_restored_from_another_installations_backup(tmp_path: Path) -> None:
    InstallationHome.open(tmp_path / "backup" / "vault")
    (tmp_path / "backup" / "services").mkdir()
    (tmp_path / "backup" / "services" / "intake.dump").write_text("content")
    with pytest.raises(BackupOrRestoreError, match="a backup of another installation"):
        await restore_service(InstallationHome.open(tmp_path / "home").path, tmp_path / "backup", "intake")


async def test_forgotten_variable_does_not_start_an_empty_installation(tmp_path: Path) -> None:
    save_server_address_in_data_folder(tmp_path, Settings(postgres_host="127.0.0.1", postgres_prefix="grants_"))
    with pytest.raises(InstallationHomeUnusable, match=r"set POSTGRES_HOST=127.0.0.1 .* POSTGRES_PREFIX=grants_"):
        await find_external_postgres(tmp_path)


class TestOnServer:
    async def test_wrong_password_is_named(self, tmp_path: Path, variables: pytest.MonkeyPatch) -> None:
        variables.setenv("POSTGRES_ADMIN_PASSWORD", "another")
        with pytest.raises(RequirementsNotMet, match="the user or the password is wrong"):
            await prepare(tmp_path)
        with pytest.raises(RequirementsNotMet, match="the user or the password is wrong"):
            await create_backup(tmp_path, tmp_path / "backup")

    @pytest.mark.parametrize(
        ("prefix", "options", "message"),
        [
            ("cyrillic_", "encoding 'WIN1251' locale_provider libc", "has WIN1251, but Kazakh texts need UTF8"),
            ("by_hand_", "", "belongs to postgres instead of by_hand_intake_owner"),
        ],
    )
    async def test_database_created_by_hand_is_named(
        self,
        tmp_path: Path,
        variables: pytest.MonkeyPatch,
        own_postgres: EmbeddedPostgres,
        prefix: str,
        options: str,
        message: str,
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", prefix)
        async with open_session(own_postgres.build_database_dsn("postgres")) as admin:
            await admin.execute(f"create database {prefix}reglament_intake template template0 {options}")
        with pytest.raises(RequirementsNotMet, match=message):
            await prepare(tmp_path)

    async def test_login_rule_that_bars_the_services_is_named(
        self, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "barred_")
        with pytest.raises(RequirementsNotMet, match=r"the services cannot log in .* in pg_hba.conf"):
            await prepare(tmp_path)

    async def test_home_and_databases_must_belong_together(self, tmp_path: Path, variables: pytest.MonkeyPatch) -> None:
        await prepare(tmp_path / "first")
        with pytest.raises(InstallationHomeUnusable, match="already has an installation"):
            await prepare(tmp_path / "second")
        await prepare(tmp_path / "first")
        variables.setenv("POSTGRES_PREFIX", "mistyped_")
        with pytest.raises(InstallationHomeUnusable, match="has no database mistyped_reglament_vault"):
            await prepare(tmp_path / "first")

    async def test_server_that_checks_no_passwords_is_not_taken_over(
        self, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "lax_")
        server = await prepare(tmp_path / "first")
        save_server_address_in_data_folder(InstallationHome.open(tmp_path / "former").path, server)
        for home in ("new", "former"):
            with pytest.raises(InstallationHomeUnusable, match="which is not the one in"):
                await prepare(tmp_path / home)
        async with open_session(server.build_database_dsn("postgres")) as admin:
            await admin.execute("comment on database lax_reglament_vault is null")  # as `process provision` leaves it
        with pytest.raises(InstallationHomeUnusable, match="checks no passwords"):
            await prepare(tmp_path / "new")
        await prepare(tmp_path / "first")

    async def test_home_with_bundled_databases_is_backed_up_from_the_server_that_it_uses(
        self, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "docker_")
        await prepare(tmp_path / "docker")
        (tmp_path / "docker" / SAVED_SERVER_ADDRESS_FILE).unlink()
        EmbeddedPostgres(tmp_path / "docker").data.mkdir(parents=True)
        assert await find_external_postgres(tmp_path / "docker", may_have_moved=True)
        (
            tmp_path / "docker" / "secrets" / "postgres-intake"
        ).unlink()  # A backup needs only the administrator's password.
        assert await find_external_postgres(tmp_path / "docker", may_have_moved=True)

        EmbeddedPostgres(InstallationHome.open(tmp_path / "bundled").path).data.mkdir(parents=True)
        assert await find_external_postgres(tmp_path / "bundled", may_have_moved=True) is None

        variables.setenv("POSTGRES_HOST", str(tmp_path / "no socket"))
        with pytest.raises(RequirementsNotMet, match=r"can't be reached .* unset POSTGRES_HOST"):
            await create_backup(tmp_path / "docker", tmp_path / "backup")

    @pytest.mark.exhaustive
    async def test_bundled_databases_are_backed_up_and_restored_beside_another_installations_server(
        self, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "beside_")
        await prepare(tmp_path / "other")
        with EmbeddedPostgres(home := InstallationHome.open(tmp_path / "bundled").path) as bundled:
            await stores.prepare_databases(bundled, False)
        await create_backup(home, tmp_path / "backup")
        assert await restore_service(home, tmp_path / "backup", "scoring") == 0

    async def test_backup_never_joins_the_keys_and_databases_of_two_installations(
        self, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "theirs_")
        await prepare(tmp_path / "theirs")
        with pytest.raises(InstallationHomeUnusable, match="already has an installation"):
            await create_backup(InstallationHome.open(tmp_path / "never started").path, tmp_path / "backup")
        save_server_address_in_data_folder(
            InstallationHome.open(tmp_path / "ours").path, Settings(postgres_prefix="ours_")
        )
        with pytest.raises(InstallationHomeUnusable, match="already has an installation"):
            await create_backup(tmp_path / "ours", tmp_path / "backup")

    async def test_interrupted_restore_leaves_no_database(
        self, own_postgres: EmbeddedPostgres, old_backup: Path, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        def interrupt(*_: object) -> None:
            restore.cancel()  # Ctrl-C reaches both Reglament and pg_restore.
            raise BackupOrRestoreError("terminated by user")

        variables.setenv("POSTGRES_PREFIX", "lost_")
        variables.setattr(BackupFolder, "restore_dump", interrupt)
        restore = asyncio.create_task(restore_full_backup(tmp_path / "new", old_backup))
        with pytest.raises(asyncio.CancelledError):
            await restore
        async with open_session(own_postgres.build_database_dsn("postgres")) as admin:
            assert await admin.fetch("select datname from pg_database where datname like 'lost%'") == []

    async def test_backup_restores_only_under_the_prefix_of_its_dumps(
        self, old_backup: Path, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "other_")
        with pytest.raises(BackupOrRestoreError, match="POSTGRES_PREFIX=lost_"):
            await restore_full_backup(tmp_path / "new", old_backup)

    async def test_databases_are_restored_only_into_a_home_with_their_keys(
        self, tmp_path: Path, variables: pytest.MonkeyPatch, old_backup: Path
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "lost_")
        (other := InstallationHome.open(tmp_path / "other").path).joinpath("restore-pending").touch()
        with pytest.raises(BackupOrRestoreError, match="other keys than the backup"):
            await restore_full_backup(other, old_backup)
        restore_keys(home := tmp_path / "home", old_backup)
        container = Settings(secrets=write_secrets(InstallationHome.open(home)))
        with pytest.raises(RequirementsNotMet, match="only a backup's keys"):
            await provision_databases(container)
        for start in (
            require_installation,
            lambda _: serve_installation(InstallationHome.open(home), "embedded", 0, None),
        ):
            with pytest.raises(InstallationHomeUnusable, match="only a backup's keys"):
                start(home)
        variables.setattr("reglament.storage.restore.restore_databases", restore_databases := AsyncMock())
        await restore_full_backup(home, old_backup)
        assert restore_databases.call_args.args[-1] == home
        assert container.find_secret("restore-pending") == ""
        with pytest.raises(BackupOrRestoreError, match="is not empty"):
            await restore_full_backup(home, old_backup)

    async def test_service_is_not_restored_while_another_is_connected(
        self, tmp_path: Path, variables: pytest.MonkeyPatch
    ) -> None:
        variables.setenv("POSTGRES_PREFIX", "busy_")
        server = await prepare(tmp_path / "home")
        (tmp_path / "backup" / "services").mkdir(parents=True)
        (tmp_path / "backup" / "services" / "scoring.dump").write_text("content")
        async with open_session(server.build_database_dsn("reglament_intake", "intake")):
            with pytest.raises(BackupOrRestoreError, match="busy_intake is connected"):
                await restore_service(tmp_path / "home", tmp_path / "backup", "scoring")

    @pytest.mark.exhaustive
    async def test_backup_restores_whole_and_by_service(self, tmp_path: Path, variables: pytest.MonkeyPatch) -> None:
        variables.setenv("POSTGRES_PREFIX", "grants_")
        await stores.prepare_databases(server := await prepare(tmp_path / "old"), False)
        await create_backup(tmp_path / "old", tmp_path / "backup")
        description = tmp_path / "backup" / "vault" / "taken.json"  # Earlier releases recorded only the time.
        description.write_text(json.dumps({"at": json.loads(description.read_text())["at"]}))
        assert (await check_backup(tmp_path / "backup"))["clean"]
        variables.setenv("POSTGRES_PREFIX", "other_")
        with pytest.raises(BackupOrRestoreError, match="POSTGRES_PREFIX=grants_"):
            await restore_full_backup(tmp_path / "new", tmp_path / "backup")

        variables.setenv("POSTGRES_PREFIX", "grants_")
        async with open_session(server.build_database_dsn("postgres")) as admin:
            for name in stores.DATABASES:
                await admin.execute(f"drop database grants_reglament_{name}")
        await restore_full_backup(tmp_path / "new", tmp_path / "backup")
        await stores.prepare_databases(server := await prepare(tmp_path / "new"), False)
        async with open_session(server.build_database_dsn("reglament_intake", "intake")) as service:
            assert await service.fetchval("select count(*) from backups") == 1
            with pytest.raises(BackupOrRestoreError, match="grants_intake is connected"):
                await restore_service(tmp_path / "new", tmp_path / "backup", "scoring")
        assert await restore_service(tmp_path / "new", tmp_path / "backup", "scoring") == 0
