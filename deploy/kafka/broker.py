"""A real Kafka broker without Docker: Apache Kafka in KRaft mode as a child of this process."""

import signal
import tempfile
from pathlib import Path
from typing import Self

from deploy.kafka.addresses import find_free_ports, generate_cluster_id
from deploy.kafka.broker_process import BrokerProcess, PortTaken
from deploy.kafka.jars import fetch_jars, get_jars_dir, lock_jar_cache
from deploy.kafka.jvm import get_class_archive_path

_MAX_START_ATTEMPTS = 5


class Broker:
    """One broker on the loopback, open to everybody there, with its data in `root`; they outlive it, the process doesn't
    outlive this one.

    The address stays the same from the first start of this object on. Data of an earlier broker are taken up again.
    """

    def __init__(self, root: Path, *options: str) -> None:
        """`options`: for Java, beside our own."""
        self.root = root.absolute()
        self._node = BrokerProcess(root)
        self._options = options
        self._ports: list[int] | None = None

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    @property
    def bootstrap(self) -> str:
        """Address for clients; RuntimeError before the first start."""
        if self._ports is None:
            raise RuntimeError("the broker hasn't been started")
        return f"127.0.0.1:{self._ports[0]}"

    @property
    def pid(self) -> int:
        """The broker's process id; RuntimeError when it isn't running."""
        return self._node.pid

    @property
    def is_running(self) -> bool:
        return self._node.is_running

    def start(self) -> None:
        """Start and return when the broker serves: a second or two; the first start on a machine also fetches the jars.

        To be called from the main thread. Raises KafkaUnavailable where no broker can be had, StartFailed otherwise.
        """
        prepare_broker_files()
        self._start_with_retries()

    def stop(self, seconds: float = 15) -> None:
        """Stop cleanly, or by force when that takes longer than `seconds`; does nothing when not running."""
        self._node.stop(signal.SIGTERM, seconds)

    def kill(self) -> None:
        """Kill as a crash would. The next start takes some two seconds: the old session has to expire."""
        self._node.stop(signal.SIGKILL)

    def restart(self) -> None:
        self.stop()
        self.start()

    def _start_with_retries(self) -> None:
        """Ports are free only until somebody takes them, so a start may need another try."""
        for attempt in range(1, _MAX_START_ATTEMPTS + 1):
            ports = self._ports or find_free_ports(2)
            try:
                self._start_on_ports(*ports)
            except PortTaken:
                if attempt == _MAX_START_ATTEMPTS:
                    raise
            else:
                self._ports = ports
                return

    def _start_on_ports(self, port: int, controller_port: int) -> None:
        voters = f"1@127.0.0.1:{controller_port}"
        self._node.configure(
            "server.properties", NODE=1, PORT=port, CPORT=controller_port, VOTERS=voters, REPLICATION=1, INSYNC=1
        )
        if self._node.cluster_id is None:
            self._node.format_storage(generate_cluster_id())
        self._node.launch(*self._options)
        self._node.wait_until_ready()


def prepare_broker_files() -> None:
    """Have the jars, and an archive of the classes that a broker loads, which halves every start.

    Does something only the first time on a machine: some ten seconds. Raises KafkaUnavailable.
    """
    fetch_jars()
    if get_class_archive_path().exists():
        return
    with lock_jar_cache():
        if not get_class_archive_path().exists():
            _build_class_archive()


def _build_class_archive() -> None:
    with tempfile.TemporaryDirectory(dir=get_jars_dir()) as folder:
        new_archive = Path(folder) / get_class_archive_path().name
        broker = Broker(Path(folder) / "broker", f"-XX:ArchiveClassesAtExit={new_archive}")
        broker._start_with_retries()
        broker.stop(seconds=60)
        new_archive.rename(get_class_archive_path())
