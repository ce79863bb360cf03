"""PostgreSQL and Kafka of a distributed installation on one machine: started, and started again when they die."""

import contextlib
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from deploy.child import ServerStartFailed
from deploy.kafka.cluster import BrokerCluster
from deploy.postgres.embedded import AlreadyRunning, EmbeddedPostgres
from reglament.stack.control import ProcessRow
from shared.telemetry.log import log

# The administrator comes in where only this user reaches the socket; services show their passwords, as elsewhere.
PG_HBA_RULES = "local all postgres trust\nlocal all all scram-sha-256\n"
POSTGRES_PORT = 5432
RESTART_DELAY_SECONDS = 1.0
"""Seconds between two starts of a server that keeps dying."""
BROKER_STOP_TIMEOUT_SECONDS = 8.0
"""Seconds for the brokers to stop: of three, the last ones lack their quorum and would never end."""


class LocalServers:
    """To be used from the main thread, which the kernel ends them with."""

    def __init__(self, home: Path, brokers: int, kafka_password: str) -> None:
        access = home / "postgres-access"
        access.write_text(PG_HBA_RULES)
        self.postgres = EmbeddedPostgres(home, access)
        self.brokers = BrokerCluster(home / "brokers", brokers, kafka_password)
        self._count, self._ports = brokers, tuple[int, ...]()
        self._next_restart_at: defaultdict[str, float] = defaultdict(float)

    @property
    def variables(self) -> dict[str, str]:
        """What docker-compose.yml calls these two by; what is set for servers of an operator's own doesn't hold for them."""
        return {
            **dict.fromkeys(
                ("POSTGRES_PREFIX", "POSTGRES_ADMIN", "KAFKA_PREFIX", "KAFKA_ADMIN", "KAFKA_TLS", "KAFKA_CA"), ""
            ),
            "POSTGRES_HOST": str(self.postgres.socket),
            "POSTGRES_PORT": str(POSTGRES_PORT),
            "KAFKA_BOOTSTRAP": self.brokers.bootstrap,
            "KAFKA_REPLICATION": str(self._count),
        }

    def start(self) -> None:
        """Raises AlreadyRunning, KafkaUnavailable, StartFailed, ValueError when the brokers were another number."""
        self.postgres.start()
        self.brokers.start()
        self._ports = self.brokers.ports

    def stop(self) -> None:
        self.brokers.stop(BROKER_STOP_TIMEOUT_SECONDS)
        self.postgres.stop()

    def restart_dead(self, now: float) -> None:
        """Start again what has died; PostgreSQL's start is waited for, a broker's isn't."""
        if not self.postgres.is_running and now >= self._next_restart_at["postgres"]:
            self._record_death("postgres", now)
            self.postgres.stop()
            with contextlib.suppress(AlreadyRunning, ServerStartFailed, OSError):  # its last processes, a full disk
                self.postgres.start()
        for number, pid in enumerate(self.brokers.pids):
            if pid is None and now >= self._next_restart_at[f"kafka-{number + 1}"]:
                self._record_death(f"kafka-{number + 1}", now)
                with contextlib.suppress(OSError):
                    self.brokers.launch_one(number)

    def _record_death(self, name: str, now: float) -> None:
        log("server-died", server=name)
        self._next_restart_at[name] = now + RESTART_DELAY_SECONDS

    def list_processes(self) -> Iterator[ProcessRow]:
        running = self.postgres.is_running
        yield ProcessRow("postgres", "postgres", "database", self.postgres.pid if running else None, None, running)
        for number, (pid, port) in enumerate(zip(self.brokers.pids, self._ports, strict=True), 1):
            yield ProcessRow(f"kafka-{number}", "kafka", "broker", pid, port, pid is not None)
