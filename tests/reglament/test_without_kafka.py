"""Test for starting in Kafka mode when no broker is reachable."""

import pytest

from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.embedded import EmbeddedPostgres
from reglament.embedded.system import EmbeddedSystem
from reglament.storage.home import InstallationHome
from shared.transport import cluster
from tests.support.prepared_databases import copy_prepared_databases


@pytest.mark.server
async def test_startup_error_names_the_unreachable_kafka_address(tmp_path, monkeypatch, closed_port):
    monkeypatch.setattr(cluster, "CREATE_TOPICS_TIMEOUT_SECONDS", 0)
    await copy_prepared_databases(tmp_path)
    with EmbeddedPostgres(tmp_path) as postgres:
        address = f"127.0.0.1:{closed_port}"
        system = EmbeddedSystem(
            InstallationHome.open(tmp_path, demonstration=True), postgres, cluster.KafkaCluster(address)
        )
        with pytest.raises(KafkaUnavailable, match=f"Kafka at {address} did not become ready"):
            await system.start()
        await system.stop()
