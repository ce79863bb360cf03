"""Reglament as people install it: from its wheel, in an environment of its own, far from the checkout."""

import json
import os
import subprocess
import sys
import sysconfig
import tarfile
import tomllib
import venv
import zipfile
from pathlib import Path

import pytest

from tests.architecture.sources import ROOT
from tests.architecture.test_layout import PRODUCT


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder with the wheel and the source archive."""
    folder = tmp_path_factory.mktemp("built")
    subprocess.run([sys.executable, "-m", "hatchling", "build", "-d", folder], cwd=ROOT, check=True)
    return folder


def told_by_git(*folders: str) -> set[str]:
    """Every file that is, or could be, committed."""
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *folders]
    names = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout.split("\0")
    return {name for name in names if name and (ROOT / name).exists()}


def test_the_wheel_holds_every_file_of_its_packages_and_no_other(built: Path) -> None:
    with zipfile.ZipFile(next(built.glob("*.whl"))) as wheel:
        held = {name for name in wheel.namelist() if ".dist-info/" not in name}
    assert held == told_by_git(*PRODUCT)


def test_the_source_archive_holds_the_whole_checkout(built: Path) -> None:
    with tarfile.open(next(built.glob("*.tar.gz"))) as archive:
        held = {name.partition("/")[2] for name in archive.getnames()}
    assert told_by_git() - held == set()


class Installed:
    """The wheel in an environment of its own; what the product stands on is lent by the tests' environment."""

    def __init__(self, wheel: Path, folder: Path) -> None:
        self.environment, self.home, self.here = (folder / name for name in ("environment", "home", "an empty folder"))
        self.home.mkdir()
        self.here.mkdir()
        venv.create(self.environment)
        python = self.environment / "bin" / "python"
        pip = [sys.executable, "-m", "pip", "--python", str(python), "install", "--quiet", "--no-deps"]
        subprocess.run([*pip, str(wheel)], check=True)
        lent = self.environment / "lib" / f"python{sysconfig.get_python_version()}" / "site-packages" / "lent.pth"
        lent.write_text(sysconfig.get_path("purelib"))  # a path alone: what lies there about the checkout isn't read

    def files(self) -> set[Path]:
        return set(self.environment.rglob("*"))

    def reglament(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        ours = {name: value for name, value in os.environ.items() if not name.startswith(("REGLAMENT_", "XDG_"))}
        command = [str(self.environment / "bin" / "reglament"), *arguments]
        return subprocess.run(
            command, cwd=self.here, env=ours | {"HOME": str(self.home)}, capture_output=True, text=True
        )


@pytest.fixture(scope="module")
def installed(built: Path, tmp_path_factory: pytest.TempPathFactory) -> Installed:
    return Installed(next(built.glob("*.whl")), tmp_path_factory.mktemp("installed"))


def test_installed_it_names_its_version(installed: Installed) -> None:
    told = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    assert installed.reglament("--version").stdout == f"reglament {told}\n"


@pytest.mark.server
def test_installed_it_runs_a_case_and_leaves_nothing_behind(installed: Installed) -> None:
    before = installed.files()
    done = installed.reglament("demo", "--json")
    assert (done.returncode, done.stderr) == (0, "")
    assert json.loads(done.stdout)["application"]["number"] == "KRG/2019/000001"
    assert list(installed.here.iterdir()) == []
    assert installed.files() == before
