"""Decides which outgoing requests may use the HTTP proxy set in environment variables such as HTTPS_PROXY."""

from ipaddress import ip_address

import httpx


def may_use_http_proxy(url: str) -> bool:
    """Return True if requests to this URL may use an HTTP proxy.

    Only encrypted requests to another machine may. A proxy could read the access token in an unencrypted request. A
    proxy also cannot reach this machine's loopback address.
    """
    target = httpx.URL(url)
    return target.scheme in ("https", "wss") and not _is_loopback(target.host)


def _is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"
