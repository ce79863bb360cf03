"""Make aiokafka give up a connection whose packets are being lost, so that it works soon after the network is back.

Defects (aiokafka 0.15.0):

- There is no way to set socket options. TCP doubles its pause between retransmissions up to two minutes, so after an
  outage an old connection stays silent for about as long as the outage lasted.
- A metadata request that times out leaves its connection open, and the next request uses it again.
- Closing a TLS connection waits 30 seconds for the broker's answer, and a client cannot stop before that.
- Connecting has the same timeout as a request, and a client makes only one attempt at a time.

A broker that merely answers slowly is not affected, because its operating system still acknowledges the packets. One
that stops reading for four seconds while a large batch is being sent loses the connection, and the batch is sent again.
"""

import socket
from asyncio import StreamReader, StreamWriter, get_running_loop
from contextlib import suppress

from aiokafka.conn import AIOKafkaConnection

MAX_CONNECT_SECONDS = 5.0
"""The timeout for connecting to a Kafka broker.

TCP retries after 1, 3 and 7 seconds. Starting again after five seconds keeps the attempts at most two seconds apart.
"""
UNACKNOWLEDGED_DATA_TIMEOUT_MS = 4000
"""The operating system ends a connection whose data or keepalive probes stay unacknowledged for this long."""
_SOCKET_OPTIONS = (
    (socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1),
    (socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 2),
    (socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, 1),
    (socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, UNACKNOWLEDGED_DATA_TIMEOUT_MS),
)

unpatched_kafka_connect = AIOKafkaConnection.connect


def patch_aiokafka_to_drop_dead_connections() -> None:
    """Make every aiokafka client in this process drop a connection a few seconds after its link has failed."""
    AIOKafkaConnection.connect = _connect_with_timeouts


async def _connect_with_timeouts(connection: AIOKafkaConnection) -> tuple[StreamReader, StreamWriter]:
    """Connect to a Kafka broker with short timeouts.

    aiokafka reads the timeout for the TCP connection before its first await. The login then has the usual timeout.
    """
    request_timeout = connection._request_timeout
    connection._request_timeout = min(request_timeout, MAX_CONNECT_SECONDS)
    get_running_loop().call_soon(setattr, connection, "_request_timeout", request_timeout)
    reader, writer = await unpatched_kafka_connect(connection)
    if not writer.is_closing():
        with suppress(OSError):  # the broker has closed it already, which the first request reports
            for option in _SOCKET_OPTIONS:
                writer.get_extra_info("socket").setsockopt(*option)
    return reader, writer
