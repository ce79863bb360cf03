"""Shares TLS contexts among the HTTP clients with default settings, because parsing the root certificates is slow."""

import os
import ssl
from typing import Any

import httpx

PLACES_THAT_CREATE_CONTEXTS = ("httpx.create_ssl_context", "httpx._transports.default.create_ssl_context")
DEFAULT_OPTIONS = {"verify": True, "cert": None}


class SharedTlsContexts:
    """`create` replaces `httpx.create_ssl_context`. Other options or variables than at the start give a new context."""

    def __init__(self) -> None:
        self._create_new, self._variables = httpx.create_ssl_context, _read_variables()
        self._shared = {trust_env: self._create_new(trust_env=trust_env) for trust_env in (True, False)}

    def create(self, trust_env: bool = True, **options: Any) -> ssl.SSLContext:
        if DEFAULT_OPTIONS | options == DEFAULT_OPTIONS and _read_variables() == self._variables:
            return self._shared[trust_env]
        return self._create_new(trust_env=trust_env, **options)


def _read_variables() -> list[str | None]:
    return [os.environ.get(name) for name in ("SSL_CERT_FILE", "SSL_CERT_DIR")]
