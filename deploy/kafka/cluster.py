"""A secured Kafka cluster of one or three brokers without Docker, run as child processes."""

import json
import re
import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Self

from deploy.kafka.addresses import find_free_ports, generate_cluster_id
from deploy.kafka.agency_listener import AgencyListener
from deploy.kafka.broker import prepare_broker_files
from deploy.kafka.broker_process import BrokerProcess, PortTaken
from shared.paths import is_present
from shared.progress import track_progress

ADMIN_USER = "admin"
_MAX_START_ATTEMPTS = 5
_SAFE_PASSWORD_PATTERN = re.compile(r"[A-Za-z0-9_.~-]+")


PortsPerBroker = list[list[int]]
"""The client port and the controller port of each broker."""


class BrokerCluster:
    """`count` Kafka brokers on the loopback interface, with their data in `root`. A cluster of three survives one
    failure.

    Clients log in with SCRAM-SHA-512. At first there is only the superuser `admin`. Brokers are numbered from 0.
    Addresses and data survive a restart. With `agency_listener`, the brokers also accept TLS connections from outside.
    Raises ValueError for a password that Kafka's settings cannot hold.
    """

    def __init__(
        self, root: Path, count: int, admin_password: str, agency_listener: AgencyListener | None = None
    ) -> None:
        if not _SAFE_PASSWORD_PATTERN.fullmatch(admin_password):
            raise ValueError("the administrator's password may hold letters, digits and _.~- only")
        self._root, self._password, self._agency_listener = root.absolute(), admin_password, agency_listener
        self._nodes = [BrokerProcess(self._root / str(number)) for number in range(1, count + 1)]

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    @property
    def ports(self) -> tuple[int, ...]:
        """The client port of each broker. Raises FileNotFoundError before the first start."""
        return tuple(port for port, _ in self._read_ports())

    @property
    def bootstrap_servers(self) -> str:
        """The comma-separated addresses for clients. Raises FileNotFoundError before the first start."""
        return ",".join(f"127.0.0.1:{port}" for port in self.ports)

    @property
    def pids(self) -> tuple[int | None, ...]:
        """The process id of each broker, or None for a broker that is not running."""
        return tuple(node.pid if node.is_running else None for node in self._nodes)

    @property
    def is_running(self) -> bool:
        """True if all brokers are running."""
        return all(node.is_running for node in self._nodes)

    @track_progress("Starting Kafka")
    def start(self) -> None:
        """Start all brokers and wait until they serve. This takes two to four seconds, and longer the first time.

        Call this from the main thread. Raises ValueError if the data belongs to a different number of brokers,
        KafkaUnavailable if this machine cannot run a broker, ConfigurationError if the agencies' port is taken, or
        ServerStartFailed.
        """
        if self._agency_listener:
            self._agency_listener.require_free_ports()
        prepare_broker_files()
        for attempt in range(1, _MAX_START_ATTEMPTS + 1):
            try:
                self._start(self._read_ports() if is_present(self._ports_file) else self._allocate_ports())
            except PortTaken:
                self._stop_all_brokers(signal.SIGKILL)
                if attempt == _MAX_START_ATTEMPTS:
                    raise
                self._allocate_ports()
            else:
                return

    def stop(self, seconds: float = 15) -> None:
        """Stop all brokers cleanly, and kill any that takes longer than `seconds`."""
        self._stop_all_brokers(signal.SIGTERM, seconds)

    def kill(self, broker: int) -> None:
        """Kill one broker to simulate a crash."""
        self._nodes[broker].stop(signal.SIGKILL)

    def launch_broker(self, broker: int) -> None:
        """Start a stopped broker without waiting until it serves. Call this from the main thread."""
        self._nodes[broker].stop(signal.SIGKILL)
        self._nodes[broker].launch()

    def restart_broker(self, broker: int) -> None:
        """Restart one broker, whether or not it is running, and wait until it serves.

        Call this from the main thread.
        """
        self._nodes[broker].stop(signal.SIGTERM)
        self._nodes[broker].launch()
        self._nodes[broker].wait_until_ready()

    @property
    def _ports_file(self) -> Path:
        return self._root / "ports.json"

    def _read_ports(self) -> PortsPerBroker:
        ports: PortsPerBroker = json.loads(self._ports_file.read_text())
        if len(ports) != len(self._nodes):
            raise ValueError(f"{self._root} holds a cluster of {len(ports)} brokers, not of {len(self._nodes)}")
        return ports

    def _allocate_ports(self) -> PortsPerBroker:
        free = iter(find_free_ports(2 * len(self._nodes)))
        ports = [[next(free), next(free)] for _ in self._nodes]
        self._root.mkdir(parents=True, exist_ok=True, mode=0o700)
        temporary_file = self._ports_file.with_suffix(".fresh")
        temporary_file.write_text(json.dumps(ports))
        temporary_file.rename(self._ports_file)
        return ports

    def _start(self, ports: PortsPerBroker) -> None:
        self._configure_brokers(ports)
        self._format_storage()
        for node in self._nodes:
            node.launch()
        for node in self._nodes:
            node.wait_until_ready()

    def _format_storage(self) -> None:
        """Format the data folders of the Kafka brokers that have no data yet.

        If all brokers are empty, use a new cluster id, so that the outbox relays send all events again.
        """
        cluster = next((node.cluster_id for node in self._nodes if node.cluster_id), None) or generate_cluster_id()
        admin = f"SCRAM-SHA-512=[name={ADMIN_USER},password={self._password}]"
        with ThreadPoolExecutor() as executor:
            unformatted = [node for node in self._nodes if node.cluster_id is None]
            list(executor.map(lambda node: node.format_storage(cluster, "--add-scram", admin), unformatted))

    def _configure_brokers(self, ports: PortsPerBroker) -> None:
        count = len(self._nodes)
        voters = ",".join(f"{number}@127.0.0.1:{port}" for number, (_, port) in enumerate(ports, 1))
        shared = {"VOTERS": voters, "REPLICATION": count, "INSYNC": max(1, count - 1), "PASSWORD": self._password}
        for number, (node, (port, controller_port)) in enumerate(zip(self._nodes, ports, strict=True), 1):
            files = ["server.properties", "secured.properties"]
            values = {"NODE": number, "PORT": port, "CPORT": controller_port, **shared}
            if listener := self._agency_listener:
                files.append("agencies.properties")
                address = listener.addresses[number - 1]
                values |= {"AGENCIES_ADDRESS": address, "AGENCIES_BIND": address.bind_address}
                values["AGENCIES_PEM"] = node.write_keystore(listener.keystore.encode_as_pem())
            node.write_broker_settings(*files, **values)

    def _stop_all_brokers(self, stop_signal: signal.Signals, seconds: float = 15) -> None:
        for node in self._nodes:
            node.send_signal(stop_signal)
        for node in self._nodes:
            node.stop(stop_signal, seconds)
