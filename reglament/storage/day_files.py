"""The files in which a backup keeps documents: one for each service and day of upload, in PostgreSQL's binary COPY format.

A file is named `SERVICE.DAY.DIGEST.SIZE-CRC.copy`. The first three parts are its *label*, which says what it holds.
The name has all that is needed to share and check a file, because a server cannot read its own encrypted backups.

Why: docs/decisions/0049-back-up-each-document-once.md
"""

import hashlib
import os
import re
import shutil
import zlib
from dataclasses import dataclass
from errno import EINVAL
from pathlib import Path
from typing import Self

from reglament.storage.backup_encryption import ENCRYPTED_SUFFIX
from shared.paths import is_present

DAY_FILE_PATTERN = re.compile(
    r"(?P<label>[a-z]+\.\d{4}-\d\d-\d\d\.[0-9a-f]{32})\.(?P<size>\d+)-(?P<crc>[0-9a-f]{8})\.copy(\.age)?"
)
UNFINISHED_DAY_FILE = "day.new"
RESTORE_GUARD_TABLE = "public.restore_with_reglament_1_2_or_later"
"""A dump with day files cannot be loaded until this table exists."""
DAY_LIST_SUFFIX = ".documents"
"""The file with this suffix, beside a service's dump, lists the labels of its day files, with a checksum."""
COPY_TRAILER = b"\xff\xff"
DUMP_START_BYTES = 200
READ_BYTES = 2**18
BYTES_PER_MEGABYTE = 1_000_000


@dataclass(frozen=True)
class DayFile:
    """A day file, with the size and the checksum that it had when it was written."""

    path: Path
    label: str
    size: int
    crc: int

    @classmethod
    def finish(cls, unfinished: Path, label: str, *, is_encrypted: bool) -> Self:
        """Give a newly written file its name, once it is on the disk."""
        flush_to_disk(unfinished)
        size = unfinished.stat().st_size
        crc = _compute_crc(unfinished)
        name = f"{label}.{size}-{crc:08x}.copy{ENCRYPTED_SUFFIX if is_encrypted else ''}"
        return cls(unfinished.rename(unfinished.with_name(name)), label, size, crc)

    def is_intact(self, *, is_read: bool = True) -> bool:
        """Compare the file's size and, with `is_read`, its checksum. An unreadable file is not intact."""
        try:
            return self.path.stat().st_size == self.size and (not is_read or _compute_crc(self.path) == self.crc)
        except OSError:
            return False

    def has_copy_trailer(self) -> bool:
        """Return whether an unencrypted file goes on to its end."""
        with self.path.open("rb") as file:
            file.seek(max(self.path.stat().st_size - len(COPY_TRAILER), 0))
            return file.read() == COPY_TRAILER

    def share_with(self, folder: Path) -> None:
        """Put the file into another folder as a hard link, or as a copy where that is impossible."""
        unfinished = folder / UNFINISHED_DAY_FILE
        unfinished.unlink(missing_ok=True)
        try:
            unfinished.hardlink_to(self.path)
        except OSError:
            unfinished.touch(mode=0o600)
            shutil.copyfile(self.path, unfinished)
            flush_to_disk(unfinished)
        unfinished.replace(folder / self.path.name)


def list_day_files(folder: Path, service: str) -> list[DayFile]:
    """Return the day files in a backup's folder `services`."""
    return [
        DayFile(path, name["label"], int(name["size"]), int(name["crc"], 16))
        for path in sorted(folder.glob(f"{service}.*"))
        if (name := DAY_FILE_PATTERN.fullmatch(path.name)) and is_present(path)
    ]


def list_document_paths(folder: Path, service: str) -> list[Path]:
    """Return every path in a folder `services` that a backup of this service's documents may have written."""
    day_list = service + DAY_LIST_SUFFIX
    others = [folder / name for name in (day_list, day_list + ENCRYPTED_SUFFIX, UNFINISHED_DAY_FILE)]
    return [*(file.path for file in list_day_files(folder, service)), *others]


def compute_list_checksum(dump: Path, labels: list[str]) -> str:
    """Tie a list to its dump, whose first bytes differ in every backup."""
    with dump.open("rb") as file:
        return hashlib.sha256(file.read(DUMP_START_BYTES) + " ".join(labels).encode()).hexdigest()


def flush_to_disk(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno != EINVAL:  # Some network file systems cannot flush a folder.
            raise
    finally:
        os.close(descriptor)


def _compute_crc(path: Path) -> int:
    crc = 0
    with path.open("rb") as file:
        while block := file.read(READ_BYTES):
            crc = zlib.crc32(block, crc)
    return crc
