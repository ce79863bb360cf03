"""What a cluster of ours is known by: its id, and ports of the loopback that stay its own over a restart."""

import base64
import random
import secrets
import socket
from pathlib import Path

_EPHEMERAL_PORT_RANGE_FILE = Path("/proc/sys/net/ipv4/ip_local_port_range")
_LOWEST_PORT = 10_000


def generate_cluster_id() -> str:
    """Sixteen random bytes; Kafka's tool would take a leading dash for an option."""
    while (candidate := base64.urlsafe_b64encode(secrets.token_bytes(16)).decode().rstrip("=")).startswith("-"):
        pass
    return candidate


def find_free_ports(count: int) -> list[int]:
    """Ports on which nobody listens, below those that the system gives to outgoing connections.

    Those it could give away while a broker is down, even to a client that tries to reach this very broker.
    """
    highest = int(_EPHEMERAL_PORT_RANGE_FILE.read_text().split()[0])
    ports: list[int] = []
    while len(ports) < count:
        port = random.randrange(_LOWEST_PORT, highest)  # noqa: S311 - no secret
        if port not in ports and _is_free(port):
            ports.append(port)
    return ports


def _is_free(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True
