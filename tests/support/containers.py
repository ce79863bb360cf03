"""PostgreSQL from testcontainers, for machines that have a Docker engine."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from urllib.parse import quote

from deploy.postgres.embedded import SERVER_SETTINGS

POSTGRES_IMAGE = "postgres:18"
POSTGRES_PORT = 5432
LOOPBACK = "127.0.0.1"
INITDB_ARGS = "--locale=C --locale-provider=builtin --builtin-locale=C.UTF-8 --encoding=UTF8"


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

    settings = SERVER_SETTINGS | {"listen_addresses": "*"}
    container = PostgresContainer(POSTGRES_IMAGE, POSTGRES_PORT, username="postgres", dbname="postgres")
    container.with_env("POSTGRES_HOST_AUTH_METHOD", "trust")
    container.with_env("POSTGRES_INITDB_ARGS", INITDB_ARGS)
    container.with_command(["postgres", *(f"--{name}={value}" for name, value in settings.items())])
    # Docker's notation for "any free port on this address". `with_bind_ports` accepts no address.
    container.ports[str(POSTGRES_PORT)] = (LOOPBACK, None)
    with container:
        yield ContainerPostgres(container.get_exposed_port(POSTGRES_PORT))
