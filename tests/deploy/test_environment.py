"""The environment that `make` installs into, with stand-ins for the Pythons of a machine."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[2] / "deploy" / "environment.sh"
NEEDED = ("sort", "head", "cut", "mkdir", "rm")
PYTHON = """#!/bin/sh
case "$*" in
*process_time*) echo "{seconds} $0" ;;
*venv\\ --clear*) mkdir "$4" && echo {name} > "$4/made-by" ;;
esac
"""
"""Tells how long it took and what it is called, and makes an environment."""


def found(folder: Path, name: str, text: str) -> str:
    """Below a folder of its own, which is given for PATH."""
    (folder / name).mkdir()
    program = folder / name / ("python3" if name == "quick" else "python3.11")
    program.write_text(text)
    program.chmod(0o755)
    return str(program.parent)


def made(folder: Path, *pythons: str, named: str = "") -> subprocess.CompletedProcess[str]:
    (folder / "tools").mkdir()
    for tool in NEEDED:
        (folder / "tools" / tool).symlink_to(shutil.which(tool) or "")
    path = ":".join([*pythons, str(folder / "tools")])
    words = ["/bin/sh", SCRIPT, folder / "environment", *([named] if named else [])]
    return subprocess.run(words, env={"PATH": path}, capture_output=True, text=True)


def test_of_several_pythons_the_quickest_that_can_makes_it(tmp_path: Path) -> None:
    cant = found(tmp_path, "cant", "#!/bin/sh\nexit 1\n")
    slow, quick = (
        found(tmp_path, name, PYTHON.format(name=name, seconds=seconds))
        for name, seconds in (("slow", "0.0011"), ("quick", "9.8e-04"))
    )
    assert made(tmp_path, cant, slow, quick).stderr == ""
    assert (tmp_path / "environment" / "made-by").read_text() == "quick\n"


def test_one_that_cant_leaves_nothing_behind(tmp_path: Path) -> None:
    cant = found(tmp_path, "cant", "#!/bin/sh\nexit 1\n")
    done = made(tmp_path, named=f"{cant}/python3.11")
    assert (done.returncode, "PYTHON=" in done.stderr) == (1, True)
    assert not (tmp_path / "environment").exists()


def test_where_there_is_none_it_is_said(tmp_path: Path) -> None:
    done = made(tmp_path)
    assert (done.returncode, "needs Python 3.11 to 3.14" in done.stderr) == (1, True)


@pytest.mark.parametrize(("minor", "suitable"), [(10, False), (11, True), (12, True), (14, True), (15, False)])
def test_finds_python_3_11_to_3_14_on_the_path(tmp_path: Path, minor: int, suitable: bool) -> None:
    """The interpreter is the real one, made to report another version."""
    pretend = f"import ensurepip, sys, venv; sys.version_info = (3, {minor}, 0)"
    program = tmp_path / (f"python3.{minor}" if suitable else "python3")
    program.write_text(f'#!/bin/sh\nexec "{sys.executable}" -c "{pretend}$2"\n')
    program.chmod(0o755)
    for tool in NEEDED:
        (tmp_path / tool).symlink_to(shutil.which(tool) or "")
    result = subprocess.run([SCRIPT, "--find"], env={"PATH": str(tmp_path)}, capture_output=True)
    assert (result.returncode == 0) == suitable
