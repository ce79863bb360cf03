"""The broker that runs from Maven jars serves clients, keeps its data after a kill, and exits with its parent."""

import socket
import subprocess
import sys
import time
from pathlib import Path

import pytest
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewTopic

from deploy.kafka import broker as broker_module
from deploy.kafka.addresses import find_free_ports
from deploy.kafka.broker import LocalKafkaBroker

pytestmark = pytest.mark.server

ROOT = Path(__file__).parents[2]

PARENT_SCRIPT = """
import sys, time
from pathlib import Path
from deploy.kafka.broker import LocalKafkaBroker

broker = LocalKafkaBroker(Path(sys.argv[1]))
broker.start()
print(broker.pid, flush=True)
time.sleep(60)
"""


async def make_topic(bootstrap: str, topic: str) -> None:
    admin = AIOKafkaAdminClient(bootstrap_servers=bootstrap)
    await admin.start()
    await admin.create_topics([NewTopic(topic, num_partitions=1, replication_factor=1)])
    await admin.close()


async def send(bootstrap: str, topic: str, value: bytes) -> None:
    async with AIOKafkaProducer(bootstrap_servers=bootstrap, enable_idempotence=True) as producer:
        await producer.send_and_wait(topic, value)


async def read_first_value(bootstrap: str, topic: str) -> bytes | None:
    async with AIOKafkaConsumer(topic, bootstrap_servers=bootstrap, auto_offset_reset="earliest") as consumer:
        value: bytes | None = (await consumer.getone()).value
        return value


@pytest.mark.exhaustive
class TestKilledBroker:
    async def test_acknowledged_record_survives_broker_kill(self, tmp_path: Path) -> None:
        with LocalKafkaBroker(tmp_path / "a root") as broker:
            address = broker.bootstrap_servers
            await make_topic(address, "kept")
            await send(address, "kept", b"one")
            broker.kill()
            broker.start()
            assert broker.bootstrap_servers == address
            assert await read_first_value(address, "kept") == b"one"


@pytest.mark.exhaustive
class TestKilledParent:
    def test_broker_exits_when_its_parent_is_killed(self, tmp_path: Path) -> None:
        command = [sys.executable, "-c", PARENT_SCRIPT, str(tmp_path / "root")]
        with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True) as owner:
            assert owner.stdout is not None
            pid = int(owner.stdout.readline())
            owner.kill()
        while Path(f"/proc/{pid}").exists():  # the test's own timeout ends this loop on failure
            time.sleep(0.01)


class TestPortAlreadyTaken:
    def test_broker_starts_on_another_port_if_first_is_taken(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        free = find_free_ports(2)
        with socket.create_server(("127.0.0.1", 0)) as other:
            taken = int(other.getsockname()[1])
            offers = iter([[taken, free[1]], free])
            monkeypatch.setattr(broker_module, "find_free_ports", lambda _: next(offers))
            with LocalKafkaBroker(tmp_path / "root") as broker:
                assert broker.bootstrap_servers == f"127.0.0.1:{free[0]}"
                broker.kill()  # a clean stop is slow
