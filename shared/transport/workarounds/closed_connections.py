"""Make aiokafka recognise a connection that uvloop has closed.

Defect (aiokafka 0.15.0 with uvloop 0.24.0): aiokafka expects an OSError when it writes to a broken connection, but uvloop
raises a RuntimeError. That error ends the consumer's fetch task. The consumer then stays in its group and never receives
another record.
"""

from typing import Any

from aiokafka.conn import AIOKafkaConnection, CloseReason
from aiokafka.errors import KafkaConnectionError

unpatched_kafka_send = AIOKafkaConnection.send


def detect_closed_connections() -> None:
    """Make every aiokafka client in this process raise KafkaConnectionError when it writes to a closed connection."""
    AIOKafkaConnection.send = _send_if_connection_open


def _send_if_connection_open(connection: AIOKafkaConnection, request: Any, expect_response: bool = True) -> Any:
    writer = connection._writer
    if writer is not None and writer.is_closing():
        connection.close(reason=CloseReason.CONNECTION_BROKEN)
        raise KafkaConnectionError(f"Connection at {connection.host}:{connection.port} is closed")
    return unpatched_kafka_send(connection, request, expect_response)
