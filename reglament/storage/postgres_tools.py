"""Choose and run PostgreSQL's client programs for a backup or a restore.

The bundled programs need a tunnel for TLS, and pg_dump refuses a server that is newer than itself.
"""

import asyncio
import subprocess
import sys
from collections.abc import Callable
from contextlib import nullcontext
from dataclasses import dataclass
from pathlib import Path
from subprocess import DEVNULL, PIPE
from tempfile import TemporaryFile
from typing import IO, Self

from deploy.postgres.binaries import BUNDLED_VERSION, build_client_command, find_postgres_binary, find_system_clients
from deploy.postgres.provision import PostgresCluster
from deploy.postgres.requirements import CONNECTION_ERRORS
from deploy.postgres.session import open_session
from deploy.postgres.tls_tunnel import TlsTunnel
from deploy.requirements import ServerRequirement
from reglament.storage.backup_encryption import BackupOrRestoreError
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL

SELECT_CONNECTION_SQL = "select current_setting('server_version_num')::int / 10000, inet_client_addr() is not null"
OLD_PROGRAMS_WARNING = (
    "the bundled programs are older than the server;"
    " install PostgreSQL's own pg_dump, pg_restore and psql, version {version} or later"
)
PSQL_OPTIONS = ("--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", f"--command={DISABLE_TIMEOUTS_SQL}")
PipeHandler = Callable[[IO[bytes]], None]


@dataclass(frozen=True)
class PostgresTools:
    """The client programs in `folder`, for one server. `warning` says what they lack for it."""

    cluster: PostgresCluster
    folder: Path
    tunnel: TlsTunnel | None = None
    warning: str = ""

    @classmethod
    async def choose(cls, cluster: PostgresCluster) -> Self:
        """Prefer the system's programs for a server on the network. Either way, TLS is used wherever the services use it."""
        async with open_session(cluster.build_database_dsn("postgres")) as admin:
            [(version, is_on_network)] = await admin.fetch(SELECT_CONNECTION_SQL)
            tunnel = TlsTunnel.like(admin)
        is_newer = version > BUNDLED_VERSION
        if (is_on_network or is_newer) and (system := find_system_clients(version)):
            return cls(cluster, system)
        warning = OLD_PROGRAMS_WARNING.format(version=version) if is_newer else ""
        return cls(cluster, find_postgres_binary("pg_dump").parent, tunnel, warning)

    @classmethod
    async def choose_and_warn(cls, cluster: PostgresCluster) -> Self:
        tools = await cls.choose(cluster)
        if tools.warning:
            sys.stderr.write(f"warning: {tools.warning}\n")
        return tools

    def run(
        self,
        program: str,
        database: str,
        *arguments: str,
        write_input: PipeHandler | None = None,
        read_output: PipeHandler | None = None,
    ) -> None:
        """Run a program, such as pg_dump, as the administrator. Raises BackupOrRestoreError if it fails.

        `write_input` is called with the program's standard input, and `read_output` with its standard output.
        """
        dsn = self.cluster.build_database_dsn(database)
        with self.tunnel.open() if self.tunnel else nullcontext() as tunnel, TemporaryFile() as messages:
            command, environment = build_client_command(self.folder / program, dsn, tunnel)
            process = subprocess.Popen(
                [*command, *arguments],
                env=environment,
                stdin=PIPE,
                stdout=PIPE if read_output else DEVNULL,
                stderr=messages,
            )
            try:
                with process:
                    if write_input and process.stdin:
                        write_input(process.stdin)
                    if read_output and process.stdout:
                        read_output(process.stdout)
            except BackupOrRestoreError, BrokenPipeError:
                if not (write_input and process.returncode):  # Otherwise the program's own message names the cause.
                    raise
            if process.returncode:
                messages.seek(0)
                message = messages.read().decode(errors="replace").strip().removeprefix(f"{program}: ")
                raise BackupOrRestoreError(f"{program}: {message[:500] or 'it was interrupted'}")


async def check_backup_programs(cluster: PostgresCluster) -> list[ServerRequirement]:
    """Try an empty dump, for `reglament check`. Return nothing for an unreachable server, which another line reports."""
    warning = ""
    try:
        tools = await PostgresTools.choose(cluster)
        warning = tools.warning
        await asyncio.to_thread(tools.run, "pg_dump", "postgres", "--schema-only", "--exclude-schema=*")
    except CONNECTION_ERRORS:
        return []
    except BackupOrRestoreError as error:
        reason = f"{warning} ({error})" if warning else str(error)
        return [ServerRequirement("PostgreSQL", "backups", False, reason, to_start=False)]
    message = warning or "pg_dump can read the server"
    return [ServerRequirement("PostgreSQL", "backups", True, message, to_start=False, warning=bool(warning))]
