"""A real Kafka broker without Docker: Apache Kafka in KRaft mode as a child of this process."""

import signal
import tempfile
from pathlib import Path
from typing import Self

from deploy.kafka.addresses import find_free_ports, generate_cluster_id
from deploy.kafka.broker_process import BrokerProcess, PortTaken
from deploy.kafka.jars import fetch_jars, find_java, get_kafka_cache_dir, lock_jar_cache
from deploy.kafka.jvm import get_jvm_class_data_archive_path
from shared.progress import track_progress

_MAX_START_ATTEMPTS = 5


class LocalKafkaBroker:
    """A single unauthenticated Kafka broker on the loopback interface, with its data in `root`.

    The broker exits with this process, but its data remains and is reused by the next broker. The address stays the
    same after this object's first start.
    """

    def __init__(self, root: Path, *options: str) -> None:
        """Set up the broker without starting it. `options` are extra JVM options."""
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
    def bootstrap_servers(self) -> str:
        """The address for clients. Raises RuntimeError before the first start."""
        if self._ports is None:
            raise RuntimeError("the broker hasn't been started")
        return f"127.0.0.1:{self._ports[0]}"

    @property
    def pid(self) -> int:
        """The broker's process id. Raises RuntimeError if it is not running."""
        return self._node.pid

    @property
    def is_running(self) -> bool:
        return self._node.is_running

    @track_progress("Starting Kafka")
    def start(self) -> None:
        """Start the broker and wait until it serves, which takes a second or two. The first start also downloads the
        jars.

        Call this from the main thread. Raises KafkaUnavailable if this machine cannot run a broker, or
        ServerStartFailed.
        """
        prepare_broker_files()
        self._start_with_retries()

    def stop(self, seconds: float = 15) -> None:
        """Stop the broker cleanly, or kill it after `seconds`. Do nothing if it is not running."""
        self._node.stop(signal.SIGTERM, seconds)

    def kill(self) -> None:
        """Kill the broker to simulate a crash.

        The next start takes about two seconds, because the old session must expire.
        """
        self._node.stop(signal.SIGKILL)

    def restart(self) -> None:
        self.stop()
        self.start()

    def _start_with_retries(self) -> None:
        """Start on free ports, and retry if another program takes one of them first."""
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
        self._node.write_broker_settings(
            "server.properties", NODE=1, PORT=port, CPORT=controller_port, VOTERS=voters, REPLICATION=1, INSYNC=1
        )
        if self._node.cluster_id is None:
            self._node.format_storage(generate_cluster_id())
        self._node.launch(*self._options)
        self._node.wait_until_ready()


def prepare_broker_files() -> None:
    """Download the jars and build the class-data archive that halves the broker's start time.

    This takes about ten seconds, once per machine. Raises KafkaUnavailable.
    """
    find_java()
    fetch_jars()
    if get_jvm_class_data_archive_path().exists():
        return
    with lock_jar_cache():
        if not get_jvm_class_data_archive_path().exists():
            _build_jvm_class_data_archive()


def _build_jvm_class_data_archive() -> None:
    get_kafka_cache_dir().mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=get_kafka_cache_dir()) as folder:
        new_archive = Path(folder) / get_jvm_class_data_archive_path().name
        broker = LocalKafkaBroker(Path(folder) / "broker", f"-XX:ArchiveClassesAtExit={new_archive}")
        broker._start_with_retries()
        broker.stop(seconds=60)
        new_archive.rename(get_jvm_class_data_archive_path())
