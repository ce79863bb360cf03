"""Tests for the default location of the data folder and for log rotation."""

from pathlib import Path

import pytest

from reglament.storage import log_files
from reglament.storage.home_folder import find_data_folder
from reglament.storage.log_files import LogRotator


@pytest.fixture(autouse=True)
def working_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Change into an empty working directory and unset REGLAMENT_HOME."""
    directory = tmp_path / "here"
    directory.mkdir()
    monkeypatch.chdir(directory)
    monkeypatch.delenv("REGLAMENT_HOME", raising=False)
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    return directory


def test_home_defaults_to_the_users_data_directory(tmp_path: Path) -> None:
    assert find_data_folder() == tmp_path / "data" / "reglament"


def test_relative_xdg_data_home_is_ignored(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", "data")
    monkeypatch.setenv("HOME", str(tmp_path))
    assert find_data_folder() == tmp_path / ".local/share/reglament"


def test_existing_dot_reglament_folder_is_used_as_home(working_dir: Path) -> None:
    (working_dir / ".reglament").mkdir()
    assert find_data_folder() == working_dir / ".reglament"


def test_home_is_inside_the_source_checkout(working_dir: Path) -> None:
    (working_dir / "reglament").mkdir()
    (working_dir / "reglament" / "cli.py").touch()
    assert find_data_folder() == working_dir / ".reglament"


def test_reglament_home_variable_takes_precedence(working_dir: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (working_dir / ".reglament").mkdir()
    monkeypatch.setenv("REGLAMENT_HOME", "named")
    assert find_data_folder() == working_dir / "named"


def test_full_log_is_copied_aside_and_truncated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(log_files, "MAX_LOG_BYTES", 12)
    (tmp_path / "logs").mkdir()
    paths = [tmp_path / name for name in ("reglament.log", "logs/intake-api-1.log")]
    rotator = LogRotator(tmp_path)
    for now, line in ((100.0, "the first line\n"), (105.0, "more\n"), (110.0, "short\n")):
        for path in paths:
            with path.open("a") as stream:
                stream.write(line)
        rotator.rotate_logs_if_due(now)
    assert [path.read_text() for path in paths] == ["more\nshort\n"] * 2
    assert Path(f"{paths[1]}.before").read_text() == "the first line\n"


def test_log_rotation_ignores_a_missing_file(tmp_path: Path) -> None:
    (tmp_path / "reglament.log").symlink_to(tmp_path / "elsewhere")
    LogRotator(tmp_path).rotate_logs_if_due(100.0)
