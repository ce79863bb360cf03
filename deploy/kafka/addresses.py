"""Generate a Kafka cluster id, and find loopback ports that stay free across a restart."""

import base64
import random
import secrets
import socket
from pathlib import Path

_EPHEMERAL_PORT_RANGE_FILE = Path("/proc/sys/net/ipv4/ip_local_port_range")
_LOWEST_PORT = 10_000


def generate_cluster_id() -> str:
    """Return 16 random bytes in base64, never with a leading dash, which Kafka's tool would read as an option."""
    while (candidate := base64.urlsafe_b64encode(secrets.token_bytes(16)).decode().rstrip("=")).startswith("-"):
        pass
    return candidate


def find_free_ports(count: int) -> list[int]:
    """Return unused ports for Kafka brokers, below the range that the OS assigns to outgoing connections.

    A port in that (ephemeral) range could be taken while its broker is down, even by the broker's own client. The
    broker could then not restart.
    """
    highest = int(_EPHEMERAL_PORT_RANGE_FILE.read_text().split()[0])
    ports: list[int] = []
    while len(ports) < count:
        port = random.randrange(_LOWEST_PORT, highest)  # noqa: S311 - not used for security
        if port not in ports and _is_port_free(port):
            ports.append(port)
    return ports


def _is_port_free(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True
