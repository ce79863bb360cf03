"""The gateway's list of URLs for the processes of a service."""

import ssl
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from itertools import count
from pathlib import Path
from typing import Literal, get_args

from shared.contracts.services import Service
from shared.tls import allow_self_made_certificate_authority

UPSTREAM_FILE_SETTING_PREFIX = "file:"
PORTAL_UPSTREAM_NAME = "portal"
UpstreamName = Literal[Service, "portal"]
UPSTREAM_NAMES: tuple[str, ...] = get_args(UpstreamName)
"""The names of the backends to which the gateway forwards requests: the services and the portal."""


@cache
def load_upstream_tls_context() -> ssl.SSLContext:
    """Return the TLS context for connecting to services over HTTPS. It trusts SSL_CERT_FILE, or else the system's authorities."""
    return allow_self_made_certificate_authority(ssl.create_default_context())


class UpstreamUrls:
    """Base URLs of a service's processes.

    Configured as comma-separated URLs, or as `file:/path` to a file with one URL per line, which is reloaded when it
    changes.
    """

    def __init__(self, setting: str) -> None:
        self._file = (
            Path(setting.removeprefix(UPSTREAM_FILE_SETTING_PREFIX))
            if setting.startswith(UPSTREAM_FILE_SETTING_PREFIX)
            else None
        )
        self._urls = [] if self._file else [url.strip().rstrip("/") for url in setting.split(",") if url.strip()]
        self._file_mtime_ns = 0
        self._call_counter = count()

    def iter_urls_round_robin(self) -> Iterator[str]:
        """Yield each URL once, starting with a different one on every call."""
        urls = self._load_urls()
        first = next(self._call_counter)
        return (urls[(first + i) % len(urls)] for i in range(len(urls)))

    def _load_urls(self) -> list[str]:
        with suppress(FileNotFoundError):
            if self._file and (changed := self._file.stat().st_mtime_ns) != self._file_mtime_ns:
                self._urls, self._file_mtime_ns = self._file.read_text().split(), changed
        return self._urls
