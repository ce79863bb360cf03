"""Detect that the disk of the installation's home folder is full, and tell the operator."""

import os
from contextlib import suppress
from pathlib import Path

from shared.telemetry.log import alert_operator
from shared.telemetry.metrics import DISK_FULL_GAUGE

DISK_FULL_REASON = "DiskFull"
"""The reason that /ready gives for any full disk."""
MIN_FREE_BYTES = 17 * 2**20
"""The least free space that a disk must have. With less, the disk counts as full.

PostgreSQL stops if it cannot create its next write-ahead log file, which takes 16 MB.
"""
MIN_FREE_INODES = 16
HOME_SUBFOLDERS_TO_CHECK = ("", "postgres", "postgres/data", "postgres/data/pg_wal", "kafka", "brokers", "logs")
"""The subfolders of the installation's home folder whose free space is checked. Each may be on a separate disk."""


class HomeDiskMonitor:
    """Detects when a disk that holds the installation's home folder is full.

    A process that has no home, as in a container, never reports a full disk.
    """

    def __init__(self) -> None:
        self._folders: list[Path] = []
        self._was_full = False

    def watch(self, home: Path) -> None:
        """Start monitoring the free disk space under this folder. Forked child processes inherit the setting."""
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
