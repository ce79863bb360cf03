"""Read and check the settings of the TLS listener through which outside agencies connect to Reglament's Kafka brokers."""

import os
import re
import socket
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from deploy.kafka.keystore import Keystore, load_keystore
from shared.environment import ConfigurationError
from shared.tls import is_loopback

_ADDRESS_PATTERN = re.compile(r"(?P<host>[A-Za-z0-9][A-Za-z0-9.-]*|\[[0-9A-Fa-f:.]+\]):(?P<port>[0-9]{1,5})")
_WILDCARD_HOSTS = ("0.0.0.0", "::")  # noqa: S104 - refused as addresses
_MAX_PORT = 65_535


class ListenerAddress(NamedTuple):
    """The public host and port at which outside agencies connect to one Kafka broker."""

    host: str
    port: int

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"

    @property
    def bind_address(self) -> ListenerAddress:
        """The address that the broker binds to: the same one if it is a loopback address, and otherwise all interfaces.

        An empty host means all interfaces. The public host itself cannot be bound, because it may be a firewall's
        address.
        """
        return self if is_loopback(self.host) else self._replace(host="")


@dataclass(frozen=True)
class AgencyListener:
    """The Kafka listener for outside agencies: an address for each broker, and the TLS key and certificates that they share."""

    addresses: tuple[ListenerAddress, ...]
    keystore: Keystore

    def list_certificate_problems(self) -> list[str]:
        """Return the reasons why clients would reject the listener's certificate.

        They do not prevent startup, because cases can be processed without this listener.
        """
        problems = self.keystore.list_certificate_problems_for_hosts({address.host for address in self.addresses})
        return [f"KAFKA_AGENCIES_PEM: {problem}" for problem in problems]

    def require_free_ports(self) -> None:
        """Raise ConfigurationError if a broker could not open its port."""
        for address in self.addresses:
            bind = address.bind_address
            try:
                socket.create_server(bind, family=socket.AF_INET6 if ":" in bind.host else socket.AF_INET).close()
            except OSError as error:
                reason = os.strerror(error.errno) if error.errno and error.errno > 0 else error
                message = f"KAFKA_AGENCIES: cannot listen on port {address.port} ({reason}); choose another port"
                raise ConfigurationError(message) from None


def load_agency_listener(brokers: int | None, environment: Mapping[str, str] = os.environ) -> AgencyListener | None:
    """Return the listener that the environment describes, or None if it describes none. Raises ConfigurationError.

    `brokers` is the number of brokers, if it is known.
    """
    addresses, pem = environment.get("KAFKA_AGENCIES"), environment.get("KAFKA_AGENCIES_PEM")
    if not addresses and not pem:
        return None
    if not addresses:
        raise ConfigurationError("KAFKA_AGENCIES: set it to a host:port for each broker, or unset KAFKA_AGENCIES_PEM")
    parsed = _parse_addresses(addresses, brokers)
    if not pem:
        raise ConfigurationError("KAFKA_AGENCIES_PEM: set it to a file with the listener's key and certificate chain")
    try:
        return AgencyListener(parsed, load_keystore(Path(pem)))
    except ValueError as error:
        raise ConfigurationError(f"KAFKA_AGENCIES_PEM: {pem} {error}") from None


def _parse_addresses(text: str, brokers: int | None) -> tuple[ListenerAddress, ...]:
    addresses = tuple(_parse_address(part.strip()) for part in text.split(","))
    if len(addresses) not in ((brokers,) if brokers else (1, 3)):
        counts = f"brokers: {brokers or '1 or 3'}, addresses: {len(addresses)}"
        raise ConfigurationError(f"KAFKA_AGENCIES: write one host:port for each broker ({counts})")
    if len({address.port for address in addresses}) < len(addresses):
        raise ConfigurationError("KAFKA_AGENCIES: the brokers share one machine, so give each a port of its own")
    return addresses


def _parse_address(text: str) -> ListenerAddress:
    match = _ADDRESS_PATTERN.fullmatch(text)
    if not match or not 0 < int(match["port"]) <= _MAX_PORT:
        raise ConfigurationError(f"KAFKA_AGENCIES: {text!r} is not host:port, such as kafka.example.kz:9094")
    if (host := match["host"].strip("[]").lower()) in _WILDCARD_HOSTS:
        raise ConfigurationError(f"KAFKA_AGENCIES: agencies cannot connect to {host}; write the name that they use")
    return ListenerAddress(host, int(match["port"]))
