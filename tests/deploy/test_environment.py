"""The script that creates the virtual environment for `make`, tested with fake Python interpreters."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[2] / "deploy" / "environment.sh"
REQUIRED_TOOLS = ("sort", "head", "cut", "mkdir", "rm")
FAKE_PYTHON_SCRIPT = """#!/bin/sh
case "$*" in
*process_time*) echo "{seconds} $0" ;;
*venv\\ --clear*) mkdir "$4" && echo {name} > "$4/made-by" ;;
esac
"""
"""A fake Python that prints its benchmark time and path, and pretends to create a virtual environment."""


def install_fake_python(folder: Path, name: str, text: str) -> str:
    """Write a fake Python into its own folder, and return that folder for PATH."""
    (folder / name).mkdir()
    program = folder / name / ("python3" if name == "quick" else "python3.11")
    program.write_text(text)
    program.chmod(0o755)
    return str(program.parent)


def run_environment_script(folder: Path, *pythons: str, named: str = "") -> subprocess.CompletedProcess[str]:
    (folder / "tools").mkdir()
    for tool in REQUIRED_TOOLS:
        (folder / "tools" / tool).symlink_to(shutil.which(tool) or "")
    path = ":".join([*pythons, str(folder / "tools")])
    words = ["/bin/sh", SCRIPT, folder / "environment", *([named] if named else [])]
    return subprocess.run(words, env={"PATH": path}, capture_output=True, text=True)


def test_fastest_working_python_creates_the_environment(tmp_path: Path) -> None:
    broken_python = install_fake_python(tmp_path, "cant", "#!/bin/sh\nexit 1\n")
    slow, quick = (
        install_fake_python(tmp_path, name, FAKE_PYTHON_SCRIPT.format(name=name, seconds=seconds))
        for name, seconds in (("slow", "0.0011"), ("quick", "9.8e-04"))
    )
    assert run_environment_script(tmp_path, broken_python, slow, quick).stderr == ""
    assert (tmp_path / "environment" / "made-by").read_text() == "quick\n"


def test_broken_python_leaves_no_environment_behind(tmp_path: Path) -> None:
    broken_python = install_fake_python(tmp_path, "cant", "#!/bin/sh\nexit 1\n")
    result = run_environment_script(tmp_path, named=f"{broken_python}/python3.11")
    assert (result.returncode, "PYTHON=" in result.stderr) == (1, True)
    assert not (tmp_path / "environment").exists()


def test_missing_python_is_reported(tmp_path: Path) -> None:
    result = run_environment_script(tmp_path)
    assert (result.returncode, "needs Python 3.11 to 3.14" in result.stderr) == (1, True)


@pytest.mark.parametrize(("minor", "suitable"), [(10, False), (11, True), (12, True), (14, True), (15, False)])
def test_finds_python_3_11_to_3_14_on_the_path(tmp_path: Path, minor: int, suitable: bool) -> None:
    """The interpreter is the real one, made to report another version."""
    pretend = f"import ensurepip, sys, venv; sys.version_info = (3, {minor}, 0)"
    program = tmp_path / (f"python3.{minor}" if suitable else "python3")
    program.write_text(f'#!/bin/sh\nexec "{sys.executable}" -c "{pretend}$2"\n')
    program.chmod(0o755)
    for tool in REQUIRED_TOOLS:
        (tmp_path / tool).symlink_to(shutil.which(tool) or "")
    result = subprocess.run([SCRIPT, "--find"], env={"PATH": str(tmp_path)}, capture_output=True)
    assert (result.returncode == 0) == suitable
