"""Kafka administration through librdkafka, which supports the requests for users, ACLs and settings that aiokafka
lacks.
"""

from collections.abc import Iterable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager

from aiokafka.errors import (
    ClusterAuthorizationFailedError,
    GroupAuthorizationFailedError,
    TopicAuthorizationFailedError,
)
from confluent_kafka import KafkaError, KafkaException
from confluent_kafka.admin import AdminClient

from shared.telemetry.log import log
from shared.transport.cluster import KafkaCluster

PROPAGATION_TIMEOUT_SECONDS = 10.0
"""How long to wait for a change to reach every broker."""
_AUTHORIZATION_ERROR_CODES = (
    KafkaError.CLUSTER_AUTHORIZATION_FAILED,
    KafkaError.TOPIC_AUTHORIZATION_FAILED,
    KafkaError.SECURITY_DISABLED,
    KafkaError.UNSUPPORTED_VERSION,
    KafkaError._UNSUPPORTED_FEATURE,
)


def create_admin_client(cluster: KafkaCluster) -> AdminClient:
    options: dict[str, str | int | float | bool] = {"bootstrap.servers": cluster.bootstrap, "log_level": 0}
    options["security.protocol"] = cluster.security_protocol
    if cluster.user is not None:
        options |= {"sasl.mechanism": "SCRAM-SHA-512", "sasl.username": cluster.user}
        options["sasl.password"] = cluster.password or ""
    if cluster.ca_file:
        options["ssl.ca.location"] = str(cluster.ca_file)
    return AdminClient(options)


def wait_for_results[ResultT](futures: Iterable[Future[ResultT]]) -> list[ResultT]:
    """Wait for all futures and return their results. Raises KafkaException."""
    return [future.result() for future in futures]


@contextmanager
def skip_if_not_permitted(task_name: str) -> Iterator[None]:
    """Log and ignore an authorisation error in the `with` block.

    The cluster's own administrator must then do that task.
    """
    try:
        yield
    except ClusterAuthorizationFailedError, TopicAuthorizationFailedError, GroupAuthorizationFailedError:
        log("left-to-others", what=task_name)
    except KafkaException as error:
        if error.args[0].code() not in _AUTHORIZATION_ERROR_CODES:
            raise
        log("left-to-others", what=task_name)
