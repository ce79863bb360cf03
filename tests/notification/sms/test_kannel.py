"""Unpacks Debian's Kannel, and runs `kannel_scenarios.py` against it in a network namespace of its own."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.namespaces import IN_EMPTY_NETWORK
from tests.support.system_packages import unpack_packages

pytestmark = [pytest.mark.exhaustive, pytest.mark.server]


def test_real_kannel_carries_sms_with_the_shipped_configuration(tmp_path: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    environment |= {"PATH": f"{os.environ['PATH']}:/usr/sbin", "UNPACKED_KANNEL": str(tmp_path)}
    if missing := [name for name in ("apt-get", "unshare", "ip") if not shutil.which(name, path=environment["PATH"])]:
        pytest.skip(f"needs {', '.join(missing)}")
    if subprocess.run([*IN_EMPTY_NETWORK, "true"], check=False).returncode:
        pytest.skip("this user may not create a network namespace")
    unpack_packages(tmp_path, "kannel")
    scenarios = [sys.executable, "-m", "pytest", "-q", str(Path(__file__).with_name("kannel_scenarios.py"))]
    command = [*IN_EMPTY_NETWORK, "sh", "-c", 'ip link set lo up && exec "$@"', "sh", *scenarios]
    subprocess.run(command, env=environment, check=True)
