"""Unpacks Debian's Kannel, and runs `kannel_scenarios.py` against it in a network namespace of its own."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.namespaces import IN_EMPTY_NETWORK

pytestmark = [pytest.mark.exhaustive, pytest.mark.server]


def unpack_kannel(folder: Path) -> None:
    """Also unpack the libraries that this machine lacks. Installing the package would start a public service."""
    plan = subprocess.check_output(["apt-get", "install", "--simulate", "--no-install-recommends", "kannel"], text=True)
    subprocess.run(["apt-get", "download", "kannel", *re.findall(r"(?m)^Inst (lib\S+)", plan)], cwd=folder, check=True)
    for package in folder.glob("*.deb"):
        subprocess.run(["dpkg", "-x", package, folder], check=True)


def test_real_kannel_carries_sms_with_the_shipped_configuration(tmp_path: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    environment |= {"PATH": f"{os.environ['PATH']}:/usr/sbin", "UNPACKED_KANNEL": str(tmp_path)}
    if missing := [name for name in ("apt-get", "unshare", "ip") if not shutil.which(name, path=environment["PATH"])]:
        pytest.skip(f"needs {', '.join(missing)}")
    if subprocess.run([*IN_EMPTY_NETWORK, "true"], check=False).returncode:
        pytest.skip("this user may not create a network namespace")
    unpack_kannel(tmp_path)
    scenarios = [sys.executable, "-m", "pytest", "-q", str(Path(__file__).with_name("kannel_scenarios.py"))]
    command = [*IN_EMPTY_NETWORK, "sh", "-c", 'ip link set lo up && exec "$@"', "sh", *scenarios]
    subprocess.run(command, env=environment, check=True)
