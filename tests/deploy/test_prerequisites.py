"""The check for system packages that starts `make test-system`, run with a PATH of fake programs."""

import shutil
import subprocess
from pathlib import Path

import pytest

SCRIPT = Path(__file__).parents[1] / "prerequisites.sh"
REAL_TOOLS = ("sed", "grep", "env", "cp")
INSTALLED_PROGRAMS = {
    "java": "echo 'openjdk version \"21.0.4\" 2024-07-16' >&2",
    "locale": "echo UTF-8",
    **dict.fromkeys(("mvn", "git", "ps", "ip", "nft", "chromium-headless-shell"), ""),
}
ALL_PACKAGES = "default-jre-headless maven git procps iproute2 nftables locales chromium-headless-shell"
INSTALL = "install --yes --no-install-recommends"


class FakeMachine:
    """A Debian machine with only Python, and no sudo rights. Its `apt-get` logs each call and installs INSTALLED_PROGRAMS."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for name in ("bin", "packages"):
            (folder / name).mkdir()
        for tool in REAL_TOOLS:
            (folder / "bin" / tool).symlink_to(shutil.which(tool) or "")
        for name, script in INSTALLED_PROGRAMS.items():
            self.add_program(name, script, "packages")
        self.add_program("python3", "")
        self.add_program("id", "echo 1000")
        self.add_program("sudo", "exit 1")
        self.add_program("apt-get", 'echo "$*" >> apt.log; [ "$2" = update ] || cp packages/* bin')
        (folder / "apt.log").touch()
        (folder / "os-release").write_text("ID=debian\n")

    def add_program(self, name: str, script: str, folder: str = "bin") -> None:
        program = self.folder / folder / name
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def install_all_except(self, *missing: str) -> None:
        for name in INSTALLED_PROGRAMS.keys() - missing:
            self.add_program(name, INSTALLED_PROGRAMS[name])

    def check(self, python: str = "", **variables: str) -> subprocess.CompletedProcess[str]:
        environment = {"PATH": str(self.folder / "bin"), "OS_RELEASE": "os-release", "SBIN": "", **variables}
        return subprocess.run(
            [SCRIPT, ".venv", python], cwd=self.folder, env=environment, capture_output=True, text=True
        )

    def apt_calls(self) -> list[str]:
        return (self.folder / "apt.log").read_text().splitlines()


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    return FakeMachine(tmp_path)


def test_does_nothing_when_everything_is_installed(machine: FakeMachine) -> None:
    machine.install_all_except()
    result = machine.check()
    assert (result.returncode, result.stdout + result.stderr, machine.apt_calls()) == (0, "", [])


def test_prints_one_command_when_it_may_not_install(machine: FakeMachine) -> None:
    result = machine.check()
    assert (result.returncode, machine.apt_calls()) == (1, [])
    assert result.stderr.splitlines()[2:] == [f"  sudo apt-get update && sudo apt-get {INSTALL} {ALL_PACKAGES}"]


@pytest.mark.parametrize(("program", "script"), [("id", "echo 0"), ("sudo", 'shift; [ "$1" = true ] || "$@"')])
def test_installs_as_root_or_with_passwordless_sudo(machine: FakeMachine, program: str, script: str) -> None:
    machine.add_program(program, script)
    assert machine.check().returncode == 0
    assert machine.apt_calls() == ["-qq update", f"-qq {INSTALL} {ALL_PACKAGES}"]


def test_fails_when_the_installation_fails(machine: FakeMachine) -> None:
    machine.add_program("id", "echo 0")
    machine.add_program("apt-get", "exit 100")
    result = machine.check()
    assert result.returncode == 1
    assert ALL_PACKAGES in result.stderr


def test_only_the_exhaustive_tests_need_node(machine: FakeMachine) -> None:
    machine.install_all_except()
    assert machine.check(EXHAUSTIVE="").returncode == 0
    assert machine.check(EXHAUSTIVE="--exhaustive").stderr.endswith(f"{INSTALL} nodejs npm\n")


def test_old_java_counts_as_missing(machine: FakeMachine) -> None:
    machine.install_all_except("java")
    machine.add_program("java", "echo 'openjdk version \"11.0.2\"' >&2")
    assert machine.check().stderr.endswith(f"{INSTALL} default-jre-headless\n")


@pytest.mark.parametrize(("python", "advice"), [("/no such/python3", "PYTHON=/no such/python3 is missing"), ("", "uv")])
def test_missing_python_is_named_and_nothing_is_installed(machine: FakeMachine, python: str, advice: str) -> None:
    machine.add_program("python3", "exit 1")
    machine.add_program("id", "echo 0")
    result = machine.check(python=python)
    assert (result.returncode, machine.apt_calls()) == (1, [])
    assert advice in result.stderr


def test_chromium_variable_replaces_the_package(machine: FakeMachine) -> None:
    machine.install_all_except("chromium-headless-shell")
    assert machine.check(CHROMIUM="/opt/chromium").returncode == 0


def test_ubuntu_needs_the_libraries_of_playwrights_chromium(machine: FakeMachine) -> None:
    machine.install_all_except("chromium-headless-shell")
    (machine.folder / "os-release").write_text("ID=ubuntu\nID_LIKE=debian\n")
    machine.add_program("dpkg-query", '[ "$3" != libnss3 ] && echo "install ok installed"')
    assert machine.check().stderr.endswith(f"{INSTALL} libnss3\n")


def test_lists_the_packages_on_a_system_without_apt(machine: FakeMachine) -> None:
    (machine.folder / "bin" / "apt-get").unlink()
    result = machine.check()
    assert result.returncode == 1
    assert result.stderr.endswith(f"Debian packages: {ALL_PACKAGES}\n")
