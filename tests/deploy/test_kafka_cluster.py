"""The secured Kafka cluster: what survives a restart, when it counts as a new cluster, and losing one of three
brokers.
"""

import shutil
from pathlib import Path

import pytest
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewTopic

from deploy.kafka.cluster import BrokerCluster
from shared.transport.cluster import KafkaCluster, cluster_id

pytestmark = pytest.mark.server

PASSWORD = "admin-password"


def get_admin_settings(brokers: BrokerCluster) -> KafkaCluster:
    return KafkaCluster(brokers.bootstrap_servers, "admin", PASSWORD)


async def make_topic(admin: KafkaCluster, topic: str, replication: int) -> None:
    client = AIOKafkaAdminClient(**admin.client_options)
    await client.start()
    await client.create_topics([NewTopic(topic, 1, replication)])
    await client.close()


async def send(admin: KafkaCluster, topic: str, *values: bytes) -> None:
    options = {"enable_idempotence": True, "retry_backoff_ms": 50, "metadata_max_age_ms": 5000}
    async with AIOKafkaProducer(**admin.client_options, **options) as producer:
        for value in values:
            await producer.send_and_wait(topic, value)


async def read_first_values(admin: KafkaCluster, topic: str, count: int) -> list[bytes]:
    async with AIOKafkaConsumer(topic, **admin.client_options, auto_offset_reset="earliest") as consumer:
        return [(await consumer.getone()).value for _ in range(count)]


class TestSingleBrokerRestart:
    async def test_address_and_records_survive_a_restart(self, tmp_path: Path) -> None:
        with BrokerCluster(tmp_path / "a root", 1, PASSWORD) as brokers:
            admin = get_admin_settings(brokers)
            await make_topic(admin, "kept", 1)
            await send(admin, "kept", b"one")
            original_id = await cluster_id(admin)
        with BrokerCluster(tmp_path / "a root", 1, PASSWORD) as restarted:
            assert get_admin_settings(restarted) == admin
            assert await cluster_id(admin) == original_id
            assert await read_first_values(admin, "kept", 1) == [b"one"]
            restarted.kill(0)
            assert (restarted.is_running, restarted.pids) == (False, (None,))

    @pytest.mark.exhaustive
    async def test_wiped_cluster_gets_new_id_at_the_same_address(self, tmp_path: Path) -> None:
        with BrokerCluster(tmp_path, 1, PASSWORD) as brokers:
            admin, original_id = get_admin_settings(brokers), await cluster_id(get_admin_settings(brokers))
        shutil.rmtree(tmp_path / "1" / "data")
        with BrokerCluster(tmp_path, 1, PASSWORD) as wiped:
            assert get_admin_settings(wiped) == admin
            assert await cluster_id(admin) != original_id

    def test_data_of_a_different_cluster_size_is_rejected(self, tmp_path: Path) -> None:
        (tmp_path / "ports.json").write_text("[[20001, 20002]]")
        with pytest.raises(ValueError, match=r"holds a cluster of 1 brokers, not of 3$"):
            BrokerCluster(tmp_path, 3, PASSWORD).start()


@pytest.mark.exhaustive
class TestLeaderFailure:
    async def test_remaining_brokers_keep_every_acknowledged_record(self, tmp_path: Path) -> None:
        with BrokerCluster(tmp_path, 3, PASSWORD) as brokers:
            admin = get_admin_settings(brokers)
            await make_topic(admin, "kept", 3)
            await send(admin, "kept", b"one")
            leader = await _find_leader(admin, "kept")
            brokers.kill(leader)
            await send(admin, "kept", b"two")
            assert await read_first_values(admin, "kept", 2) == [b"one", b"two"]
            brokers.restart_broker(leader)
            assert brokers.is_running
            brokers.kill((leader + 1) % 3)
            await send(admin, "kept", b"three")
            assert await read_first_values(admin, "kept", 3) == [b"one", b"two", b"three"]
            for broker in range(3):  # a clean stop of three brokers is slow
                brokers.kill(broker)


class TestAdminPassword:
    @pytest.mark.parametrize("password", ["", 'a"b', "a,b", "a]b", "a b", "a\nb"])
    def test_password_with_unsafe_characters_is_rejected(self, tmp_path: Path, password: str) -> None:
        with pytest.raises(ValueError, match="may hold letters, digits"):
            BrokerCluster(tmp_path, 1, password)


async def _find_leader(admin: KafkaCluster, topic: str) -> int:
    client = AIOKafkaAdminClient(**admin.client_options)
    await client.start()
    (described,) = await client.describe_topics([topic])
    await client.close()
    return int(described["partitions"][0]["leader"]) - 1
