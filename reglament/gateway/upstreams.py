"""Where the processes of a service answer, as the front door knows it."""

from collections.abc import Iterator
from itertools import count
from pathlib import Path
from typing import Literal, get_args

from shared.contracts.services import Service

FILE_PREFIX = "file:"
PORTAL = "portal"
UpstreamName = Literal[Service, "portal"]
UPSTREAM_NAMES: tuple[str, ...] = get_args(UpstreamName)
"""Who answers behind the front door: the services, and the portal with its pages."""


class Upstreams:
    """Base URLs separated by commas, or `file:/path` of a file with one per line, read anew when it was changed."""

    def __init__(self, setting: str) -> None:
        self._file = Path(setting.removeprefix(FILE_PREFIX)) if setting.startswith(FILE_PREFIX) else None
        self._urls = [] if self._file else [url.strip().rstrip("/") for url in setting.split(",") if url.strip()]
        self._file_mtime_ns = 0
        self._call_counter = count()

    def round_robin(self) -> Iterator[str]:
        """Each once, another one first at each call."""
        urls = self._load_urls()
        first = next(self._call_counter)
        return (urls[(first + i) % len(urls)] for i in range(len(urls)))

    def _load_urls(self) -> list[str]:
        if self._file and self._file.exists() and (changed := self._file.stat().st_mtime_ns) != self._file_mtime_ns:
            self._urls, self._file_mtime_ns = self._file.read_text().split(), changed
        return self._urls
