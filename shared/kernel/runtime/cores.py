"""The number of cores by which pools of processes are sized."""

import os
from collections.abc import Iterator
from contextlib import suppress
from math import ceil
from pathlib import Path

OWN_CGROUPS_FILE = Path("/proc/self/cgroup")
CGROUP_ROOT = Path("/sys/fs/cgroup")


def count_usable_cores() -> int:
    """Respect the CPU quota of a container or a systemd unit, which Python's own counts ignore."""
    return min([len(os.sched_getaffinity(0)), *_iter_quotas_in_cores()])


def _iter_quotas_in_cores() -> Iterator[int]:
    for files in _iter_quota_files():
        with suppress(OSError, ValueError):  # No quota is a missing file, `max` or -1.
            quota, period = (int(word) for file in files for word in file.read_text().split())
            if quota > 0:
                yield ceil(quota / period)


def _iter_quota_files() -> Iterator[list[Path]]:
    """Yield the files of this process's cgroup and of each parent, in version 2 or 1."""
    with suppress(OSError):
        for line in OWN_CGROUPS_FILE.read_text().splitlines():
            _, controllers, path = line.split(":", 2)
            own = Path(path.lstrip("/"))
            for group in (own, *own.parents):
                if not controllers:
                    yield [CGROUP_ROOT / group / "cpu.max"]
                elif "cpu" in controllers.split(","):
                    yield [CGROUP_ROOT / "cpu" / group / name for name in ("cpu.cfs_quota_us", "cpu.cfs_period_us")]
