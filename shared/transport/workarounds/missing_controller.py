"""Report a Kafka cluster without a controller as not ready, so that the caller can retry.

Defect (aiokafka 0.15.0): while brokers are starting or leaving, the metadata may name no controller. The admin client
then raises an AttributeError when it creates topics.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from aiokafka.admin import AIOKafkaAdminClient
from aiokafka.errors import NodeNotReadyError


@contextmanager
def raise_not_ready_if_controller_missing(admin: AIOKafkaAdminClient) -> Iterator[None]:
    """Raise NodeNotReadyError if a request in the `with` block fails because the cluster has no controller."""
    try:
        yield
    except AttributeError as error:
        if admin._client.cluster.controller is None:
            raise NodeNotReadyError from error
        raise
