"""The source address of a request: the IP address of the user's machine, also behind the gateway and the portal.

The process that accepts the user's connection learns the address from Uvicorn, which believes `X-Forwarded-For` only
from the proxies in FORWARDED_ALLOW_IPS. The gateway and the portal pass the address on in a signed header. A signature
is needed because their own addresses change in containers, and because the portal calls the same public API as any
client. The header is never sent to a client.
"""

import hmac
from contextvars import ContextVar
from functools import lru_cache
from ipaddress import ip_address
from typing import NamedTuple

from starlette.types import ASGIApp, Receive, Scope, Send

from shared.identity.digests import compute_keyed_digest

SOURCE_ADDRESS_HEADER = b"reglament-source"
ACCESS_PROBE_HEADER = "Reglament-Optional"
"""Marks a read that the portal makes only to learn whether the user may see a part of a page.

Its value is that of the signed source header, so no client can set it. A refusal of such a read is no security event.
"""


class _SignedAddress(NamedTuple):
    address: str
    header_value: bytes


_current_source: ContextVar[_SignedAddress | None] = ContextVar("source", default=None)


def get_source_address() -> str | None:
    """Return the IP address of the user who sent the current request, or None if it is unknown."""
    source = _current_source.get()
    return source.address if source else None


def build_source_address_headers() -> list[tuple[bytes, bytes]]:
    """Return the headers that pass the current request's source address on to another process of the installation."""
    source = _current_source.get()
    return [(SOURCE_ADDRESS_HEADER, source.header_value)] if source else []


def get_signed_source_address() -> str | None:
    """Return the client's IP address with a signature, so that the installation's other processes can trust it."""
    source = _current_source.get()
    return source.header_value.decode() if source else None


class SourceAddressMiddleware:
    """Determines the IP address of each request's user.

    `key` signs the header that passes the address on. It is the portal's key, because no other key is known to every
    process.
    """

    def __init__(self, app: ASGIApp, key: bytes) -> None:
        self.app, self.key = app, key

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        token = _current_source.set(self._find_client_address(scope))
        try:
            await self.app(scope, receive, send)
        finally:
            _current_source.reset(token)

    def _find_client_address(self, scope: Scope) -> _SignedAddress | None:
        for name, value in scope.get("headers", ()):
            if name == SOURCE_ADDRESS_HEADER:
                claimed = _sign_address(self.key, value.partition(b" ")[0][:64].decode("latin-1"))
                if claimed and hmac.compare_digest(claimed.header_value, value):
                    return claimed
                break
        client = scope.get("client")
        return _sign_address(self.key, client[0][:64]) if client else None


@lru_cache(maxsize=4096)
def _sign_address(key: bytes, text: str) -> _SignedAddress | None:
    """Normalise and sign an IP address. Return None for any other text, which a proxy may have passed on unchecked."""
    try:
        parsed = ip_address(text.partition("%")[0])
    except ValueError:
        return None
    address = str(getattr(parsed, "ipv4_mapped", None) or parsed)
    # This digest covers three values and a form's signature covers two, so a form's signature cannot be reused here.
    return _SignedAddress(address, f"{address} {compute_keyed_digest(key, 'source', 'address', address)}".encode())
