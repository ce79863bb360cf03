"""Detect that the disk of the installation's home folder is full, and tell the operator."""

import os
from contextlib import suppress
from pathlib import Path

from shared.telemetry.log import alert_operator
from shared.telemetry.metrics import DISK_FULL_GAUGE

DISK_FULL_REASON = "DiskFull"
"""The reason that /ready gives for any full disk."""
MIN_FREE_BYTES = 17 * 2**20
"""A disk with less room counts as full, because PostgreSQL stops when its next log file of 16 MB does not fit."""
MIN_FREE_INODES = 16
HOME_SUBFOLDERS_TO_CHECK = ("", "postgres", "postgres/data", "postgres/data/pg_wal", "kafka", "brokers", "logs")
"""The folders in the home that may be on a disk of their own."""


class HomeDiskMonitor:
    """Detects when a disk that holds the installation's home folder is full.

    A process that has no home, as in a container, never reports a full disk.
    """

    def __init__(self) -> None:
        self._folders: list[Path] = []
        self._was_full = False

    def watch(self, home: Path) -> None:
        """Start monitoring the free space under this home folder, in this process and in those that are forked from it."""
        self._folders = [home.absolute() / name for name in HOME_SUBFOLDERS_TO_CHECK]
        DISK_FULL_GAUGE.labels("home").set_function(lambda: self.find_folder_on_full_disk() is not None)

    def find_folder_on_full_disk(self) -> Path | None:
        for folder in self._folders:
            with suppress(OSError):  # not every installation has every folder
                disk = os.statvfs(folder)
                lacks_bytes = disk.f_blocks and disk.f_bavail * disk.f_frsize < MIN_FREE_BYTES
                if lacks_bytes or (disk.f_files and disk.f_favail < MIN_FREE_INODES):  # a total of 0 means no limit
                    return folder
        return None

    def alert_if_disk_state_changed(self) -> None:
        """Tell the operator if the disk has filled up, or has room again, since the last call."""
        folder = self.find_folder_on_full_disk()
        if folder and not self._was_full:
            alert_operator(
                "disk-full",
                f"The disk of {folder} is full. Commands may be refused until you free some space.",
                disk="home",
            )
        elif self._was_full and not folder:
            alert_operator("disk-has-room", "The disk has room again.", disk="home")
        self._was_full = folder is not None


HOME_DISK_MONITOR = HomeDiskMonitor()
