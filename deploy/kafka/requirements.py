"""Check that a Kafka cluster meets an installation's requirements, whoever operates it."""

import asyncio
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import partial

from aiokafka.conn import collect_hosts
from aiokafka.errors import KafkaError
from confluent_kafka import KafkaException, TopicCollection
from confluent_kafka.admin import AclOperation, AdminClient

from deploy.kafka.admin_client import create_admin_client
from deploy.kafka.retention import find_wrong_topic_settings
from deploy.requirements import ServerRequirement
from shared.contracts.feed_topics import get_feed_topic
from shared.contracts.topics import BY_NAME
from shared.contracts.watermark import WATERMARKS, read_by, written_by
from shared.transport.cluster import KafkaCluster, cluster_id, open_admin_client
from shared.transport.workarounds.cluster_identity import list_supported_api_keys

MAX_NAMES_IN_MESSAGE = 3
ALTER_SCRAM_CREDENTIALS_API_KEY = 51
"""The id of the Kafka request that creates users."""
_build_requirement_result = partial(ServerRequirement, "Kafka")


async def check_kafka_requirements(
    admin: KafkaCluster, services: Mapping[str, KafkaCluster]
) -> list[ServerRequirement]:
    """Check the Kafka cluster's requirements, as far as the administrator's and the services' accounts can see them.

    If Kafka is unreachable, report only that. `services` holds each service's connection settings.
    """
    if not (connection_check := await check_connection(admin)).met:
        return [connection_check]
    client = create_admin_client(admin)
    topics = await asyncio.to_thread(_check_topics_exist, client, admin)
    retention = await asyncio.to_thread(_check_retention, client, admin.prefix)
    missing_rights = [
        missing_right
        for name, service in services.items()
        for missing_right in await _find_missing_kafka_permissions(name, service)
    ]
    message = (
        f"{_join_first_few_names(missing_rights, '; ')}; docs/operations/kafka.md lists the rights that each service needs"
        if missing_rights
        else "every service has the rights that it needs"
    )
    return [
        connection_check,
        await _check_version(admin),
        topics,
        retention,
        _build_requirement_result("rights", not missing_rights, message),
    ]


async def check_connection(admin: KafkaCluster, timeout_seconds: float = 0.0) -> ServerRequirement:
    """Check that Kafka's administrator can log in to the cluster.

    Wait up to `timeout_seconds` for a starting broker to accept connections.
    """
    deadline = time.monotonic() + timeout_seconds
    while time.monotonic() < deadline and not await _is_any_broker_listening(admin):  # noqa: ASYNC110 - there is no event to wait for
        await asyncio.sleep(0.1)
    target = f"{admin.user} at {admin.bootstrap} over {admin.security_protocol}"
    try:
        await cluster_id(admin)
    except (KafkaError, OSError) as error:
        reason = f" ({error})" if isinstance(error, OSError) else ""
        hint = "; brokers on other machines need a SASL_SSL listener" if admin.tls else ""
        settings = "KAFKA_BOOTSTRAP, KAFKA_ADMIN and its secret, KAFKA_TLS and KAFKA_CA"
        message = f"cannot log in as {target}{reason}{hint}; check {settings}"
        return _build_requirement_result("connection", False, message)
    return _build_requirement_result("connection", True, f"logged in as {target}")


async def check_agency_feed_topic(agency: str, reader: KafkaCluster, writer: KafkaCluster) -> ServerRequirement:
    """Check that the Kafka topic with an outside agency's events exists and has the correct permissions.

    The agency must be able to read the topic, and the intake service to write to it.
    """
    topic = reader.prefix + get_feed_topic(agency)
    for user, operation in ((writer, AclOperation.WRITE), (reader, AclOperation.READ)):
        if not (await check_connection(user)).met:
            problem = f"{user.user} cannot log in with its password"
        elif (
            operation
            not in (await asyncio.to_thread(_fetch_allowed_operations, create_admin_client(user), [topic]))[topic]
        ):
            problem = f"the topic does not exist, or {user.user} may not {operation.name.lower()} it"
        else:
            continue
        return _build_requirement_result(
            f"topic {topic}", False, f"{problem}; run `reglament process topics`", to_start=False
        )
    return _build_requirement_result(
        f"topic {topic}", True, f"{writer.user} may write it and {reader.user} may read it"
    )


async def _is_any_broker_listening(cluster: KafkaCluster) -> bool:
    for host, port, _ in collect_hosts(cluster.bootstrap):
        with suppress(OSError):
            _, writer = await asyncio.open_connection(host, port)
            writer.close()
            return True
    return False


async def _check_version(admin: KafkaCluster) -> ServerRequirement:
    """Check Kafka's version. Kafka does not report it, so it is inferred from the supported requests."""
    async with open_admin_client(admin) as client:
        await client.list_topics()
        api_keys = list_supported_api_keys(client)
    return _build_requirement_result(
        "version", ALTER_SCRAM_CREDENTIALS_API_KEY in api_keys, "2.7 or later is needed to create users"
    )


def _check_topics_exist(client: AdminClient, admin: KafkaCluster) -> ServerRequirement:
    existing_topics = client.list_topics(timeout=30).topics
    if missing := [name for topic in (*BY_NAME, *WATERMARKS) if (name := admin.prefix + topic) not in existing_topics]:
        message = f"{admin.user} cannot see or create {_join_first_few_names(missing)}; have the topics created, or grant Create"
        return _build_requirement_result("topics", False, message)
    return _build_requirement_result("topics", True, f"all {len(BY_NAME) + len(WATERMARKS)} are there")


def _check_retention(client: AdminClient, prefix: str) -> ServerRequirement:
    try:
        wrong_settings = find_wrong_topic_settings(client, prefix)
    except KafkaException:
        message = "cannot read the topics' retention settings; grant the administrator DescribeConfigs"
        return _build_requirement_result("retention of topics", False, message, to_start=False)
    if wrong_settings:
        wanted = sorted({f"{name}={value}" for settings in wrong_settings.values() for name, value in settings.items()})
        message = (
            f"events would be lost in {_join_first_few_names(wrong_settings)};"
            f" set {', '.join(wanted)}, or grant the administrator AlterConfigs"
        )
        return _build_requirement_result("retention of topics", False, message)
    return _build_requirement_result(
        "retention of topics", True, "topics keep events forever and accept the largest event size"
    )


async def _find_missing_kafka_permissions(name: str, service: KafkaCluster) -> list[str]:
    """Describe the permissions that a service needs but does not have."""
    try:
        async with open_admin_client(service) as client:
            await client.find_coordinator(service.prefix + name)
    except KafkaError, OSError:
        return [f"{service.user} cannot log in with the secret kafka-{name}, or cannot join its consumer group"]
    writes, reads = ([service.prefix + topic for topic in topics] for topics in (written_by(name), read_by(name)))
    allowed_operations = await asyncio.to_thread(
        _fetch_allowed_operations, create_admin_client(service), [*writes, *reads]
    )
    wanted = {"write": (writes, AclOperation.WRITE), "read": (reads, AclOperation.READ)}
    missing = {
        verb: [t for t in topics if operation not in allowed_operations[t]]
        for verb, (topics, operation) in wanted.items()
    }
    return [
        f"{service.user} may not {verb} {_join_first_few_names(topics)}" for verb, topics in missing.items() if topics
    ]


def _fetch_allowed_operations(client: AdminClient, topics: list[str]) -> dict[str, list[AclOperation]]:
    """Return the operations that the client's user may perform on each of these topics."""
    descriptions = client.describe_topics(TopicCollection(topics), include_authorized_operations=True)
    return {
        topic: [] if future.exception() else future.result().authorized_operations
        for topic, future in descriptions.items()
    }


def _join_first_few_names(names: Iterable[str], separator: str = ", ") -> str:
    """Join the first few names, and add how many more there are."""
    all_names = list(names)
    more = f"{separator}{len(all_names) - MAX_NAMES_IN_MESSAGE} more" if len(all_names) > MAX_NAMES_IN_MESSAGE else ""
    return separator.join(all_names[:MAX_NAMES_IN_MESSAGE]) + more
