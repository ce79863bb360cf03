"""Each service runs on a host of its own, and is cut off from Kafka and from PostgreSQL while clients work.

Nothing is lost or doubled, and work resumes within ten seconds of the link's return.
"""

import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from deploy.child import exit_with_parent
from deploy.kafka.broker import prepare_broker_files
from tests.architecture.sources import ROOT
from tests.support.namespaces import IN_EMPTY_NETWORK

# `make test-system` cuts single connections, in test_silent_database.py and test_silent_broker.py.
pytestmark = [pytest.mark.server, pytest.mark.alone, pytest.mark.exhaustive]

PATH = f"{os.environ['PATH']}:/usr/sbin"
TRY_NETWORK_FEATURES = "ip link add name lan type bridge && ip link add name port type veth && nft add table bridge lan"


def skip_without_network_namespaces() -> None:
    if missing := [name for name in ("unshare", "nsenter", "ip", "nft") if shutil.which(name, path=PATH) is None]:
        pytest.skip(f"a network of namespaces needs {', '.join(missing)}; run `make prerequisites`")
    command = [*IN_EMPTY_NETWORK, "sh", "-c", TRY_NETWORK_FEATURES]
    if (trial := subprocess.run(command, env={"PATH": PATH}, capture_output=True, text=True)).returncode:
        pytest.skip(f"network namespaces with a filtering bridge are unavailable: {trial.stderr}")


def test_cut_off_services_lose_nothing_and_resume_within_ten_seconds(tmp_path: Path) -> None:
    skip_without_network_namespaces()
    prepare_broker_files()  # nothing can be downloaded in the namespace
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    run = subprocess.run(
        [*IN_EMPTY_NETWORK, sys.executable, "-m", "tests.machines.cuts", tmp_path],
        cwd=ROOT,
        env=environment | {"PATH": PATH},
        preexec_fn=exit_with_parent(signal.SIGKILL),
    )
    assert run.returncode == 0, f"the output names the problems, and the processes' logs are in {tmp_path / 'logs'}"
