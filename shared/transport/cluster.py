"""Kafka connection settings, detection of a replaced cluster, and topic creation."""

import asyncio
import ssl
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.errors import (
    GroupCoordinatorNotAvailableError,
    InvalidReplicationFactorError,
    KafkaConnectionError,
    KafkaError,
    NodeNotReadyError,
    RequestTimedOutError,
    TopicAlreadyExistsError,
    for_code,
)

from shared.contracts.topics import SERVICES, TOPICS
from shared.contracts.watermark import WATERMARKS
from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.tls import allow_self_made_certificate_authority
from shared.transport.workarounds.closed_connections import detect_closed_connections
from shared.transport.workarounds.cluster_identity import fetch_cluster_id, get_open_kafka_connections
from shared.transport.workarounds.missing_controller import raise_not_ready_if_controller_missing
from shared.transport.workarounds.silent_connections import patch_aiokafka_to_drop_dead_connections

detect_closed_connections()
patch_aiokafka_to_drop_dead_connections()

KEEP_FOREVER_TOPIC_CONFIG = {"retention.ms": "-1", "retention.bytes": "-1", "cleanup.policy": "delete"}
KEEP_ONE_HOUR_TOPIC_CONFIG = {"retention.ms": "3600000", "segment.ms": "3600000", "cleanup.policy": "delete"}
MAX_CONNECT_ATTEMPTS = 10
CREATE_TOPICS_TIMEOUT_SECONDS = 60.0
ADMIN_REQUEST_TIMEOUT_MS = 5000
"""Replaces aiokafka's default of 40 seconds, for which a dead connection would delay delivery after an outage."""
CLUSTER_POLL_SECONDS = 1.0
CLUSTER_RECHECK_SECONDS = 10.0
CLUSTER_NOT_READY_ERRORS = (
    InvalidReplicationFactorError,
    GroupCoordinatorNotAvailableError,
    NodeNotReadyError,
    RequestTimedOutError,
    KafkaConnectionError,
)
"""Kafka errors that are worth retrying while brokers are joining or leaving the cluster.

The cluster's list of brokers is out of date for a short time. It may lack a broker that is starting or was briefly
unreachable. It may also include a broker that has just died. A request to the dead broker fails, but a retry with a new
client may reach a live one.
"""


@dataclass(frozen=True, slots=True)
class KafkaCluster:
    """The settings for connecting to a Kafka cluster. Without `user`, the client does not authenticate.

    `prefix` is put before every topic, group and user name when installations share a cluster. With `tls`, the
    connection is encrypted, and the broker's certificate is verified against `ca_file` or the system's trust store.
    """

    bootstrap: str
    user: str | None = None
    password: str | None = field(default=None, repr=False)
    prefix: str = ""
    tls: bool = False
    ca_file: Path | None = None

    @property
    def security_protocol(self) -> str:
        """The value for Kafka's `security.protocol` setting."""
        return f"{'SASL_' if self.user is not None else ''}{'SSL' if self.tls else 'PLAINTEXT'}"

    @property
    def ssl_context(self) -> ssl.SSLContext | None:
        """The TLS context that verifies the broker's certificate. Raises OSError if the CA file is not valid."""
        return (
            allow_self_made_certificate_authority(ssl.create_default_context(cafile=self.ca_file)) if self.tls else None
        )

    @property
    def client_options(self) -> dict[str, Any]:
        """The keyword arguments with which aiokafka clients connect to this cluster."""
        options: dict[str, Any] = {"bootstrap_servers": self.bootstrap, "security_protocol": self.security_protocol}
        options |= {"ssl_context": self.ssl_context} if self.tls else {}
        if self.user is None:
            return options
        credentials = {"sasl_plain_username": self.user, "sasl_plain_password": self.password}
        return options | {"sasl_mechanism": "SCRAM-SHA-512"} | credentials


async def cluster_id(cluster: KafkaCluster) -> str:
    """Return the cluster's id. A wiped or new cluster has a different one. Raises KafkaError if no broker answers."""
    for _ in range(MAX_CONNECT_ATTEMPTS):
        with suppress(NodeNotReadyError):  # one of several brokers is down
            async with open_admin_client(cluster, request_timeout_ms=ADMIN_REQUEST_TIMEOUT_MS) as admin:
                return await fetch_cluster_id(admin)
        await asyncio.sleep(0.1)
    raise KafkaConnectionError


async def wait_until_kafka_cluster_id_changes(cluster: KafkaCluster, known_id: str) -> None:
    """Return when a cluster with a different id answers at this address, because the old one was wiped or replaced.

    Kafka clients do not notice this. They would carry on, although everything sent before is gone.
    """
    while True:
        with suppress(KafkaError, OSError):
            async with open_admin_client(cluster, request_timeout_ms=ADMIN_REQUEST_TIMEOUT_MS) as admin:
                while await fetch_cluster_id(admin) == known_id:
                    await _wait_for_connection_change(admin)
                return
        raise_if_cancelled()
        await asyncio.sleep(CLUSTER_POLL_SECONDS)


async def _wait_for_connection_change(admin: AIOKafkaAdminClient) -> None:
    """Wait until the Kafka client opens or loses a connection, or at most CLUSTER_RECHECK_SECONDS.

    While a connection stays open, it normally leads to the same cluster. The time limit is needed because a proxy may
    keep a connection open while the broker behind it changes.
    """
    connections, deadline = get_open_kafka_connections(admin), time.monotonic() + CLUSTER_RECHECK_SECONDS
    initial_connections = dict(connections)
    while connections == initial_connections and time.monotonic() < deadline:  # noqa: ASYNC110 - aiokafka offers no event to wait for
        await asyncio.sleep(CLUSTER_POLL_SECONDS)


async def create_topics(cluster: KafkaCluster, *, partitions: int = 1, replication: int = 1) -> None:
    """Create the missing Kafka topics. Raises aiokafka's KafkaError.

    Existing topics stay unchanged, because repartitioning would break the order of events. Events are kept forever, and
    watermarks (progress timestamps) for one hour.

    One partition per topic is enough, because Kafka divides the many topics among a service's workers. Each extra
    partition adds work for every consumer.
    """
    durability = {"min.insync.replicas": str(max(1, replication - 1))}
    event_topics = [
        NewTopic(cluster.prefix + t.name, partitions, replication, topic_configs=KEEP_FOREVER_TOPIC_CONFIG | durability)
        for t in TOPICS
    ]
    watermark_topics = [
        NewTopic(cluster.prefix + name, 1, replication, topic_configs=KEEP_ONE_HOUR_TOPIC_CONFIG) for name in WATERMARKS
    ]
    await create_missing_topics(cluster, event_topics + watermark_topics)


async def create_missing_topics(cluster: KafkaCluster, topics: Sequence[NewTopic]) -> None:
    """Create those of the topics that do not exist, and wait for a cluster that is starting. Raises KafkaError."""
    deadline = time.monotonic() + CREATE_TOPICS_TIMEOUT_SECONDS
    while True:
        try:
            async with open_admin_client(cluster, request_timeout_ms=ADMIN_REQUEST_TIMEOUT_MS) as admin:
                await _request_topic_creation(admin, topics)
                await _create_offsets_topic(admin)
                return
        except CLUSTER_NOT_READY_ERRORS:
            if time.monotonic() > deadline:
                raise
        await asyncio.sleep(0.1)


async def _request_topic_creation(admin: AIOKafkaAdminClient, topics: Sequence[NewTopic]) -> None:
    """Create the topics, ignoring those that already exist. Raises KafkaError."""
    try:
        with raise_not_ready_if_controller_missing(admin):
            response = await admin.create_topics(topics)
    except TimeoutError as timeout:  # aiokafka raises this when it cannot reach a broker
        raise NodeNotReadyError from timeout
    for topic, code, *_ in response.topic_errors:
        if code not in (0, TopicAlreadyExistsError.errno):
            raise for_code(code)(topic)


async def _create_offsets_topic(admin: AIOKafkaAdminClient) -> None:
    """Make Kafka create its internal topic for consumer offsets now.

    Kafka creates it on first use, which takes seconds and would delay the first consumer.
    """
    await admin.find_coordinator(SERVICES[0])


@asynccontextmanager
async def open_admin_client(cluster: KafkaCluster, **options: Any) -> AsyncIterator[AIOKafkaAdminClient]:
    """Yield a started admin client and close it afterwards. Raises KafkaError."""
    admin = AIOKafkaAdminClient(**cluster.client_options, **options)
    try:
        await _start_admin_client(admin)
        yield admin
    finally:
        await admin.close()


async def _start_admin_client(admin: AIOKafkaAdminClient) -> None:
    """Start the client, with retries. It may pick a broker that is down, and the next attempt picks another."""
    for _ in range(MAX_CONNECT_ATTEMPTS):
        try:
            await admin.start()
            return
        except NodeNotReadyError:
            await asyncio.sleep(0.1)
    raise KafkaConnectionError
