"""The systemd units are valid, and their commands are ones that `reglament` has."""

import re
import shutil
import socket
import subprocess
from pathlib import Path

import pytest

from reglament.foreground import notify_service_manager
from tests.architecture.sources import ROOT
from tests.support.invocations import is_valid_invocation

UNITS_FOLDER = ROOT / "deploy" / "systemd"
UNITS = sorted(path for path in UNITS_FOLDER.iterdir() if path.suffix in (".service", ".timer"))
PROGRAM = "/opt/reglament/current/bin/reglament"


@pytest.mark.skipif(shutil.which("systemd-analyze") is None, reason="systemd is not installed")
def test_systemd_finds_no_fault_in_the_units(tmp_path: Path) -> None:
    """systemd-analyze requires the program to exist. It reports an unknown setting without failing."""
    for unit in UNITS:
        (tmp_path / unit.name).write_text(unit.read_text().replace(PROGRAM, "/bin/true"))
    command = ["systemd-analyze", "verify", "--man=no", *(tmp_path / unit.name for unit in UNITS)]
    result = subprocess.run(command, capture_output=True, text=True)
    assert (result.returncode, [line for line in result.stderr.splitlines() if "reglament" in line]) == (0, [])


@pytest.mark.parametrize("unit", ["reglament.service", "reglament-backup.service"])
def test_unit_runs_an_existing_command_with_variables_of_the_settings_file(unit: str) -> None:
    settings = dict(re.findall(r"^(\w+)=(.*)", (UNITS_FOLDER / "reglament.env").read_text(), re.MULTILINE))
    [command] = re.findall(rf"^ExecStart={PROGRAM} (.*)", (UNITS_FOLDER / unit).read_text(), re.MULTILINE)
    assert is_valid_invocation(re.sub(r"\$\{?(\w+)\}?", lambda match: settings[match[1]], command).split())


def test_systemd_is_told_that_the_installation_is_ready(monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind("")  # Linux chooses an abstract address, which systemd writes with a leading @.
        monkeypatch.setenv("NOTIFY_SOCKET", f"@{manager.getsockname()[1:].decode()}")
        notify_service_manager()
        assert manager.recv(100, socket.MSG_DONTWAIT) == b"READY=1"


def test_failed_notification_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    alerts: list[str] = []
    monkeypatch.setattr("reglament.foreground.alert_operator", lambda _, sentence, **__: alerts.append(sentence))
    monkeypatch.setenv("NOTIFY_SOCKET", str(tmp_path / "notify"))
    notify_service_manager()
    [sentence] = alerts
    assert f"cannot tell systemd at {tmp_path}/notify (No such file or directory)" in sentence


@pytest.mark.parametrize("unit", [unit for unit in UNITS if unit.suffix == ".service"], ids=lambda unit: unit.name)
class TestEachService:
    def test_home_folders_are_empty_instead_of_forbidden(self, unit: Path) -> None:
        """asyncpg fails if it may not look for ~/.postgresql/postgresql.key."""
        assert re.findall(r"^ProtectHome=(.*)", unit.read_text(), re.MULTILINE) == ["tmpfs"]

    @pytest.mark.parametrize("setting", ["Wants", "After"])
    def test_unit_waits_for_the_network(self, unit: Path, setting: str) -> None:
        assert re.search(rf"^{setting}=.*network-online\.target", unit.read_text(), re.MULTILINE)
