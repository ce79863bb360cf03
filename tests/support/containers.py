"""PostgreSQL and Kafka from testcontainers, in the images of docker-compose.yml. Only TESTCONTAINERS=1 chooses them."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

from deploy.kafka.addresses import find_free_ports
from deploy.postgres.embedded import SERVER_SETTINGS
from reglament.stack.compose import COMPOSE_FILE
from shared.texts.bundled_yaml import load_bundled_yaml
from tests.support.waiting import TEST_TIMEOUT_SECONDS

POSTGRES_PORT = 5432
LOOPBACK = "127.0.0.1"


def are_containers_requested() -> bool:
    return os.environ.get("TESTCONTAINERS") == "1"


def read_compose_service(name: str) -> Any:
    return load_bundled_yaml(COMPOSE_FILE)["services"][name]


@dataclass(frozen=True)
class ContainerPostgres:
    """The address of a PostgreSQL container. Implements the `PostgresCluster` protocol, as EmbeddedPostgres does."""

    port: int
    database_name_prefix: str = ""

    def build_database_dsn(self, database: str, user: str = "postgres") -> str:
        return f"postgresql://{quote(user)}@{LOOPBACK}:{self.port}/{quote(database)}"


@contextmanager
def postgres_container() -> Iterator[ContainerPostgres]:
    """Run PostgreSQL in a container with the embedded server's locale and settings.

    The roles that tests create have no passwords, so the server trusts every client and is published on loopback only.
    """
    from testcontainers.community.postgres import PostgresContainer  # slow to import, and seldom needed

    service, settings = read_compose_service("postgres"), SERVER_SETTINGS | {"listen_addresses": "*"}
    container = PostgresContainer(service["image"], POSTGRES_PORT, username="postgres", dbname="postgres")
    container.with_env("POSTGRES_HOST_AUTH_METHOD", "trust")
    container.with_env("POSTGRES_INITDB_ARGS", service["environment"]["POSTGRES_INITDB_ARGS"])
    container.with_command(["postgres", *(f"--{name}={value}" for name, value in settings.items())])
    # Docker's notation for "any free port on this address". `with_bind_ports` accepts no address.
    container.ports[str(POSTGRES_PORT)] = (LOOPBACK, None)
    with _run_without_reaper(container):
        yield ContainerPostgres(container.get_exposed_port(POSTGRES_PORT))


@contextmanager
def kafka_container() -> Iterator[str]:
    """Run Kafka in a container with the bundled broker's settings, and yield its address. It asks for no password.

    testcontainers' own KafkaContainer can start only Confluent's images.
    """
    from testcontainers.core.container import DockerContainer  # slow to import, and seldom needed
    from testcontainers.core.wait_strategies import LogMessageWaitStrategy

    port, controller_port = find_free_ports(2)  # The advertised port must be the same inside and outside.
    container = DockerContainer(read_compose_service("kafka")["image"])
    for name, value in _build_broker_settings(port, controller_port).items():
        container.with_env(f"KAFKA_{name.upper().replace('.', '_')}", value)
    container.ports[str(port)] = (LOOPBACK, port)
    container.waiting_for(LogMessageWaitStrategy("Kafka Server started").with_startup_timeout(TEST_TIMEOUT_SECONDS))
    with _run_without_reaper(container):
        yield f"{LOOPBACK}:{port}"


def _build_broker_settings(port: int, controller_port: int) -> dict[str, str]:
    template, controller = (
        (COMPOSE_FILE.parent / "kafka" / "server.properties").read_text(),
        f"{LOOPBACK}:{controller_port}",
    )
    text = template.format(
        NODE=1,
        PORT=port,
        CPORT=controller_port,
        VOTERS=f"1@{controller}",
        REPLICATION=1,
        INSYNC=1,
        ROOT="/var/lib/kafka",
    )
    settings = dict(line.split("=", 1) for line in text.splitlines() if line and not line.startswith("#"))
    return settings | {"listeners": f"CLIENTS://:{port},CONTROLLER://{controller}"}


@contextmanager
def _run_without_reaper(container: Any) -> Iterator[None]:
    """The reaper, which removes the containers of a killed run, would publish a port on all interfaces."""
    from testcontainers.core.config import testcontainers_config

    testcontainers_config.ryuk_disabled = True
    with container:
        yield
