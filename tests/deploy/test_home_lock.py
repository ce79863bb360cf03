"""The lock on a data folder whose owner was killed."""

import os
import signal
import subprocess
from pathlib import Path

import pytest

from deploy.postgres import home_lock


def test_server_that_outlives_its_owner_is_ended(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(home_lock, "CLEAN_SHUTDOWN_SECONDS", 0)
    data, unused_pid = tmp_path / "postgres" / "data", Path("/proc/sys/kernel/pid_max").read_text()
    with home_lock.lock_data_folder(tmp_path) as lock:
        data.mkdir()
        server = subprocess.Popen(
            ["sleep", "60"],
            cwd=data,
            pass_fds=[lock.fileno()],
            preexec_fn=lambda: signal.signal(signal.SIGQUIT, signal.SIG_DFL),  # A background job ignores it.
        )
    (data / "postmaster.pid").write_text(f"{server.pid}\n{data}\n")
    (tmp_path / home_lock.LOCK_FILE).write_text(unused_pid)
    with home_lock.lock_data_folder(tmp_path):
        assert home_lock.find_pid_holding_data_folder_lock(tmp_path) == os.getpid()
    assert server.wait() == -signal.SIGQUIT
