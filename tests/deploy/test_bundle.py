"""The bundle for a closed network: its installer's refusals, and a whole installation without a network."""

import json
import os
import platform
import re
import shutil
import subprocess
import sys
import sysconfig
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from fnmatch import fnmatch
from hashlib import sha256
from pathlib import Path

import pytest

from deploy.bundle import build
from deploy.bundle.build import build_offline_installer, find_minimum_glibc_version, pack_installer_file
from tests.support.namespaces import IN_EMPTY_NETWORK

PYTHON_VERSION = sysconfig.get_python_version()


def pack_stand_in(folder: Path, release: str = "1.0.0-1", glibc: str = "2_17") -> Path:
    """Pack a bundle whose only wheel is an empty file, so that pip cannot install it."""
    (folder / "content" / "wheels").mkdir(parents=True, exist_ok=True)
    (folder / "content" / "wheels" / f"part-1-py3-none-manylinux_{glibc}_x86_64.whl").touch()
    return pack_installer_file(folder / "content", folder, release)


def run_installer(bundle: Path, *arguments: object, **variables: str) -> subprocess.CompletedProcess[str]:
    environment = {**os.environ, "PYTHON": sys.executable, **variables}
    return subprocess.run(["sh", bundle, *map(str, arguments)], env=environment, capture_output=True, text=True)


def read_refusal(bundle: Path, **variables: str) -> str:
    result = run_installer(bundle, bundle.parent / "opt", **variables)
    assert (result.returncode, (bundle.parent / "opt").exists()) == (2, False)
    return result.stderr


def mark_as_installed(folder: Path, *releases: str) -> None:
    for release in releases:
        (folder / "releases" / release).mkdir(parents=True)
        (folder / "releases" / release / "installed").touch()
    (folder / "current").symlink_to(f"releases/{releases[-1]}")


class TestInstaller:
    @pytest.mark.parametrize("position", [1000, -3000, -1], ids=["script", "archive", "end"])
    def test_cut_off_bundle_is_refused(self, tmp_path: Path, position: int) -> None:
        bundle = pack_stand_in(tmp_path)
        bundle.write_bytes(bundle.read_bytes()[:position])
        assert "is damaged" in read_refusal(bundle)

    def test_changed_bundle_is_refused(self, tmp_path: Path) -> None:
        bundle = pack_stand_in(tmp_path)
        bundle.write_bytes(bundle.read_bytes().replace(b"part-1", b"part-2"))
        assert "is damaged" in read_refusal(bundle)

    def test_other_python_version_is_named(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(sysconfig, "get_python_version", lambda: "3.99")
        bundle = pack_stand_in(tmp_path)
        assert f"needs Python 3.99, but {sys.executable} is {PYTHON_VERSION}" in read_refusal(bundle)
        assert "/nowhere does not run" in read_refusal(bundle, PYTHON="/nowhere")

    def test_other_processor_is_named(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(platform, "machine", lambda: "s390x")
        assert f"for Linux-s390x, but this machine is Linux-{os.uname().machine}" in read_refusal(
            pack_stand_in(tmp_path)
        )

    def test_old_c_library_is_named(self, tmp_path: Path) -> None:
        assert "2.100 or later, but this machine has glibc" in read_refusal(pack_stand_in(tmp_path, glibc="2_100"))

    def test_older_release_is_installed_only_on_request(self, tmp_path: Path) -> None:
        bundle, folder = pack_stand_in(tmp_path, "1.9.0-2"), tmp_path / "opt"
        mark_as_installed(folder, "1.9.0-2", "1.10.0-1")
        assert "has the newer release 1.10.0-1" in run_installer(bundle, folder).stderr
        assert (folder / "current").resolve().name == "1.10.0-1"
        assert run_installer(bundle, "--older", folder).returncode == 0
        assert (folder / "current").resolve().name == "1.9.0-2"

    def test_relative_folder_is_found_despite_cdpath(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.chdir(tmp_path)
        mark_as_installed(tmp_path / "opt", "1.0.0-1")
        assert run_installer(pack_stand_in(tmp_path), "opt", CDPATH=str(tmp_path)).returncode == 0

    def test_old_java_is_only_a_warning(self, tmp_path: Path) -> None:
        mark_as_installed(tmp_path / "opt", "1.0.0-1")
        (tmp_path / "java").write_text("#!/bin/sh\necho 'openjdk version \"11.0.2\"' >&2")
        (tmp_path / "java").chmod(0o755)
        result = run_installer(pack_stand_in(tmp_path), tmp_path / "opt", PATH=f"{tmp_path}:{os.defpath}")
        assert (result.returncode, "no Java 17 or later" in result.stderr) == (0, True)

    def test_failed_upgrade_leaves_the_installed_release(self, tmp_path: Path) -> None:
        mark_as_installed(folder := tmp_path / "opt", "0.9.0-1")
        python = tmp_path / "python"  # Its environments lack pip, so the installation fails in its second step.
        python.write_text(f'#!/bin/sh\n[ "$3" = venv ] && set -- "$@" --without-pip\nexec "{sys.executable}" "$@"')
        python.chmod(0o755)
        stderr = run_installer(pack_stand_in(tmp_path), folder, PYTHON=str(python)).stderr
        assert ("No module named pip" in stderr, "The installation failed" in stderr) == (True, True)
        assert list((folder / "releases").iterdir()) == [(folder / "current").resolve()]


def test_needed_glibc_is_that_of_the_most_demanding_wheel() -> None:
    tags = ["any", "manylinux2014_x86_64", "manylinux_2_24_x86_64.manylinux_2_34_x86_64", "manylinux_2_28_x86_64"]
    assert find_minimum_glibc_version(f"part-1-py3-none-{tag}.whl" for tag in tags) == "2.28"


def read_bundle_files(bundle: Path, pattern: str = "*") -> dict[str, bytes]:
    with bundle.open("rb") as file:
        while file.readline() != b"exit 0\n":
            pass
        with tarfile.open(fileobj=file, mode="r|") as archive:
            return {m.name: archive.extractfile(m).read() for m in archive if m.isfile() and fnmatch(m.name, pattern)}


def imitate_build_tool(arguments: list[str], _failure: str) -> None:
    """Write one small file into the output folder, which is each tool's last argument."""
    names = {"mkdocs": "index.html", "pip": "part-1-py3-none-any.whl", "hatchling": "reglament-1-py3-none-any.whl"}
    Path(arguments[-1]).mkdir(exist_ok=True)
    Path(arguments[-1], names[arguments[0]]).write_text(arguments[0])


def test_bundle_holds_all_that_a_closed_network_needs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (jars := tmp_path / "jars").mkdir()
    for name in ("kafka.jar", "broker.jsa"):
        (jars / name).touch()
    monkeypatch.setattr(build, "fetch_jars", lambda: jars)
    monkeypatch.setattr(build, "_run_python_module", imitate_build_tool)
    files = read_bundle_files(build_offline_installer(tmp_path / "built"))
    assert "docs/glossary.md" in files
    assert {name for name in files if not name.startswith("docs/")} == {
        "CHANGELOG.md",
        "kafka/kafka.jar",
        "manual/index.html",
        "requirements.lock",
        "wheels/part-1-py3-none-any.whl",
        "wheels/reglament-1-py3-none-any.whl",
    }
    lock = files["requirements.lock"].decode()
    assert re.search(rf"\nreglament==\S+ --hash=sha256:{sha256(b'hatchling').hexdigest()}\n$", lock)
    assert "://" not in lock


class ClosedMachine:
    """Runs commands in a network namespace that has only loopback, with an empty home folder and cache."""

    def __init__(self, folder: Path, namespace_pid: int) -> None:
        self.folder, self.program = folder, folder / "opt" / "current" / "bin" / "reglament"
        self.enter = [shutil.which("nsenter"), f"--target={namespace_pid}", "--net"]
        self.enter += ["--user", "--preserve-credentials"] if os.geteuid() else []
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "PYTHON": sys.executable}
        self.environment["REGLAMENT_HOME"] = str(folder / "home")

    def run(self, *command: object, exit_code: int = 0, **variables: str) -> str:
        with self.start(*command, **variables) as process:
            output = process.communicate()[0]
        assert process.returncode == exit_code, output
        return output

    def start(self, *command: object, **variables: str) -> subprocess.Popen[str]:
        return subprocess.Popen(
            [*map(str, (*self.enter, *command))],
            cwd=self.folder,
            env=self.environment | variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )


@contextmanager
def open_closed_machine(folder: Path) -> Iterator[ClosedMachine]:
    if missing := [program for program in ("unshare", "nsenter", "ip") if shutil.which(program) is None]:
        pytest.skip(f"a network namespace needs {', '.join(missing)}")
    command, pipe = [*IN_EMPTY_NETWORK, "sh", "-c", "ip link set lo up && echo up && exec cat"], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, text=True) as holder:
        if (answer := holder.stdout.readline()) != "up\n":
            pytest.skip(f"network namespaces are unavailable: {answer}")
        yield ClosedMachine(folder, holder.pid)


@pytest.mark.server
@pytest.mark.exhaustive
def test_bundle_upgrades_and_runs_cases_without_a_network(tmp_path: Path) -> None:
    with open_closed_machine(tmp_path) as machine:
        assert [link["ifname"] for link in json.loads(machine.run("ip", "-json", "link", "show", "up"))] == ["lo"]
        bundle = build_offline_installer(tmp_path / "built")
        assert "://" not in read_bundle_files(bundle, "requirements.lock")["requirements.lock"].decode()
        mark_as_installed(tmp_path / "opt", "0.0.1-1")
        assert "It replaces 0.0.1-1" in machine.run("sh", bundle, tmp_path / "opt")
        assert "POST /sessions" in (tmp_path / "opt/current/manual/reference/routes.html").read_text()

        assert '"KRG/2019/000001"' in machine.run(machine.program, "demo", "--json")
        assert "there is no java" in machine.run(machine.program, "stack", exit_code=2, PATH="/nowhere")
        with machine.start(machine.program, "stack") as stack:
            try:
                assert any("Open http://127.0.0.1:8000/" in line for line in stack.stdout)
                url = "http://127.0.0.1:8000"
                assert '"KRG/2019/000002"' in machine.run(machine.program, "demo", "--json", "--url", url)
                assert "0 differences" in machine.run(machine.program, "verify")
            finally:
                stack.terminate()
                stack.communicate()
        assert list((tmp_path / ".cache").rglob("*.jar")) == []
    shutil.rmtree(tmp_path)  # pytest would keep almost a gigabyte
