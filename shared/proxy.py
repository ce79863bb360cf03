"""Decides which outgoing requests may use the HTTP proxy set in environment variables such as HTTPS_PROXY."""

import httpx

from shared.tls import is_loopback


def may_use_http_proxy(url: str) -> bool:
    """Return True if requests to this URL may use an HTTP proxy.

    Only encrypted requests to another machine may. A proxy could read the access token in an unencrypted request. A
    proxy also cannot reach this machine's loopback address.
    """
    target = httpx.URL(url)
    return target.scheme in ("https", "wss") and not is_loopback(target.host)
