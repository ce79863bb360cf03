"""When the database disk is full, commands get 503, and nothing is acknowledged that was not stored."""

import json
import os
import subprocess
from pathlib import Path

import pytest

from tests.support.cli import run_forked
from tests.support.variations import exhaustive_case

pytestmark = pytest.mark.server

UNSHARE_COMMAND = ["unshare", "--mount"] if os.geteuid() == 0 else ["unshare", "--map-root-user", "--mount"]


@pytest.mark.parametrize("blocked", ["log", exhaustive_case("tables")])
def test_system_recovers_from_a_full_disk_without_damage(blocked: str, tmp_path: Path) -> None:
    if subprocess.run([*UNSHARE_COMMAND, "mount", "-t", "tmpfs", "tmpfs", "/mnt"], capture_output=True).returncode:
        pytest.skip("A FULL DISK ISN'T TRIED: neither root's mounts nor user namespaces are allowed here")
    result = run_forked("tests.faults.small_disk:main", tmp_path, blocked)
    assert result.returncode == 0, result.stderr[-5000:]
    report = json.loads(result.stdout.splitlines()[-1])
    print(report)
    assert report["wrong"] == []
    assert report["retry_after"] == ["2"]
