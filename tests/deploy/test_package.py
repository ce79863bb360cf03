"""Reglament as users install it: from its wheel, into its own environment, away from the checkout."""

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

from tests.architecture.sources import PRODUCT_FOLDERS, ROOT, list_sources


@pytest.fixture(scope="module")
def dist_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the wheel and the source archive, and return their folder."""
    folder = tmp_path_factory.mktemp("built")
    subprocess.run([sys.executable, "-m", "hatchling", "build", "-d", folder], cwd=ROOT, check=True)
    return folder


def list_git_files(*folders: str) -> set[str]:
    """Return every file that is committed or could be committed."""
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *folders]
    names = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout.split("\0")
    return {name for name in names if name and (ROOT / name).exists()}


def test_wheel_contains_exactly_the_files_of_its_packages(dist_dir: Path) -> None:
    with zipfile.ZipFile(next(dist_dir.glob("*.whl"))) as wheel:
        packaged = {name for name in wheel.namelist() if ".dist-info/" not in name}
    assert packaged == list_git_files(*PRODUCT_FOLDERS) - list_git_files("deploy/own")


def test_wheel_marks_its_public_packages_as_typed(dist_dir: Path) -> None:
    with zipfile.ZipFile(next(dist_dir.glob("*.whl"))) as wheel:
        assert {"reglament/py.typed", "shared/py.typed"} <= set(wheel.namelist())


def test_wheel_is_described_by_the_readme(dist_dir: Path) -> None:
    with zipfile.ZipFile(next(dist_dir.glob("*.whl"))) as wheel:
        [metadata] = [wheel.read(name) for name in wheel.namelist() if name.endswith(".dist-info/METADATA")]
    assert (ROOT / "README.md").read_bytes() in metadata


def test_the_source_archive_holds_the_whole_checkout(dist_dir: Path) -> None:
    with tarfile.open(next(dist_dir.glob("*.tar.gz"))) as archive:
        packaged = {name.partition("/")[2] for name in archive.getnames()}
    assert list_git_files() - packaged == set()


class InstalledWheel:
    """The wheel installed into its own environment. Its dependencies come from the test environment."""

    def __init__(self, wheel: Path, folder: Path) -> None:
        self.environment, self.home, self.working_dir = (
            folder / name for name in ("environment", "home", "an empty folder")
        )
        self.home.mkdir()
        self.working_dir.mkdir()
        venv.create(self.environment)
        python = self.environment / "bin" / "python"
        pip = [sys.executable, "-m", "pip", "--python", str(python), "install", "--quiet", "--no-deps"]
        subprocess.run([*pip, str(wheel)], check=True)
        pth_file = self.environment / "lib" / f"python{sysconfig.get_python_version()}" / "site-packages" / "lent.pth"
        # only adds the path, so that the .pth files there, which point to the checkout, are not read
        pth_file.write_text(sysconfig.get_path("purelib"))

    def list_files(self) -> set[Path]:
        return set(self.environment.rglob("*"))

    def run_cli(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("REGLAMENT_", "XDG_"))}
        command = [str(self.environment / "bin" / "reglament"), *arguments]
        return subprocess.run(
            command, cwd=self.working_dir, env=environment | {"HOME": str(self.home)}, capture_output=True, text=True
        )


@pytest.fixture(scope="module")
def installed(dist_dir: Path, tmp_path_factory: pytest.TempPathFactory) -> InstalledWheel:
    return InstalledWheel(next(dist_dir.glob("*.whl")), tmp_path_factory.mktemp("installed"))


def test_installed_cli_prints_its_version(installed: InstalledWheel) -> None:
    version = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    assert installed.run_cli("--version").stdout == f"reglament {version}\n"


def test_installed_portal_finds_its_guides(installed: InstalledWheel) -> None:
    code = "from services.portal.help.loading import *; load_guide('kk', 'clerk'); print(GUIDES_DIR)"
    command = [installed.environment / "bin" / "python", "-c", code]
    result = subprocess.run(command, cwd=installed.working_dir, capture_output=True, text=True, check=True)
    assert Path(result.stdout.strip()).is_relative_to(installed.environment)


def test_client_can_be_imported_beside_a_users_own_deploy_module(installed: InstalledWheel, tmp_path: Path) -> None:
    (tmp_path / "deploy.py").touch()
    modules = [source.module for source in list_sources("reglament/client")]
    command = [installed.environment / "bin" / "python", "-c", f"import {', '.join(modules)}"]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.server
def test_installed_cli_runs_demo_case_and_leaves_no_files(installed: InstalledWheel) -> None:
    before = installed.list_files()
    result = installed.run_cli("demo", "--json", "--outcome", "refused")
    assert (result.returncode, result.stderr) == (0, "")
    assert json.loads(result.stdout)["application"]["number"] == "KRG/2019/000001"
    assert list(installed.working_dir.iterdir()) == []
    assert installed.list_files() == before
