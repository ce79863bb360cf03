"""The script that creates the virtual environment for `make`, tested with fake Python interpreters."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[2] / "deploy" / "environment.sh"
REQUIRED_TOOLS = ("mkdir", "rm")
FAKE_PYTHON_SCRIPT = """#!/bin/sh
case "$1" in
-c) exec "{python}" -c "import ensurepip, sys, sysconfig, venv; {pretence}$2" ;;
-m) mkdir "$4" && echo {name} > "$4/made-by" ;;
esac
"""
"""A fake Python that runs the checks after some statements of its own, and pretends to create a virtual environment."""
BUILDS = {
    "plain": ("/opt/python", "--enable-shared"),
    "optimised": ("/opt/python", "--enable-shared --enable-optimizations"),
    "debian": ("/usr", "--enable-shared"),
}
"""The prefix and the options of each build."""


def install_fake_python(folder: Path, name: str, text: str) -> str:
    """Write a fake Python into its own folder, and return that folder for PATH."""
    (folder / name).mkdir()
    program = folder / name / ("python3" if name == "debian" else "python3.15")
    program.write_text(text)
    program.chmod(0o755)
    return str(program.parent)


def install_fake_build(folder: Path, name: str) -> str:
    prefix, options = BUILDS[name]
    pretence = f"sysconfig.get_config_vars()['CONFIG_ARGS'] = '{options}'; sys.base_prefix = '{prefix}'"
    script = FAKE_PYTHON_SCRIPT.format(python=sys.executable, pretence=pretence, name=name)
    return install_fake_python(folder, name, script)


def run_environment_script(folder: Path, *pythons: str, named: str = "") -> subprocess.CompletedProcess[str]:
    (folder / "tools").mkdir()
    for tool in REQUIRED_TOOLS:
        (folder / "tools" / tool).symlink_to(shutil.which(tool) or "")
    path = ":".join([*pythons, str(folder / "tools")])
    words = ["/bin/sh", SCRIPT, folder / "environment", *([named] if named else [])]
    return subprocess.run(words, env={"PATH": path}, capture_output=True, text=True)


@pytest.mark.parametrize("builds", [["plain"], ["plain", "optimised"], ["plain", "debian"]], ids=" ".join)
def test_optimised_python_is_preferred_to_an_earlier_one(tmp_path: Path, builds: list[str]) -> None:
    broken_python = install_fake_python(tmp_path, "cant", "#!/bin/sh\nexit 1\n")
    pythons = [install_fake_build(tmp_path, name) for name in builds]
    assert run_environment_script(tmp_path, broken_python, *pythons).stderr == ""
    assert (tmp_path / "environment" / "made-by").read_text() == f"{builds[-1]}\n"


def test_broken_python_leaves_no_environment_behind(tmp_path: Path) -> None:
    broken_python = install_fake_python(tmp_path, "cant", "#!/bin/sh\nexit 1\n")
    result = run_environment_script(tmp_path, named=f"{broken_python}/python3.15")
    assert (result.returncode, "PYTHON=" in result.stderr) == (1, True)
    assert not (tmp_path / "environment").exists()


def test_missing_python_is_reported(tmp_path: Path) -> None:
    result = run_environment_script(tmp_path)
    assert (result.returncode, "needs Python 3.15" in result.stderr) == (1, True)


@pytest.mark.parametrize(("minor", "suitable"), [(14, False), (15, True), (16, False)])
def test_finds_only_python_3_15_on_the_path(tmp_path: Path, minor: int, suitable: bool) -> None:
    """The interpreter is the real one, made to report another version."""
    pretend = f"import ensurepip, sys, venv; sys.version_info = (3, {minor}, 0)"
    program = tmp_path / (f"python3.{minor}" if suitable else "python3")
    program.write_text(f'#!/bin/sh\nexec "{sys.executable}" -c "{pretend}$2"\n')
    program.chmod(0o755)
    for tool in REQUIRED_TOOLS:
        (tmp_path / tool).symlink_to(shutil.which(tool) or "")
    result = subprocess.run([SCRIPT, "--find"], env={"PATH": str(tmp_path)}, capture_output=True)
    assert (result.returncode == 0) == suitable
