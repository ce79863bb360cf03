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
from shared.kernel.tasks import heed_cancellation
from shared.tls import allow_home_made_ca
from shared.transport.workarounds.closed_connections import detect_closed_connections
from shared.transport.workarounds.cluster_identity import fetch_cluster_id, open_connections

detect_closed_connections()

FOR_EVER = {"retention.ms": "-1", "retention.bytes": "-1", "cleanup.policy": "delete"}
AN_HOUR = {"retention.ms": "3600000", "segment.ms": "3600000", "cleanup.policy": "delete"}
TRIES, PATIENCE, EVERY, SELDOM = 10, 60.0, 1.0, 10.0
NOT_YET = (
    InvalidReplicationFactorError,
    GroupCoordinatorNotAvailableError,
    NodeNotReadyError,
    RequestTimedOutError,
    KafkaConnectionError,
)
"""A broker that starts, or was silent for a moment, doesn't count as one yet; one that has just died still does, and may
be the one that is asked: another client may ask another."""


@dataclass(frozen=True, slots=True)
class Cluster:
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
    authority: Path | None = None

    @property
    def protocol(self) -> str:
        """In Kafka's own words."""
        return f"{'SASL_' if self.user is not None else ''}{'SSL' if self.tls else 'PLAINTEXT'}"

    @property
    def certificates(self) -> ssl.SSLContext | None:
        """What its certificate is checked by. Raises OSError where the file isn't one."""
        return allow_home_made_ca(ssl.create_default_context(cafile=self.authority)) if self.tls else None

    @property
    def options(self) -> dict[str, Any]:
        """What aiokafka's clients need to reach it."""
        reached: dict[str, Any] = {"bootstrap_servers": self.bootstrap, "security_protocol": self.protocol}
        reached |= {"ssl_context": self.certificates} if self.tls else {}
        if self.user is None:
            return reached
        known = {"sasl_plain_username": self.user, "sasl_plain_password": self.password}
        return reached | {"sasl_mechanism": "SCRAM-SHA-512"} | known


async def cluster_id(cluster: Cluster) -> str:
    """The id of the cluster: a wiped or new one has another. Raises KafkaError when nobody tells it."""
    for _ in range(TRIES):
        with suppress(NodeNotReadyError):  # one of several that is down
            async with asking(cluster) as admin:
                return await fetch_cluster_id(admin)
        await asyncio.sleep(0.1)
    raise KafkaConnectionError


async def replaced(cluster: Cluster, known: str) -> None:
    """Return when another cluster than the known one answers at this address: it was wiped, or gave up its place.

    Clients don't notice by themselves: they just go on, where nothing is of what was sent before.
    """
    while True:
        with suppress(KafkaError, OSError):
            async with asking(cluster) as admin:
                while await fetch_cluster_id(admin) == known:
                    await _something_changes(admin)
                return
        heed_cancellation()
        await asyncio.sleep(EVERY)


async def _something_changes(admin: AIOKafkaAdminClient) -> None:
    """A connection that holds leads to the same broker, which has the same cluster for as long as it lives. What stands
    between may hold it for others: they are asked now and then."""
    connections, end = open_connections(admin), time.monotonic() + SELDOM
    held = dict(connections)
    while connections == held and time.monotonic() < end:  # noqa: ASYNC110 - it tells nobody
        await asyncio.sleep(EVERY)


async def create_topics(cluster: Cluster, *, partitions: int = 1, replication: int = 1) -> None:
    """Create the topics that are missing; one that exists stays as it is, since its partitions keep the facts' order.

    Facts are kept for ever, watermarks an hour. Workers of a service share its topics, so one partition of each is enough,
    and every further one costs everybody who reads it. Raises aiokafka's KafkaError.
    """
    safe = {"min.insync.replicas": str(max(1, replication - 1))}
    facts = [NewTopic(cluster.prefix + t.name, partitions, replication, topic_configs=FOR_EVER | safe) for t in TOPICS]
    marks = [NewTopic(cluster.prefix + name, 1, replication, topic_configs=AN_HOUR) for name in WATERMARKS]
    end = time.monotonic() + PATIENCE
    while True:
        try:
            async with asking(cluster, request_timeout_ms=5000) as admin:
                await _create(admin, facts + marks)
                await _make_ready_for_groups(admin)
                return
        except NOT_YET:
            if time.monotonic() > end:
                raise
        await asyncio.sleep(0.1)


async def _create(admin: AIOKafkaAdminClient, topics: Sequence[NewTopic]) -> None:
    """Raises KafkaError."""
    try:
        answer = await admin.create_topics(topics)
    except TimeoutError as late:  # the client's word for a broker to which it finds no way
        raise NodeNotReadyError from late
    for topic, code, *_ in answer.topic_errors:
        if code not in (0, TopicAlreadyExistsError.errno):
            raise for_code(code)(topic)


async def _make_ready_for_groups(admin: AIOKafkaAdminClient) -> None:
    """Kafka keeps groups' places in a topic that it makes when first asked for one. That takes it seconds: now, not when
    somebody wants to receive."""
    await admin.find_coordinator(SERVICES[0])


@asynccontextmanager
async def asking(cluster: Cluster, **options: Any) -> AsyncIterator[AIOKafkaAdminClient]:
    """A client for questions about the cluster. Raises KafkaError."""
    admin = AIOKafkaAdminClient(**cluster.options, **options)
    try:
        await _start(admin)
        yield admin
    finally:
        await admin.close()


async def _start(admin: AIOKafkaAdminClient) -> None:
    """The client may pick a broker of several that is down; another try picks another."""
    for _ in range(TRIES):
        try:
            await admin.start()
            return
        except NodeNotReadyError:
            await asyncio.sleep(0.1)
    raise KafkaConnectionError
