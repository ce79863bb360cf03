"""What an installation needs of Kafka, whoever runs it."""

import asyncio
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import partial

from aiokafka.conn import collect_hosts
from aiokafka.errors import KafkaError
from confluent_kafka import KafkaException, TopicCollection
from confluent_kafka.admin import AclOperation, AdminClient

from deploy.kafka.administering import administrator
from deploy.kafka.retention import differing
from deploy.needs import Need
from shared.contracts.topics import BY_NAME
from shared.contracts.watermark import WATERMARKS, read_by, written_by
from shared.transport.cluster import Cluster, asking, cluster_id

SHOWN = 3
SCRAM = 51
"""The request that makes users."""
_need = partial(Need, "Kafka")


async def needs(admin: Cluster, services: Mapping[str, Cluster]) -> list[Need]:
    """All that its administrator and the services can see; of one that can't be reached, that alone.

    `services`: as whom each speaks to it.
    """
    if not (door := await reached(admin)).met:
        return [door]
    client = administrator(admin)
    topics = await asyncio.to_thread(_topics, client, admin)
    kept = await asyncio.to_thread(_kept, client, admin.prefix)
    lacks = [what for name, service in services.items() for what in await _lacks(name, service)]
    says = (
        f"{_some(lacks, '; ')}; docs/operations/kafka.md says what each needs"
        if lacks
        else "services may do their work"
    )
    return [door, await _version(admin), topics, kept, _need("rights", not lacks, says)]


async def reached(admin: Cluster, patience: float = 0.0) -> Need:
    """Whether it lets its administrator in. `patience`: seconds for one that takes no connections yet, since it starts."""
    end = time.monotonic() + patience
    while time.monotonic() < end and not await _listens(admin):  # noqa: ASYNC110 - it tells nobody
        await asyncio.sleep(0.1)
    where = f"{admin.user} at {admin.bootstrap} over {admin.protocol}"
    try:
        await cluster_id(admin)
    except (KafkaError, OSError) as error:
        why = f" ({error})" if isinstance(error, OSError) else ""
        says = f"nobody lets in {where}{why}; see KAFKA_BOOTSTRAP, KAFKA_ADMIN and its secret, KAFKA_TLS and KAFKA_CA"
        return _need("connection", False, says)
    return _need("connection", True, f"it lets in {where}")


async def _listens(cluster: Cluster) -> bool:
    for host, port, _ in collect_hosts(cluster.bootstrap):
        with suppress(OSError):
            _, writer = await asyncio.open_connection(host, port)
            writer.close()
            return True
    return False


async def _version(admin: Cluster) -> Need:
    """Kafka doesn't tell it, but which requests it knows."""
    async with asking(admin) as client:
        await client.list_topics()
        (known, *_) = [connection._versions for connection in client._client._conns.values()]
    return _need("version", SCRAM in known, "2.7 or later is needed, by which users can be made")


def _topics(client: AdminClient, admin: Cluster) -> Need:
    there = client.list_topics(timeout=30).topics
    if missing := [name for topic in (*BY_NAME, *WATERMARKS) if (name := admin.prefix + topic) not in there]:
        says = (
            f"{admin.user} doesn't see {_some(missing)} and can't make what is missing; have it made, or grant Create"
        )
        return _need("topics", False, says)
    return _need("topics", True, f"all {len(BY_NAME) + len(WATERMARKS)} are there")


def _kept(client: AdminClient, prefix: str) -> Need:
    try:
        wrong = differing(client, prefix)
    except KafkaException:
        says = "whether topics keep everything can't be seen; grant the administrator DescribeConfigs"
        return _need("retention of topics", False, says, to_start=False)
    if wrong:
        wanted = sorted({f"{name}={value}" for settings in wrong.values() for name, value in settings.items()})
        says = (
            f"facts would be lost in {_some(wrong)}; set {', '.join(wanted)}, or grant the administrator AlterConfigs"
        )
        return _need("retention of topics", False, says)
    return _need("retention of topics", True, "every fact is kept, and the largest are taken")


async def _lacks(name: str, service: Cluster) -> list[str]:
    """What it should be allowed and isn't."""
    try:
        async with asking(service) as client:
            await client.find_coordinator(service.prefix + name)
    except (KafkaError, OSError):
        return [f"{service.user} isn't let in by the secret kafka-{name}, or not into the group of its name"]
    writes, reads = ([service.prefix + topic for topic in topics] for topics in (written_by(name), read_by(name)))
    may = await asyncio.to_thread(_may, administrator(service), [*writes, *reads])
    wanted = {"write": (writes, AclOperation.WRITE), "read": (reads, AclOperation.READ)}
    missing = {do: [t for t in topics if operation not in may[t]] for do, (topics, operation) in wanted.items()}
    return [f"{service.user} may not {do} {_some(topics)}" for do, topics in missing.items() if topics]


def _may(client: AdminClient, topics: list[str]) -> dict[str, list[AclOperation]]:
    """What the client's user may do with each of these topics."""
    told = client.describe_topics(TopicCollection(topics), include_authorized_operations=True)
    return {topic: [] if asked.exception() else asked.result().authorized_operations for topic, asked in told.items()}


def _some(names: Iterable[str], between: str = ", ") -> str:
    """The first few, and how many more."""
    every = list(names)
    more = f"{between}{len(every) - SHOWN} more" if len(every) > SHOWN else ""
    return between.join(every[:SHOWN]) + more
