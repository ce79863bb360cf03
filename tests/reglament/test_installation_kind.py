"""A real installation never starts as a demo, nor a demo as a real one."""

import json
import shutil
from functools import cache, partial

import pytest
from typer.testing import CliRunner

from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet
from reglament.cli import app
from reglament.distributed import processes
from reglament.embedded.system import EmbeddedSystem
from reglament.settings import Settings
from reglament.stack.compose import load_compose_services
from reglament.stack.secret_files import copy_selected_secrets, write_secrets
from reglament.storage import stores
from reglament.storage.backup import BACKUP_TIME_FILE, create_backup
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.external_postgres import save_server_address_in_data_folder
from reglament.storage.home import InstallationHome, WrongInstallationKind
from reglament.storage.installation_kind import read_stored_kind
from reglament.storage.restore import restore_full_backup, restore_service
from shared.environment import ConfigurationError
from tests.reglament.old_backups import unencrypted_backups_as_before_2_0  # noqa: F401

REAL, DEMO = False, True
REFUSAL = {REAL: "to a real installation.*Set DEMO=0", DEMO: "to a demo.*Set DEMO=1"}
SERVERS = {
    "intake-api": partial(processes.run_api, "intake"),
    "scoring-worker": partial(processes.run_worker, "scoring"),
    "front": processes.run_gateway,
}
PROCESSES = {"provision": processes.provision_databases, **SERVERS}


@cache
def list_compose_secrets():
    return {name: service.secrets for name, service in load_compose_services({}).items()}


class Deployment:
    """One set of databases, and a home folder of each kind."""

    def __init__(self, folder, postgres):
        self.folder = folder
        self.variables = {"POSTGRES_HOST": str(postgres.socket), "POSTGRES_PREFIX": "kind_"}
        self.homes = {kind: InstallationHome.open(folder / str(kind), kind) for kind in (REAL, DEMO)}
        self.secrets = {kind: write_secrets(home) for kind, home in self.homes.items()}
        self.admin = Settings.from_environment({**self.variables, "SECRETS": str(self.secrets[REAL])})

    async def start(self, process, kind, home, **settings):
        """Run a process with the secrets that Compose gives it. An invalid port ends it where it would begin to serve."""
        copy_selected_secrets(self.secrets[home], list_compose_secrets()[process], self.folder / "given")
        settings |= {"demo": kind, "secrets": self.folder / "given", "listen": "127.0.0.1:99999"}
        await PROCESSES[process](self.admin.model_copy(update={**settings, "kafka_bootstrap": "127.0.0.1:0"}))

    async def execute(self, sql, names=stores.DATABASES):
        for name in names:
            async with open_session(self.admin.build_database_dsn(get_database_name(name))) as connection:
                await connection.execute(sql)

    async def imitate_earlier_release(self, last_start):
        await stores.create_databases(self.admin)
        await self.execute("drop table if exists installation_kind, clock")
        await self.execute(f"set role kind_vault_owner; {stores.CREATE_KEYS_TABLE_SQL}", ["vault"])
        if last_start is DEMO:
            await stores._prepare_demo_clock_database(self.admin)

    async def provision(self, kind):
        await self.imitate_earlier_release(kind)
        await self.start("provision", kind, home=kind)

    async def read_kinds(self):
        return {await read_stored_kind(self.admin.build_database_dsn(get_database_name(n))) for n in stores.DATABASES}

    async def restore(self, backup):
        await restore_full_backup(self.folder / "restored", backup)
        await self.execute("comment on database kind_reglament_vault is null", ["vault"])  # Other homes use it next.

    async def drop_databases(self):
        async with open_session(self.admin.build_database_dsn("postgres")) as admin:
            for name in stores.DATABASES:
                await admin.execute(f"drop database if exists kind_{get_database_name(name)} with (force)")


def run_secrets_command(home, demo):
    return CliRunner().invoke(app, ["secrets"], env={"REGLAMENT_HOME": str(home), "DEMO": demo, "COLUMNS": "300"})


@pytest.fixture
def deployment(tmp_path, embedded_postgres, monkeypatch):
    deployment = Deployment(tmp_path, embedded_postgres)
    for name, value in deployment.variables.items():
        monkeypatch.setenv(name, value)
    return deployment


@pytest.mark.parametrize("kind", [REAL, DEMO], ids=["real", "demo"])
async def test_no_process_starts_as_the_other_kind(deployment, kind):
    await deployment.provision(kind)
    for process in PROCESSES:
        with pytest.raises(WrongInstallationKind, match=REFUSAL[kind]):
            await deployment.start(process, not kind, home=kind)
    with pytest.raises(WrongInstallationKind, match=REFUSAL[kind]):
        await EmbeddedSystem(deployment.homes[not kind], deployment.admin).start()
    assert await deployment.read_kinds() == {kind}


async def test_refused_provision_leaves_the_passwords(deployment):
    await deployment.provision(REAL)
    query = "select rolpassword from pg_authid where rolname = 'kind_intake'"
    async with open_session(deployment.admin.build_database_dsn("postgres")) as admin:
        before = await admin.fetchval(query)
        with pytest.raises(WrongInstallationKind):
            await deployment.start("provision", DEMO, home=DEMO)
        assert await admin.fetchval(query) == before is not None


@pytest.mark.parametrize(
    ("last_start", "home", "kind"),
    [(REAL, DEMO, REAL), (DEMO, REAL, REAL), (DEMO, DEMO, DEMO)],
    ids=["real by its databases alone", "real but once started as a demo", "demo"],
)
async def test_upgraded_installation_keeps_its_kind(deployment, last_start, home, kind):
    await deployment.imitate_earlier_release(last_start)
    with pytest.raises(WrongInstallationKind, match=REFUSAL[kind]):
        await deployment.start("provision", not kind, home)
    assert await deployment.read_kinds() == {None}
    await deployment.start("provision", kind, home)
    assert await deployment.read_kinds() == {kind}


async def test_real_installation_with_a_demos_secrets_and_clock_can_be_declared_real(deployment):
    await deployment.imitate_earlier_release(DEMO)
    with pytest.raises(WrongInstallationKind, match="If they hold real cases, do not start them as a demo"):
        await deployment.start("provision", REAL, home=DEMO)
    (deployment.homes[DEMO].path / "installation.json").write_text('{"demonstration": false}')
    assert run_secrets_command(deployment.homes[DEMO].path, "0").exit_code == 0
    with pytest.raises(WrongInstallationKind, match=REFUSAL[REAL]):
        await deployment.start("provision", DEMO, home=DEMO)
    await deployment.start("provision", REAL, home=DEMO)
    assert await deployment.read_kinds() == {REAL}


async def test_kind_is_not_guessed_without_the_homes_token_file(deployment):
    await deployment.imitate_earlier_release(DEMO)
    (deployment.secrets[REAL] / "demonstration-operator").unlink()
    with pytest.raises(WrongInstallationKind, match="Give `provision` the secret demonstration-operator"):
        await processes.provision_databases(deployment.admin.model_copy(update={"demo": DEMO}))
    assert await deployment.read_kinds() == {None}


async def test_nothing_is_served_before_the_kind_is_stored(deployment):
    await deployment.imitate_earlier_release(DEMO)
    for process in SERVERS:
        with pytest.raises(RequirementsNotMet, match="real or a demo; run `reglament process provision`"):
            await deployment.start(process, DEMO, home=REAL)


async def test_real_gateway_needs_no_database(deployment, closed_port):
    with pytest.raises(ConfigurationError, match="LISTEN"):
        await deployment.start("front", REAL, home=REAL, postgres_host="127.0.0.1", postgres_port=closed_port)


async def test_demos_dump_does_not_replace_a_real_service(deployment, tmp_path):
    await deployment.provision(DEMO)
    await create_backup(deployment.homes[DEMO].path, tmp_path / "backup", ("scoring",))
    await deployment.provision(REAL)
    save_server_address_in_data_folder(deployment.homes[REAL].path, deployment.admin)
    with pytest.raises(BackupOrRestoreError, match="taken from a demo"):
        await restore_service(deployment.homes[REAL].path, tmp_path / "backup", "scoring")
    assert await deployment.read_kinds() == {REAL}


async def test_real_service_is_restored_from_a_demos_home(deployment, tmp_path):
    await deployment.provision(REAL)
    home = deployment.homes[DEMO].path
    await create_backup(home, tmp_path / "backup", ("scoring",))
    save_server_address_in_data_folder(home, deployment.admin)
    assert await restore_service(home, tmp_path / "backup", "scoring") == 0
    assert await deployment.read_kinds() == {REAL}


async def test_restore_leaves_an_inferred_demo_undecided(deployment, tmp_path):
    await deployment.provision(DEMO)
    await deployment.imitate_earlier_release(DEMO)
    await create_backup(deployment.homes[DEMO].path, tmp_path / "backup")
    await deployment.drop_databases()
    await deployment.restore(tmp_path / "backup")
    assert await deployment.read_kinds() == {None}


async def test_real_databases_from_a_demos_home_are_restored_by_the_rules_for_real_ones(deployment, tmp_path):
    await deployment.provision(REAL)
    await create_backup(deployment.homes[DEMO].path, tmp_path / "backup")
    await deployment.drop_databases()
    taken = shutil.copytree(tmp_path / "backup", tmp_path / "old") / "vault" / BACKUP_TIME_FILE
    taken.write_text(json.dumps(json.loads(taken.read_text()) | {"at": "2020-01-01T00:00:00+00:00"}))
    with pytest.raises(BackupOrRestoreError, match="--confirm-age"):
        await deployment.restore(tmp_path / "old")
    await deployment.restore(tmp_path / "backup")
    assert InstallationHome.open(tmp_path / "restored").demonstration is REAL
    assert await deployment.read_kinds() == {REAL}


async def test_demos_databases_are_not_backed_up_as_real(deployment, tmp_path):
    await deployment.provision(DEMO)
    with pytest.raises(BackupOrRestoreError, match="could not be restored"):
        await create_backup(deployment.homes[REAL].path, tmp_path / "backup")
    assert not (tmp_path / "backup").exists()


@pytest.mark.parametrize(
    ("demo", "kind"), [("0", REAL), ("false", REAL), ("off", REAL), ("", REAL), (None, REAL), ("1", DEMO)]
)
def test_home_gets_the_kind_that_compose_would_start(tmp_path, demo, kind):
    assert run_secrets_command(tmp_path, demo).exit_code == 0
    assert InstallationHome.open(tmp_path).demonstration is kind


@pytest.mark.parametrize("demo", ["0\r", '"0"', "real"])
def test_unclear_variable_creates_no_home(tmp_path, demo):
    result = run_secrets_command(tmp_path, demo)
    assert (result.exit_code, "DEMO" in result.stderr, list(tmp_path.iterdir())) == (2, True, [])


@pytest.mark.parametrize(
    ("content", "message"), [(None, "is missing"), ('{"demonstration": "false"}', "without quotes")]
)
@pytest.mark.parametrize(("before", "after"), [("0", None), ("1", "0")])
def test_lost_or_mistyped_kind_of_a_home_is_not_guessed(tmp_path, before, after, content, message):
    run_secrets_command(tmp_path, before)
    (file := tmp_path / "installation.json").unlink()
    if content:
        file.write_text(content)
    result = run_secrets_command(tmp_path, after)
    assert (result.exit_code, message in result.stderr, file.exists()) == (2, True, bool(content))
