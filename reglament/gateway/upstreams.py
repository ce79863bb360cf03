"""The gateway's list of URLs for the processes of a service."""

import logging
import ssl
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from itertools import count
from pathlib import Path

from shared.environment import is_http_url
from shared.telemetry.log import log
from shared.tls import allow_self_made_certificate_authority, is_unprotected_url

UPSTREAM_FILE_SETTING_PREFIX = "file:"


@cache
def load_upstream_tls_context() -> ssl.SSLContext:
    """Return the TLS context for connecting to services over HTTPS. It trusts SSL_CERT_FILE, or else the system's authorities."""
    return allow_self_made_certificate_authority(ssl.create_default_context())


class UnprotectedUpstream(ValueError):
    """An upstream on another machine has an `http` URL."""


class UpstreamUrls:
    """Base URLs of a service's processes.

    Configured as comma-separated URLs, or as `file:/path` to a file with one URL per line, which is reloaded when it
    changes. A change that cannot be used is ignored.
    """

    def __init__(self, setting: str, *, is_demo: bool = False) -> None:
        """Raises ValueError, or OSError for a file that exists but cannot be read."""
        self._is_demo = is_demo
        self._file = (
            Path(setting.removeprefix(UPSTREAM_FILE_SETTING_PREFIX))
            if setting.startswith(UPSTREAM_FILE_SETTING_PREFIX)
            else None
        )
        self._urls = [] if self._file else self._check_urls(setting.split(","))
        self._file_mtime_ns = 0
        self._call_counter = count()
        self._read_file_if_changed()

    def iter_urls_round_robin(self) -> Iterator[str]:
        """Yield each URL once, starting with a different one on every call."""
        urls = self._load_urls()
        first = next(self._call_counter)
        return (urls[(first + i) % len(urls)] for i in range(len(urls)))

    def _load_urls(self) -> list[str]:
        try:
            self._read_file_if_changed()
        except (OSError, ValueError) as error:
            log("upstream-file-ignored", level=logging.WARNING, file=str(self._file), error=type(error).__name__)
        return self._urls

    def _read_file_if_changed(self) -> None:
        with suppress(FileNotFoundError):
            if self._file and (changed := self._file.stat().st_mtime_ns) != self._file_mtime_ns:
                self._file_mtime_ns = changed
                self._urls = self._check_urls(self._file.read_text("utf-8-sig").split())

    def _check_urls(self, texts: list[str]) -> list[str]:
        urls = [text.strip().rstrip("/") for text in texts if text.strip()]
        if not all(url.isascii() and is_http_url(url) for url in urls):
            raise ValueError("not a list of URLs")
        if not self._is_demo and any(map(is_unprotected_url, urls)):
            raise UnprotectedUpstream
        return urls
