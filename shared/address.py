"""The installation's URLs: the public one from ADDRESS, which documents and e-mails print, and those of its listeners."""

import os
import re

from shared.environment import ConfigurationError
from shared.tls import is_loopback

PUBLIC_URL_PATTERN = re.compile(r"https?://[^/?#\s]+")
WILDCARD_HOSTS = ("0.0.0.0", "::")  # noqa: S104 - only compared


def get_public_base_url() -> str | None:
    """Return the public URL without a trailing slash, or None if it is not set.

    Raises ConfigurationError if it is invalid.
    """
    url = os.environ.get("ADDRESS", "").strip().rstrip("/")
    if url and not PUBLIC_URL_PATTERN.fullmatch(url):
        raise ConfigurationError("ADDRESS: write it as https://grants.example.kz, without anything behind the name")
    return url or None


def is_public_address_https() -> bool:
    """Return True if browsers reach the installation by HTTPS."""
    return (get_public_base_url() or "").startswith("https:")


def require_https_if_public(host: str, variable: str = "HOST") -> None:
    """Raise ConfigurationError if a real installation that listens on this host would take logins over plain HTTP."""
    if not is_loopback(host) and not is_public_address_https():
        raise ConfigurationError(
            f"{variable} opens {host} to other machines, which would send passwords unencrypted. Serve Reglament through"
            f" a reverse proxy with HTTPS and set ADDRESS=https://its.name, or else use 127.0.0.1 in {variable}"
        )


def bracket_ipv6_address(host: str) -> str:
    """Write a host as it must stand before a port: `::1` becomes `[::1]`, and any other host stays as it is."""
    return f"[{host}]" if ":" in host and not host.startswith(("[", "/")) else host


def build_listener_url(host: str, port: int) -> str:
    """Return the URL at which this machine reaches its own listener. A listener on `::` accepts IPv4 too."""
    return f"http://{'127.0.0.1' if host in WILDCARD_HOSTS else bracket_ipv6_address(host)}:{port}"
