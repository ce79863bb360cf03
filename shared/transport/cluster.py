"""The cluster, as whom it is used, and its topics."""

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
from shared.tls import allow_home_made_ca
from shared.transport.workarounds.closed_connections import detect_closed_connections
from shared.transport.workarounds.cluster_identity import fetch_cluster_id, open_connections

detect_closed_connections()

KEEP_FOREVER_CONFIG = {"retention.ms": "-1", "retention.bytes": "-1", "cleanup.policy": "delete"}
KEEP_ONE_HOUR_CONFIG = {"retention.ms": "3600000", "segment.ms": "3600000", "cleanup.policy": "delete"}
MAX_CONNECT_ATTEMPTS = 10
CREATE_TOPICS_TIMEOUT_SECONDS = 60.0
CLUSTER_POLL_SECONDS = 1.0
CLUSTER_RECHECK_SECONDS = 10.0
CLUSTER_NOT_READY_ERRORS = (
    InvalidReplicationFactorError,
    GroupCoordinatorNotAvailableError,
    NodeNotReadyError,
    RequestTimedOutError,
    KafkaConnectionError,
)
"""A broker that starts, or was silent for a moment, doesn't count as one yet; one that has just died still does, and may
be the one that is asked: another client may ask another."""


@dataclass(frozen=True, slots=True)
class KafkaCluster:
    """A Kafka. Without a user it asks nobody's name; `prefix` stands before every topic, group and user of an
    installation that shares its cluster with others.

    `tls`: whether it is spoken to in secret, and only when its certificate is good by `authority`, a file, or by those
    that the system trusts.
    """

    bootstrap: str
    user: str | None = None
    password: str | None = field(default=None, repr=False)
    prefix: str = ""
    tls: bool = False
    ca_file: Path | None = None

    @property
    def security_protocol(self) -> str:
        """In Kafka's own words."""
        return f"{'SASL_' if self.user is not None else ''}{'SSL' if self.tls else 'PLAINTEXT'}"

    @property
    def ssl_context(self) -> ssl.SSLContext | None:
        """What its certificate is checked by. Raises OSError where the file isn't one."""
        return allow_home_made_ca(ssl.create_default_context(cafile=self.ca_file)) if self.tls else None

    @property
    def client_options(self) -> dict[str, Any]:
        """What aiokafka's clients need to reach it."""
        options: dict[str, Any] = {"bootstrap_servers": self.bootstrap, "security_protocol": self.security_protocol}
        options |= {"ssl_context": self.ssl_context} if self.tls else {}
        if self.user is None:
            return options
        credentials = {"sasl_plain_username": self.user, "sasl_plain_password": self.password}
        return options | {"sasl_mechanism": "SCRAM-SHA-512"} | credentials


async def cluster_id(cluster: KafkaCluster) -> str:
    """The id of the cluster: a wiped or new one has another. Raises KafkaError when nobody tells it."""
    for _ in range(MAX_CONNECT_ATTEMPTS):
        with suppress(NodeNotReadyError):  # one of several that is down
            async with open_admin_client(cluster) as admin:
                return await fetch_cluster_id(admin)
        await asyncio.sleep(0.1)
    raise KafkaConnectionError


async def wait_until_cluster_replaced(cluster: KafkaCluster, known_id: str) -> None:
    """Return when another cluster than the known one answers at this address: it was wiped, or gave up its place.

    Clients don't notice by themselves: they just go on, where nothing is of what was sent before.
    """
    while True:
        with suppress(KafkaError, OSError):
            async with open_admin_client(cluster) as admin:
                while await fetch_cluster_id(admin) == known_id:
                    await _wait_for_connection_change(admin)
                return
        raise_if_cancelled()
        await asyncio.sleep(CLUSTER_POLL_SECONDS)


async def _wait_for_connection_change(admin: AIOKafkaAdminClient) -> None:
    """A connection that holds leads to the same broker, which has the same cluster for as long as it lives. What stands
    between may hold it for others: they are asked now and then."""
    connections, deadline = open_connections(admin), time.monotonic() + CLUSTER_RECHECK_SECONDS
    initial_connections = dict(connections)
    while connections == initial_connections and time.monotonic() < deadline:  # noqa: ASYNC110 - it tells nobody
        await asyncio.sleep(CLUSTER_POLL_SECONDS)


async def create_topics(cluster: KafkaCluster, *, partitions: int = 1, replication: int = 1) -> None:
    """Create the topics that are missing; one that exists stays as it is, since its partitions keep the facts' order.

    Facts are kept for ever, watermarks an hour. Workers of a service share its topics, so one partition of each is enough,
    and every further one costs everybody who reads it. Raises aiokafka's KafkaError.
    """
    durability = {"min.insync.replicas": str(max(1, replication - 1))}
    event_topics = [
        NewTopic(cluster.prefix + t.name, partitions, replication, topic_configs=KEEP_FOREVER_CONFIG | durability)
        for t in TOPICS
    ]
    watermark_topics = [
        NewTopic(cluster.prefix + name, 1, replication, topic_configs=KEEP_ONE_HOUR_CONFIG) for name in WATERMARKS
    ]
    deadline = time.monotonic() + CREATE_TOPICS_TIMEOUT_SECONDS
    while True:
        try:
            async with open_admin_client(cluster, request_timeout_ms=5000) as admin:
                await _create_missing_topics(admin, event_topics + watermark_topics)
                await _create_offsets_topic(admin)
                return
        except CLUSTER_NOT_READY_ERRORS:
            if time.monotonic() > deadline:
                raise
        await asyncio.sleep(0.1)


async def _create_missing_topics(admin: AIOKafkaAdminClient, topics: Sequence[NewTopic]) -> None:
    """Raises KafkaError."""
    try:
        response = await admin.create_topics(topics)
    except TimeoutError as timeout:  # the client's word for a broker to which it finds no way
        raise NodeNotReadyError from timeout
    for topic, code, *_ in response.topic_errors:
        if code not in (0, TopicAlreadyExistsError.errno):
            raise for_code(code)(topic)


async def _create_offsets_topic(admin: AIOKafkaAdminClient) -> None:
    """Kafka keeps groups' places in a topic that it makes when first asked for one. That takes it seconds: now, not when
    somebody wants to receive."""
    await admin.find_coordinator(SERVICES[0])


@asynccontextmanager
async def open_admin_client(cluster: KafkaCluster, **options: Any) -> AsyncIterator[AIOKafkaAdminClient]:
    """A client for questions about the cluster. Raises KafkaError."""
    admin = AIOKafkaAdminClient(**cluster.client_options, **options)
    try:
        await _start_admin_client(admin)
        yield admin
    finally:
        await admin.close()


async def _start_admin_client(admin: AIOKafkaAdminClient) -> None:
    """The client may pick a broker of several that is down; another try picks another."""
    for _ in range(MAX_CONNECT_ATTEMPTS):
        try:
            await admin.start()
            return
        except NodeNotReadyError:
            await asyncio.sleep(0.1)
    raise KafkaConnectionError
