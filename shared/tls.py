"""Says which connections need TLS, and lets a TLS client accept an office's own certificate authority."""

import os
import ssl
from collections.abc import Mapping
from ipaddress import ip_address
from urllib.parse import urlsplit


def is_loopback(host: str) -> bool:
    try:
        return ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return host == "localhost"


def list_container_hosts(environment: Mapping[str, str] = os.environ) -> list[str]:
    """Return the hosts in Compose's own network. Outside a container, there are none."""
    return environment.get("CONTAINER_HOSTS", "").replace(",", " ").split()


def is_other_machine(host: str) -> bool:
    """Return whether a connection to this host needs verified TLS.

    Only the loopback, a Unix socket and Compose's own network keep the traffic on this machine.
    """
    return not (is_loopback(host) or host.startswith("/") or host in list_container_hosts())


def is_unprotected_url(url: str) -> bool:
    """Return whether a request to this URL would reach another machine unencrypted."""
    parts = urlsplit(url)
    return parts.scheme != "https" and is_other_machine(parts.hostname or "")


def allow_self_made_certificate_authority(context: ssl.SSLContext) -> ssl.SSLContext:
    """Turn off Python's strict X.509 format checks, and return the context.

    They reject a certificate authority made by a plain `openssl req -x509`, because it has no key usage extension.
    Offices use such authorities. The certificate chain, its validity period and the host name are still verified.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context
