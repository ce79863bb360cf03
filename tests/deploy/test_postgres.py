"""The embedded PostgreSQL starts, keeps its data, stops, and leaves nothing behind however its parent process ends."""

import ctypes
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace

import asyncpg
import pytest

from deploy.child import ServerStartFailed
from deploy.postgres import server_user
from deploy.postgres.binaries import find_postgres_binary
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.home_lock import PostgresAlreadyRunning
from deploy.postgres.provision import provision_databases, set_password

pytestmark = pytest.mark.server

ROOT = Path(__file__).parents[2]
CLONE_NEWUSER = 0x10000000

PARENT_SCRIPT = """
import asyncio, signal, sys, time
from pathlib import Path
import asyncpg
from deploy.postgres.embedded import EmbeddedPostgres

async def note(dsn):
    connection = await asyncpg.connect(dsn)
    await connection.execute("create table if not exists note (text text)")
    await connection.execute("insert into note values ('kept')")
    await connection.close()

signal.signal(signal.SIGINT, signal.default_int_handler)  # started in a shell's background it would be ignored
with EmbeddedPostgres(Path(sys.argv[1])) as server:
    try:
        print(server.pid, flush=True)
        time.sleep(60)
    except KeyboardInterrupt:
        asyncio.run(note(server.build_database_dsn("postgres")))
"""


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module inspect the embedded server itself."""
    return embedded_postgres


@pytest.fixture(scope="module")
def home() -> Iterator[Path]:
    """Yield one home directory for all tests. Each test starts the server in it again."""
    with tempfile.TemporaryDirectory(prefix="a home ") as folder:
        yield Path(folder)


@pytest.fixture
def parent_process(home: Path) -> Iterator[subprocess.Popen[str]]:
    """Yield a separate process, in its own process group, that has started the server."""
    command = [sys.executable, "-c", PARENT_SCRIPT, str(home)]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, start_new_session=True) as process:
        yield process
        process.kill()


def raise_permission_error() -> None:
    raise PermissionError


def become_nameless_user() -> None:
    """Switch to a user id that has no name. If user namespaces are forbidden, the user stays the same."""
    user, group = os.geteuid(), os.getegid()
    if ctypes.CDLL(None).unshare(CLONE_NEWUSER) == 0:
        Path("/proc/self/setgroups").write_text("deny")
        Path("/proc/self/uid_map").write_text(f"54321 {user} 1")
        Path("/proc/self/gid_map").write_text(f"54321 {group} 1")


def read_server_pid(parent: subprocess.Popen[str]) -> int:
    assert parent.stdout is not None
    return int(parent.stdout.readline())


def wait_until_gone(pid: int) -> None:
    """Wait until the process has exited. The test's own timeout ends the wait on failure."""
    while Path(f"/proc/{pid}").exists():
        time.sleep(0.01)


async def run_sql(server: EmbeddedPostgres, sql: str) -> list[object]:
    connection = await asyncpg.connect(server.build_database_dsn("postgres"))
    try:
        return [row[0] for row in await connection.fetch(sql)]
    finally:
        await connection.close()


class TestFirstStart:
    async def test_server_is_postgres_18_with_builtin_c_locale(self, postgres: EmbeddedPostgres) -> None:
        assert (await run_sql(postgres, "select current_setting('server_version_num')::int / 10000")) == [18]
        locale = "select datlocprovider::text || ' ' || datlocale from pg_database where datname = 'postgres'"
        assert (await run_sql(postgres, locale)) == ["b C.UTF-8"]

    async def test_idle_transaction_timeout_is_ten_seconds(self, postgres: EmbeddedPostgres) -> None:
        assert (await run_sql(postgres, "show idle_in_transaction_session_timeout")) == ["10s"]

    def test_server_listens_only_on_a_private_socket(self, postgres: EmbeddedPostgres) -> None:
        assert postgres.socket.stat().st_mode & 0o777 == 0o700
        assert postgres.folder.stat().st_mode & 0o777 == 0o700
        settings = Path(f"/proc/{postgres.pid}/cmdline").read_text().split("\0")
        assert "--listen_addresses=" in settings

    def test_wheel_includes_backup_and_benchmark_tools(self) -> None:
        for tool in ("pg_dump", "pg_restore", "pgbench"):
            assert os.access(find_postgres_binary(tool), os.X_OK)


class TestStartFailure:
    def test_lack_of_disk_space_reports_required_size(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=30 * 2**20))
        with pytest.raises(ServerStartFailed, match="has 30 MB free; a new installation needs 150 MB"):
            EmbeddedPostgres(tmp_path).start()

    def test_start_on_other_os_reports_that_linux_is_required(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(sys, "platform", "darwin")
        with pytest.raises(ServerStartFailed, match="runs on Linux"):
            EmbeddedPostgres(tmp_path).start()


class TestImmediateStop:
    def test_immediate_stop_skips_the_checkpoint(self, home: Path) -> None:
        with EmbeddedPostgres(home) as server:
            server.stop_immediately()
            assert not server.is_running
        assert "received immediate shutdown request" in server.log_path.read_text()


class TestUnusualEnvironment:
    async def test_data_survives_restart_with_spaces_in_path_and_unknown_locale(
        self, home: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("LC_ALL", "xx_YY.UTF-8")
        monkeypatch.setenv("PGDATA", "/nowhere")
        server = EmbeddedPostgres(home)
        with server:
            await run_sql(server, "create table restarted as select 1 as number")
        with server:
            assert await run_sql(server, "select number from restarted") == [1]


class TestLongSocketPath:
    @pytest.mark.parametrize("is_temporary_folder_long", [False, True])
    async def test_long_path_uses_a_temporary_short_socket_folder(
        self, home: Path, tmp_path: Path, is_temporary_folder_long: bool, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        detour = tmp_path / ("long" * 30)
        detour.symlink_to(home)
        if is_temporary_folder_long:
            monkeypatch.setattr("tempfile.tempdir", str(detour))
        server = EmbeddedPostgres(detour)
        with server:
            assert len(str(server.socket)) < 95
            assert await run_sql(server, "select 1") == [1]
        assert not server.socket.exists()


class TestKilledServer:
    async def test_acknowledged_rows_survive_server_kill(self, home: Path) -> None:
        server = EmbeddedPostgres(home)
        with server:
            assert await run_sql(server, "show fsync") == ["on"]
            await run_sql(server, "create table acknowledged (number int)")
            for number in range(50):
                await run_sql(server, f"insert into acknowledged values ({number})")
            server.kill()
            server.start()
            assert await run_sql(server, "select number from acknowledged order by number") == list(range(50))

    async def test_reused_pid_in_stale_pid_file_does_not_block_start(self, home: Path) -> None:
        server = EmbeddedPostgres(home)
        with server:
            server.kill()
            pid_file = server.data / "postmaster.pid"
            lines = pid_file.read_text().splitlines()
            pid_file.write_text("\n".join([str(os.getpid()), *lines[1:]]))
            server.start()
            assert await run_sql(server, "select 1") == [1]


class TestHomeInUse:
    def test_a_second_start_is_refused_and_names_the_first(
        self, home: Path, parent_process: subprocess.Popen[str]
    ) -> None:
        read_server_pid(parent_process)
        with pytest.raises(
            PostgresAlreadyRunning, match=f"already in use by another Reglament \\(process {parent_process.pid}\\)"
        ):
            EmbeddedPostgres(home).start()

    async def test_server_exits_when_its_parent_is_killed(
        self, home: Path, parent_process: subprocess.Popen[str]
    ) -> None:
        pid = read_server_pid(parent_process)
        parent_process.kill()
        parent_process.wait()
        with EmbeddedPostgres(home) as server:  # the lock is released when the first server's last process exits
            assert await run_sql(server, "select 1") == [1]
        wait_until_gone(pid)

    async def test_ctrl_c_leaves_server_running_until_parent_stops_it(
        self, home: Path, parent_process: subprocess.Popen[str]
    ) -> None:
        pid = read_server_pid(parent_process)
        os.killpg(parent_process.pid, signal.SIGINT)
        assert parent_process.wait() == 0
        wait_until_gone(pid)
        with EmbeddedPostgres(home) as server:
            assert await run_sql(server, "select text from note") == ["kept"]


class TestNamelessUser:
    """This happens in a container that runs under an arbitrary user id."""

    def test_server_starts_for_a_user_without_a_name(self, tmp_path: Path) -> None:
        script = "import sys; from pathlib import Path; from deploy.postgres.embedded import EmbeddedPostgres as P\n"
        script += "with P(Path(sys.argv[1])) as server: print(server.is_running)"
        command = [sys.executable, "-c", script, str(tmp_path)]
        result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, preexec_fn=become_nameless_user)
        assert result.stdout == "True\n", result.stderr

    def test_thread_of_a_fork_handler_does_not_prevent_the_namespace(self) -> None:
        if server_user.choose_os_user_switch_function() is not server_user.enter_user_namespace_as_unprivileged_user:
            pytest.skip("PostgreSQL needs no user namespace here, or they are forbidden")

        def enter_with_a_thread() -> None:
            threading.Timer(0.1, int).start()
            server_user.enter_user_namespace_as_unprivileged_user()

        assert subprocess.run(["/bin/true"], preexec_fn=enter_with_a_thread).returncode == 0

    def test_nameless_user_without_namespaces_gets_a_clear_error(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(server_user, "enter_user_namespace_as_unprivileged_user", raise_permission_error)
        monkeypatch.setattr(os, "geteuid", lambda: 54321)
        with pytest.raises(ServerStartFailed, match="54321 has no name"):
            server_user.choose_os_user_switch_function()


class TestRootWithoutNamespaces:
    @pytest.mark.skipif(os.geteuid() != 0, reason="concerns root alone")
    def test_root_without_namespaces_gives_folders_to_user_nobody(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(server_user, "enter_user_namespace_as_unprivileged_user", raise_permission_error)
        (tmp_path / "file").touch()
        assert server_user.choose_os_user_switch_function(tmp_path) is server_user.switch_to_user_nobody
        assert (tmp_path / "file").owner() == "nobody"


async def roles_and_databases(postgres: EmbeddedPostgres) -> set[tuple[str, str]]:
    """Return each role, role membership and database with its id and rights. One that is recreated gets a new id."""
    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    try:
        rows = await admin.fetch(
            "select rolname::text, entry::text from pg_authid entry"
            " union all select member::regrole::text, entry::text from pg_auth_members entry"
            " union all select datname::text, (oid, datdba, datacl)::text from pg_database"
        )
    finally:
        await admin.close()
    return {tuple(row) for row in rows}


class TestProvisionDatabases:
    @pytest.fixture
    async def services(self, postgres: EmbeddedPostgres) -> EmbeddedPostgres:
        await provision_databases(postgres, ["near", "far"])
        return postgres

    async def test_provisioning_again_succeeds(self, services: EmbeddedPostgres) -> None:
        before = await roles_and_databases(services)
        assert {"near", "near_owner", "reglament_near", "far", "reglament_far"} <= {row[0] for row in before}
        await provision_databases(services, ["near", "far"])
        assert await roles_and_databases(services) == before

    async def test_a_service_reaches_no_database_but_its_own(self, services: EmbeddedPostgres) -> None:
        for database in ("reglament_far", "postgres"):
            with pytest.raises(asyncpg.InsufficientPrivilegeError):
                await asyncpg.connect(services.build_database_dsn(database, "near"))

    async def test_owner_role_cannot_reach_another_database(self, services: EmbeddedPostgres) -> None:
        with pytest.raises(asyncpg.InsufficientPrivilegeError):
            await asyncpg.connect(services.build_database_dsn("reglament_far", "near_owner"))

    async def test_a_service_appends_but_changes_nothing_and_owns_nothing(self, services: EmbeddedPostgres) -> None:
        owner = await asyncpg.connect(services.build_database_dsn("reglament_near", "near_owner"))
        await owner.execute("create table if not exists events (id int); grant select, insert on events to near")
        await owner.close()
        service = await asyncpg.connect(services.build_database_dsn("reglament_near", "near"))
        await service.execute("insert into events values (1)")
        for refused in ("update events set id = 2", "delete from events", "truncate events", "create table own ()"):
            with pytest.raises(asyncpg.InsufficientPrivilegeError):
                await service.execute(refused)
        await service.close()

    async def test_a_name_that_would_need_quoting_is_refused(self, postgres: EmbeddedPostgres) -> None:
        with pytest.raises(ValueError, match="not a valid database and role name"):
            await provision_databases(postgres, ['x"; drop'])


class TestSetPassword:
    async def test_password_does_not_appear_in_pg_stat_activity(self, postgres: EmbeddedPostgres) -> None:
        admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
        try:
            await admin.execute("drop role if exists guarded")
            await admin.execute("create role guarded login")
            await set_password(admin, "guarded", "not-to-be-read")
            running = await run_sql(
                postgres, f"select query from pg_stat_activity where pid = {admin.get_server_pid()}"
            )
            await admin.execute("drop role guarded")
        finally:
            await admin.close()
        assert len(running) == 1
        assert "not-to-be-read" not in str(running)
