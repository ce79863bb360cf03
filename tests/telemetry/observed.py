"""An installation whose telemetry a test can inspect."""

import io
from dataclasses import dataclass

from shared.telemetry.recording import FlushSpansFunction
from shared.transport.cluster import KafkaCluster
from tests.journeys.installation import Installation
from tests.telemetry.collector import FakeCollector


@dataclass
class ObservedInstallation:
    """A running installation with its spans, logs, requested URLs and Kafka cluster."""

    installation: Installation
    collected: FakeCollector
    flush: FlushSpansFunction
    log_output: io.StringIO
    urls: list[str]
    cluster: KafkaCluster | None

    async def fetch_metrics(self) -> str:
        return (await self.installation.http.get("/metrics")).text
