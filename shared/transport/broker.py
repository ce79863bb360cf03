"""Create the FastStream Kafka brokers for the outbox relay, which sends events, and for the receiver, which consumes
them.
"""

from typing import Any

from faststream.kafka import KafkaBroker
from faststream.security import BaseSecurity, SASLScram512

from shared.transport.cluster import KafkaCluster


def create_broker(cluster: KafkaCluster, **options: Any) -> KafkaBroker:
    """Return an unconnected broker with the cluster's addresses and credentials. `options` go to KafkaBroker."""
    return KafkaBroker(
        cluster.bootstrap.split(","),  # FastStream treats a string as a single address
        security=_security_settings(cluster),
        allow_auto_create_topics=False,
        apply_types=False,  # the inbox validates each record separately, so that one bad record does not fail its batch
        **options,
    )


def _security_settings(cluster: KafkaCluster) -> BaseSecurity:
    if cluster.user is None:
        return BaseSecurity(cluster.ssl_context, cluster.tls)
    return SASLScram512(cluster.user, cluster.password or "", cluster.ssl_context, cluster.tls)
