"""Two PostgreSQL servers on loopback that accept only TLS, one of them the other's synchronous standby."""

import asyncio
import shutil
import signal
import subprocess
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from deploy.child import exit_with_parent
from deploy.postgres.binaries import BUNDLED_VERSION, CLEAN_ENVIRONMENT
from deploy.postgres.requirements import CONNECTION_ERRORS
from deploy.postgres.server_user import choose_os_user_switch_function
from deploy.postgres.session import open_session
from tests.faults.process import find_free_port
from tests.support.waiting import eventually

ADMIN = "reglament_admin"
PASSWORD = "only-for-this-test"
LOGIN_RULES = "hostssl all,replication all 127.0.0.1/32 scram-sha-256\n"
SETTINGS = {
    "listen_addresses": "127.0.0.1",
    "unix_socket_directories": "",
    "ssl": "on",
    "ssl_cert_file": "server.pem",
    "ssl_key_file": "server.pem",
    "synchronous_standby_names": "*",
    "wal_keep_size": "256MB",
    "log_connections": "on",
    "max_connections": "400",
    "jit": "off",
    "log_error_verbosity": "terse",
    "log_min_error_statement": "panic",
}
HAS_SYNCHRONOUS_STANDBY_SQL = "select exists(select from pg_stat_replication where sync_state = 'sync')"


def fetch_postgres(folder: Path) -> Path | None:
    """Return the folder with the programs of a PostgreSQL that has TLS: the system's, or else conda-forge's."""
    if installed := sorted(Path("/usr/lib/postgresql").glob("1[78]/bin/postgres")):
        return installed[-1].parent
    if not shutil.which("micromamba"):
        return None
    options = ["--quiet", "--yes", "--prefix", folder, "--override-channels", "--channel", "conda-forge"]
    subprocess.run(["micromamba", "create", *options, f"postgresql={BUNDLED_VERSION}"], check=True)
    return folder / "bin"


@dataclass
class Server:
    programs: Path
    data: Path
    port: int = field(default_factory=find_free_port)

    @property
    def dsn(self) -> str:
        return f"postgresql://postgres:{PASSWORD}@127.0.0.1:{self.port}/postgres"

    @property
    def log(self) -> Path:
        return self.data.with_suffix(".log")

    def create(self, certificate: Path) -> None:
        password_file = self.data.with_suffix(".password")
        password_file.write_text(PASSWORD)
        assert self._launch("initdb", "--username=postgres", "--no-sync", f"--pwfile={password_file}").wait() == 0
        (self.data / "pg_hba.conf").write_text(LOGIN_RULES)
        key = shutil.copy(certificate, self.data / "server.pem")
        key.chmod(0o600)
        shutil.chown(key, self.data.stat().st_uid)

    def copy_from(self, primary: Server) -> None:
        assert self._launch("pg_basebackup", f"--dbname={primary.dsn}", "--checkpoint=fast").wait() == 0

    async def start(self, **settings: str) -> None:
        options = [f"--{name}={value}" for name, value in {**SETTINGS, "port": self.port, **settings}.items()]
        self._process = self._launch("postgres", *options)
        await eventually(self._is_ready)

    async def follow(self, primary: Server) -> None:
        (self.data / "standby.signal").touch()
        await self.start(primary_conninfo=primary.dsn)
        await eventually(lambda: primary.query(HAS_SYNCHRONOUS_STANDBY_SQL))

    def stop(self) -> None:
        self._process.send_signal(signal.SIGINT)
        self._process.wait()

    async def query(self, sql: str) -> Any:
        async with open_session(self.dsn) as connection:
            return await connection.fetchval(sql)

    async def _is_ready(self) -> bool:
        assert self._process.poll() is None, self.log.read_text()
        with suppress(*CONNECTION_ERRORS):
            return bool(await self.query("select true"))
        return False

    def _launch(self, program: str, *arguments: str) -> subprocess.Popen[bytes]:
        self.data.mkdir(mode=0o700, exist_ok=True)
        prepare = exit_with_parent(signal.SIGQUIT, choose_os_user_switch_function(self.data))
        command = [self.programs / program, "-D", self.data, *arguments]
        with self.log.open("ab") as log:
            return subprocess.Popen(command, stdout=log, stderr=log, env=CLEAN_ENVIRONMENT, preexec_fn=prepare)


@dataclass
class ReplicatedPostgres:
    primary: Server
    standby: Server

    async def switch_over(self) -> None:
        """Exchange the servers' roles. The old primary gets a new log."""
        await asyncio.to_thread(self.primary.stop)
        assert await self.standby.query("select pg_promote()")
        self.primary, self.standby = self.standby, self.primary
        self.standby.log.rename(self.standby.log.with_suffix(".as-primary.log"))
        await self.standby.follow(self.primary)


@asynccontextmanager
async def run_replicated_postgres(programs: Path, folder: Path, certificate: Path) -> AsyncIterator[ReplicatedPostgres]:
    """Start both servers, and create the administrator that the manual describes."""
    primary = Server(programs, folder / "postgres-1")
    standby = Server(programs, folder / "postgres-2")
    with ExitStack() as running:
        primary.create(certificate)
        await primary.start()
        running.callback(primary.stop)
        standby.copy_from(primary)
        await standby.follow(primary)
        running.callback(standby.stop)
        await primary.query(f"create role {ADMIN} login createdb createrole password '{PASSWORD}'")
        await primary.query(f"grant pg_read_all_stats to {ADMIN} with admin option")
        yield ReplicatedPostgres(primary, standby)
