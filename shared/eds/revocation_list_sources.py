"""Load certificate revocation lists from files or URLs, and keep the newest verified list of each source in memory."""

import asyncio
import logging
import time
from collections.abc import Sequence
from concurrent.futures.process import BrokenProcessPool
from pathlib import Path

from shared.eds.certificates import Certificate
from shared.eds.download import MAX_REVOCATION_LIST_BYTES, DownloadFailed, download_revocation_list
from shared.eds.revocation_lists import InvalidRevocationList, RevocationList, verify_revocation_list
from shared.kernel.projections.fold import start_worker_process_pool
from shared.telemetry.log import log

DOWNLOAD_INTERVAL_SECONDS = 60
"""A URL is asked for a newer list at most this often, and only when a signature needs the list."""
MAX_WAIT_FOR_REVOCATION_LIST_SECONDS = 10
"""How long the check of a signature waits for revocation lists. A slower download continues, for the next check."""
MAX_LIST_BYTES_TO_VERIFY_IN_THREAD = 200_000


class RevocationListSource:
    """One file or URL that provides a certificate revocation list, either complete (base) or incremental (delta).

    - `latest`: the newest verified list seen there. A forged, older or missing list never replaces it.
    - `problem`: why the last attempt to load gave no list, for the operator.
    """

    def __init__(self, location: Path | str, issuers: Sequence[Certificate], is_delta: bool) -> None:
        self.location, self.issuers, self.is_delta = location, issuers, is_delta
        self.latest: RevocationList | None = None
        self.problem: str | None = None
        self._loading: asyncio.Task[None] | None = None
        self._file_version: tuple[int, ...] = ()
        self._download_conditions: dict[str, str] = {}
        self._next_download_at = 0.0

    def refresh(self) -> asyncio.Task[None]:
        """Start a task that checks for a newer revocation list, unless one is already running. Return the task."""
        if self._loading is None or self._loading.done():
            self._loading = asyncio.create_task(self._load_revocation_list())
        return self._loading

    async def _load_revocation_list(self) -> None:
        try:
            if isinstance(self.location, Path):
                content = await asyncio.to_thread(self._read_file_if_changed, self.location)
            else:
                content = await self._download_list_if_changed(self.location)
            if content is not None:
                is_known = self.latest is not None and content == self.latest.der
                if not is_known:
                    self._accept_as_latest_revocation_list(
                        await verify_revocation_list_without_blocking(content, self.issuers)
                    )
                self.problem = None
        except (OSError, BrokenProcessPool, DownloadFailed, InvalidRevocationList) as error:
            self._download_conditions = {}
            if not isinstance(error, InvalidRevocationList):
                self._file_version = ()
            self._report_loading_problem(error)

    def _report_loading_problem(self, error: Exception) -> None:
        problem = f"it can't be read: {error.strerror}" if isinstance(error, OSError) else str(error)
        problem = f"the address {problem}" if isinstance(error, DownloadFailed) else problem
        if problem != self.problem:
            log("revocation-list-not-loaded", level=logging.WARNING, delta=self.is_delta, problem=problem)
        self.problem = problem

    def _accept_as_latest_revocation_list(self, found: RevocationList) -> None:
        if (found.base_number is not None) != self.is_delta:
            raise InvalidRevocationList(f"it is {'not ' if self.is_delta else ''}a delta list")
        if self.latest and found.issuer == self.latest.issuer and found.is_older_than(self.latest):
            raise InvalidRevocationList("it is older than the list that was there before")
        self.latest = found

    def _read_file_if_changed(self, path: Path) -> bytes | None:
        status = path.stat()
        if (version := (status.st_ino, status.st_ctime_ns, status.st_size)) == self._file_version:
            return None
        self._file_version = version
        if status.st_size > MAX_REVOCATION_LIST_BYTES:
            raise InvalidRevocationList(f"it has more than {MAX_REVOCATION_LIST_BYTES} bytes")
        return path.read_bytes()

    async def _download_list_if_changed(self, address: str) -> bytes | None:
        if time.monotonic() < self._next_download_at:
            return None
        try:
            content, self._download_conditions = await download_revocation_list(address, self._download_conditions)
        finally:
            self._next_download_at = time.monotonic() + DOWNLOAD_INTERVAL_SECONDS
        return content


RevocationListSources = tuple[RevocationListSource, ...]
"""The source of one issuer's base list, followed by that of its delta list if it has one."""


async def load_revocation_lists(
    all_sources: Sequence[RevocationListSources], issuer: Certificate
) -> list[RevocationList]:
    """Return the issuer's newest base revocation list, followed by its delta list if one is configured.

    The result is empty if either list is missing.

    All sources are refreshed, but those known to serve another issuer are not waited for.
    """
    loading = {source.refresh(): source.latest for sources in all_sources for source in sources}
    if awaited := [task for task, latest in loading.items() if latest is None or latest.issuer == issuer]:
        await asyncio.wait(awaited, timeout=MAX_WAIT_FOR_REVOCATION_LIST_SECONDS)
    complete = []
    for sources in all_sources:
        lists = [source.latest for source in sources if source.latest and source.latest.issuer == issuer]
        if len(lists) == len(sources):
            complete.append(lists)
    return max(complete, key=lambda lists: max(each.this_update for each in lists), default=[])


async def verify_revocation_list_without_blocking(content: bytes, issuers: Sequence[Certificate]) -> RevocationList:
    """Verify a certificate revocation list without blocking the event loop.

    A large one gets its own process. Raise InvalidRevocationList.
    """
    if len(content) <= MAX_LIST_BYTES_TO_VERIFY_IN_THREAD:
        return await asyncio.to_thread(verify_revocation_list, content, issuers)
    pool = start_worker_process_pool(1)
    try:
        return await asyncio.get_running_loop().run_in_executor(pool, verify_revocation_list, content, issuers)
    finally:
        pool.shutdown(wait=False)
