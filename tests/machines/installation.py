"""Spread an installation over hosts, with the commands, variables and ports of docs/operations/machines.md."""

import asyncio
import os
import signal
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from unittest.mock import patch

from deploy.child import exit_with_parent
from deploy.kafka.agency_listener import load_agency_listener
from deploy.kafka.cluster import BrokerCluster
from deploy.postgres.embedded import SERVER_SETTINGS, EmbeddedPostgres
from deploy.postgres.session import open_session
from shared.contracts.services import SERVICES
from tests.machines.network import SERVERS_ADDRESS, Host, create_hosts, start_firewall
from tests.support.certificates import create_listener_pem
from tests.support.cli import REGLAMENT_EXECUTABLE

WEB_HOST = "web"
POSTGRES_PORT = 5432
KAFKA_PORT = 9093
WEBHOOK_PORT = 8443
API_PORT = 8000
WORKER_PORT = 8001
KAFKA_ADDRESS = f"{SERVERS_ADDRESS}:{KAFKA_PORT}"
FEED_AGENCY = "treasury"
"""The agency that has a feed topic."""
PG_HBA_RULES = f"local all postgres trust\nhost all all {SERVERS_ADDRESS}/24 scram-sha-256\n"


@dataclass
class SpreadInstallation:
    """A demo with one host for each service, and one for the gateway and the portal.

    This process's namespace is the administrator's machine. It also has PostgreSQL and Kafka.
    """

    folder: Path
    hosts: dict[str, Host]

    @property
    def home(self) -> Path:
        return self.folder / "home"

    @property
    def url(self) -> str:
        return f"http://{self.hosts[WEB_HOST].address}:{API_PORT}"

    @property
    def authorities_file(self) -> Path:
        return self.folder / "authorities.pem"

    @property
    def postgres(self) -> EmbeddedPostgres:
        return EmbeddedPostgres(self.folder / "server", self.folder / "pg_hba.conf")

    @property
    def _common_variables(self) -> dict[str, str]:
        return {
            "PATH": os.environ["PATH"],
            "DEMO": "1",
            "POSTGRES_HOST": SERVERS_ADDRESS,
            "KAFKA_BOOTSTRAP": KAFKA_ADDRESS,
            "KAFKA_CA": str(self.authorities_file),
            "SSL_CERT_FILE": str(self.authorities_file),
            "REGLAMENT_AGENCIES": str(self.folder / "agencies.yaml"),
        }

    def get_pem_file(self, host: str) -> Path:
        return self.folder / "certificates" / host / "listener.pem"

    def read_secret(self, name: str) -> str:
        return (self.home / "secrets" / name).read_text()

    def administer(self, *command: object) -> str:
        """Run a `reglament` command on the administrator's machine, and return its output."""
        own = {"REGLAMENT_HOME": str(self.home), "SECRETS": str(self.home / "secrets")}
        variables = self._common_variables | own | {"HOST": self.hosts[WEB_HOST].address}
        result = subprocess.run(
            [REGLAMENT_EXECUTABLE, *map(str, command)], env=variables, capture_output=True, text=True
        )
        assert result.returncode == 0, f"{command}: {result.stdout[-3000:]}{result.stderr[-3000:]}"
        return result.stdout

    def write_files(self) -> None:
        """Write the certificates, the agencies file, the server's login rules and each process's secrets."""
        addresses = {"servers": SERVERS_ADDRESS} | {service: self.hosts[service].address for service in SERVICES}
        certificates = []
        for name, address in addresses.items():
            self.get_pem_file(name).parent.mkdir(parents=True)
            certificates.append(create_listener_pem(self.get_pem_file(name).parent, address)[1].read_text())
        self.authorities_file.write_text("".join(certificates))
        (self.folder / "agencies.yaml").write_text(f"- {{name: {FEED_AGENCY}, feed: true}}\n")
        (self.folder / "pg_hba.conf").write_text(PG_HBA_RULES)
        (self.folder / "logs").mkdir()
        self.administer("secrets", "--export", self.folder / "exported")

    def list_allowed_connections(self) -> Iterator[tuple[str, str, int]]:
        web = self.hosts[WEB_HOST].address
        yield web, SERVERS_ADDRESS, POSTGRES_PORT  # only in a demo, for the legal clock
        yield self.hosts["intake"].address, SERVERS_ADDRESS, WEBHOOK_PORT
        for address in (self.hosts[service].address for service in SERVICES):
            yield from ((address, SERVERS_ADDRESS, port) for port in (POSTGRES_PORT, KAFKA_PORT))
            yield web, address, API_PORT

    def start_servers(self, stack: ExitStack) -> None:
        """Start the stand-ins for the operator's servers. The bundled broker's TLS listener serves all Kafka clients."""
        with patch.dict(SERVER_SETTINGS, listen_addresses=SERVERS_ADDRESS):
            stack.enter_context(self.postgres)
        asyncio.run(self._set_administrator_password())
        variables = {"KAFKA_AGENCIES": KAFKA_ADDRESS, "KAFKA_AGENCIES_PEM": str(self.get_pem_file("servers"))}
        listener = load_agency_listener(1, variables)
        stack.enter_context(BrokerCluster(self.folder / "brokers", 1, self.read_secret("kafka-admin"), listener))

    async def _set_administrator_password(self) -> None:
        async with open_session(self.postgres.build_database_dsn("postgres")) as session:
            await session.execute(f"alter role postgres password '{self.read_secret('postgres-admin')}'")

    def start_processes(self, stack: ExitStack) -> None:
        for service in SERVICES:
            address = self.hosts[service].address
            api = {"LISTEN": f"{address}:{API_PORT}", "LISTEN_PEM": str(self.get_pem_file(service))}
            self._start(stack, service, f"{service}-api", f"api {service}", api)
            self._start(
                stack, service, f"{service}-worker", f"worker {service}", {"LISTEN": f"{address}:{WORKER_PORT}"}
            )
        portal = {"LISTEN": f"127.0.0.1:{WORKER_PORT}", "PORTAL_INTERFACE": f"http://127.0.0.1:{API_PORT}"}
        self._start(stack, WEB_HOST, "portal-api", "api portal", portal)
        gateway = {f"UPSTREAM_{s.upper()}": f"https://{self.hosts[s].address}:{API_PORT}" for s in SERVICES}
        gateway |= {"UPSTREAM_PORTAL": f"http://{portal['LISTEN']}", "LISTEN": f"0.0.0.0:{API_PORT}"}
        self._start(stack, WEB_HOST, "front", "front", gateway)

    def _start(self, stack: ExitStack, host: str, name: str, command: str, variables: Mapping[str, str]) -> None:
        """Start a process. Nothing restarts it, so it has to survive every cut."""
        with (self.folder / "logs" / f"{name}.log").open("w") as log:
            process = subprocess.Popen(
                [*self.hosts[host].command_prefix, REGLAMENT_EXECUTABLE, "process", *command.split()],
                env={**self._common_variables, "SECRETS": str(self.folder / "exported" / name), **variables},
                stdout=log,
                stderr=log,
                preexec_fn=exit_with_parent(signal.SIGKILL),
                start_new_session=True,
            )
        stack.enter_context(process)
        stack.callback(process.kill)


@contextmanager
def start_spread_installation(folder: Path) -> Iterator[SpreadInstallation]:
    """Start everything without waiting until the processes are ready. Call this outside an event loop."""
    with ExitStack() as stack:
        installation = SpreadInstallation(folder, stack.enter_context(create_hosts([WEB_HOST, *SERVICES])))
        start_firewall(installation.list_allowed_connections())
        installation.write_files()
        installation.start_servers(stack)
        installation.administer("process", "provision")
        installation.administer("process", "topics")
        installation.start_processes(stack)
        yield installation
