"""`make bundle`: build one file that installs Reglament on a machine without a network.

The file is `install.sh`, followed by a tar archive of the locked wheels, Kafka's jars and the manual. Packages are named
only by version and hash, so the file does not tell which registry or mirror they came from.
"""

import argparse
import hashlib
import platform
import re
import shutil
import subprocess
import sys
import sysconfig
import tarfile
import tomllib
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile

from deploy.kafka.jars import KafkaUnavailable, fetch_jars
from shared.progress import show_progress, track_progress

REPOSITORY_ROOT = Path(__file__).parents[2]
INSTALL_SCRIPT_PATH = Path(__file__).with_name("install.sh")
GLIBC_TAG_PATTERN = re.compile(r"manylinux_2_(\d+)_")
OLDEST_GLIBC_MINOR_VERSION = 17
"""The glibc version (2.17) assumed for wheels whose platform tag has an older form, such as manylinux2014."""


class BundleBuildFailed(Exception):
    """A step of building the installer failed. The message includes the error output of the program that failed."""


def build_offline_installer(folder: Path) -> Path:
    """Build the offline installer for this machine's platform and Python in `folder`, and return its path.

    Raises BundleBuildFailed or KafkaUnavailable.
    """
    version = tomllib.loads((REPOSITORY_ROOT / "pyproject.toml").read_text())["project"]["version"]
    folder.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="reglament-bundle-") as temporary:
        content = Path(temporary)
        shutil.copytree(fetch_jars(), content / "kafka", ignore=_list_non_jar_files)
        _collect_manual(content)
        _collect_wheels(content, version)
        release = f"{version}-{datetime.now(UTC):%Y%m%d.%H%M%S}"
        return pack_installer_file(content, folder, release)


def pack_installer_file(content: Path, folder: Path, release: str) -> Path:
    """Join the install script and an archive of `content` into one installer file, and return its path.

    A checksum file is written next to the installer.
    """
    python_version = sysconfig.get_python_version()
    values = {
        "RELEASE": release,
        "SYSTEM": f"{platform.system()}-{platform.machine()}",
        "GLIBC": find_minimum_glibc_version(wheel.name for wheel in (content / "wheels").iterdir()),
        "PYTHON": python_version,
        "ARCHIVE_LINE": str(INSTALL_SCRIPT_PATH.read_text().count("\n") + 1),
    }
    shebang, checksum_line, script = INSTALL_SCRIPT_PATH.read_text().split("\n", 2)
    bundle = folder / f"reglament-{release}-python{python_version}-{platform.machine()}.run"
    with TemporaryFile() as rest, bundle.open("wb") as file:
        rest.write(re.sub(r"@([A-Z_]+)@", lambda match: values[match[1]], script).encode())
        with tarfile.open(fileobj=rest, mode="w|") as archive:
            for path in sorted(content.iterdir()):
                archive.add(path, path.name, filter=_make_readable_by_all)
        rest.seek(0)
        checksum = hashlib.file_digest(rest, "sha256").hexdigest()
        file.write(f"{shebang}\n{checksum_line.replace('@CHECKSUM@', checksum)}\n".encode())
        rest.seek(0)
        shutil.copyfileobj(rest, file)
    bundle.with_name(f"{bundle.name}.sha256").write_text(f"{_compute_sha256(bundle)}  {bundle.name}\n")
    return bundle


def find_minimum_glibc_version(wheel_names: Iterable[str]) -> str:
    """Return the oldest glibc version on which all of these wheels run, judging by the platform tags in their names."""
    minors = [min(map(int, GLIBC_TAG_PATTERN.findall(name)), default=0) for name in wheel_names]
    return f"2.{max([OLDEST_GLIBC_MINOR_VERSION, *minors])}"


def _collect_manual(content: Path) -> None:
    """Add the built site, and its Markdown sources, which error messages and the systemd units cite."""
    shutil.copytree(REPOSITORY_ROOT / "docs", content / "docs", ignore=shutil.ignore_patterns("builder"))
    shutil.copy(REPOSITORY_ROOT / "CHANGELOG.md", content)
    with track_progress("Building the manual"):
        _run_python_module(["mkdocs", "build", "--site-dir", str(content / "manual")], "The manual could not be built.")


def _collect_wheels(content: Path, version: str) -> None:
    """Download the locked wheels, build Reglament's own, and write a lock file that lists them all."""
    wheels, lock = content / "wheels", REPOSITORY_ROOT / "requirements.lock"
    download = ["pip", "download", "--quiet", "--disable-pip-version-check", "--no-deps", "--only-binary=:all:"]
    download += ["--require-hashes", "-r", str(lock), "--dest", str(wheels)]
    with track_progress("Downloading the wheels"):
        _run_python_module(download, "The locked wheels could not be downloaded.")
    _run_python_module(
        ["hatchling", "build", "-t", "wheel", "-d", str(wheels)], "Reglament's wheel could not be built."
    )
    own_hash = _compute_sha256(next(wheels.glob("reglament-*.whl")))
    (content / lock.name).write_text(f"{lock.read_text()}reglament=={version} --hash=sha256:{own_hash}\n")


def _run_python_module(arguments: list[str], failure: str) -> None:
    run = subprocess.run([sys.executable, "-m", *arguments], cwd=REPOSITORY_ROOT, capture_output=True, text=True)
    if run.returncode:
        raise BundleBuildFailed(f"{run.stderr[-2000:]}{failure}")


def _list_non_jar_files(_: str, names: list[str]) -> list[str]:
    return [name for name in names if not name.endswith(".jar")]


def _make_readable_by_all(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Make an archive entry owned by root and readable by all users.

    Root installs the files, but the service's OS user must read them.
    """
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    member.mode = 0o755 if member.isdir() else 0o644
    return member


def _compute_sha256(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def main() -> None:
    parser = argparse.ArgumentParser(prog="make bundle", description="Build the file that installs Reglament offline.")
    parser.add_argument("--folder", type=Path, default=REPOSITORY_ROOT / "build")
    arguments = parser.parse_args()
    try:
        with show_progress(), track_progress("Building the bundle", is_logged=True):
            bundle = build_offline_installer(arguments.folder)
        sys.stdout.write(f"{bundle}\n")
    except (BundleBuildFailed, KafkaUnavailable, OSError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
