"""Start the stack's local PostgreSQL and Kafka servers, and restart them if they die."""

import asyncio
import contextlib
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from deploy.child import ServerStartFailed
from deploy.kafka.agency_listener import AgencyListener
from deploy.kafka.cluster import BrokerCluster
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.home_lock import PostgresAlreadyRunning, lock_data_folder
from reglament.settings import Settings
from reglament.stack.control import ProcessStatus
from reglament.stack.kafka_variables import build_kafka_variables
from reglament.storage.external_postgres import find_external_postgres, prepare_external_postgres
from reglament.storage.passwords import write_secret
from shared.progress import track_progress
from shared.telemetry.log import log

# The administrator needs no password, because only this user can reach the socket. Services use passwords.
PG_HBA_RULES = "local all postgres trust\nlocal all all scram-sha-256\n"
POSTGRES_PORT = 5432
RESTART_DELAY_SECONDS = 1.0
"""Minimum time between two restarts of a server."""
BROKER_STOP_TIMEOUT_SECONDS = 8.0
"""How long to wait for the local Kafka brokers to stop.

The wait needs a limit. When a cluster of three brokers stops, the last brokers lose their quorum and can hang.
"""


class LocalServers:
    """The local Kafka brokers, and the bundled PostgreSQL unless the installation uses the operator's own server.

    Use this class only from the main thread, because the servers are killed when the thread that started them exits.
    """

    def __init__(self, home: Path, brokers: int, kafka_password: str, agency_listener: AgencyListener | None) -> None:
        access = home / "postgres-access"
        access.write_text(PG_HBA_RULES)
        self.home = home
        self.postgres = asyncio.run(find_external_postgres(home)) or EmbeddedPostgres(home, access)
        self._home_lock = contextlib.ExitStack()
        self.brokers = BrokerCluster(home / "brokers", brokers, kafka_password, agency_listener)
        self._ports: tuple[int, ...] = ()
        self._next_restart_at: defaultdict[str, float] = defaultdict(float)

    @property
    def compose_variables(self) -> dict[str, str]:
        """Variables that point docker-compose.yml at these servers. Settings meant for other servers are cleared."""
        if isinstance(self.postgres, Settings):
            return build_kafka_variables(self.brokers.ports)
        return {
            **dict.fromkeys(("POSTGRES_PREFIX", "POSTGRES_ADMIN"), ""),
            "POSTGRES_HOST": str(self.postgres.socket),
            "POSTGRES_PORT": str(POSTGRES_PORT),
            **build_kafka_variables(self.brokers.ports),
        }

    @track_progress("Starting PostgreSQL")
    def start(self) -> None:
        """Start PostgreSQL and the brokers.

        Raises PostgresAlreadyRunning, KafkaUnavailable, ServerStartFailed or RequirementsNotMet, or ValueError if the
        number of brokers has changed.
        """
        if isinstance(self.postgres, Settings):
            self._home_lock.enter_context(lock_data_folder(self.home))
            asyncio.run(prepare_external_postgres(self.home, self.postgres))
            write_secret(self.postgres.secrets / "postgres-admin", self.postgres.admin_password)  # for `provision`
        else:
            self.postgres.start()
        self.brokers.start()
        self._ports = self.brokers.ports

    @track_progress("Stopping Kafka and PostgreSQL")
    def stop(self) -> None:
        self.brokers.stop(BROKER_STOP_TIMEOUT_SECONDS)
        self._home_lock.close()
        if isinstance(self.postgres, EmbeddedPostgres):
            self.postgres.stop()

    def restart_dead_servers(self, now: float) -> None:
        """Restart servers that have died. Wait for PostgreSQL to start, but not for a broker."""
        postgres = self.postgres
        if (
            isinstance(postgres, EmbeddedPostgres)
            and not postgres.is_running
            and now >= self._next_restart_at["postgres"]
        ):
            self._record_server_exit("postgres", now)
            postgres.stop()
            # Old processes may linger, or the disk is full.
            with contextlib.suppress(PostgresAlreadyRunning, ServerStartFailed, OSError):
                postgres.start()
        for number, pid in enumerate(self.brokers.pids):
            if pid is None and now >= self._next_restart_at[f"kafka-{number + 1}"]:
                self._record_server_exit(f"kafka-{number + 1}", now)
                with contextlib.suppress(OSError):
                    self.brokers.launch_broker(number)

    def _record_server_exit(self, name: str, now: float) -> None:
        log("server-died", server=name)
        self._next_restart_at[name] = now + RESTART_DELAY_SECONDS

    def list_processes(self) -> Iterator[ProcessStatus]:
        if isinstance(self.postgres, EmbeddedPostgres):
            running = self.postgres.is_running
            yield ProcessStatus(
                "postgres", "postgres", "database", self.postgres.pid if running else None, None, running
            )
        for number, (pid, port) in enumerate(zip(self.brokers.pids, self._ports, strict=True), 1):
            yield ProcessStatus(f"kafka-{number}", "kafka", "broker", pid, port, pid is not None)
