"""Download the Kafka broker's jars once with Maven, and verify them against the committed checksums."""

import fcntl
import functools
import hashlib
import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from shared.progress import track_progress
from shared.xdg import get_cache_dir

KAFKA_DEPLOY_DIR = Path(__file__).resolve().parent
_CHECKSUM_FILE_TEXT = (KAFKA_DEPLOY_DIR / "SHA256SUMS").read_text()
_SHA256_BY_JAR = {name: digest for digest, name in map(str.split, _CHECKSUM_FILE_TEXT.splitlines())}
_MIN_JAVA_VERSION = 17
_JAVA_REQUIRED_MESSAGE = (
    f"A Kafka broker without Docker needs Java {_MIN_JAVA_VERSION} (Debian: openjdk-17-jre-headless)"
)


class KafkaUnavailable(RuntimeError):
    """This machine cannot run a Kafka broker. The message says what to install."""


@functools.cache
def get_jars_dir() -> Path:
    """Return the folder for this exact set of jars: next to this file, where a bundle installs them, or else in the
    user's cache.
    """
    local_dir = KAFKA_DEPLOY_DIR / "libs"
    return local_dir if _has_all_jars(local_dir) else get_kafka_cache_dir()


def get_kafka_cache_dir() -> Path:
    return get_cache_dir() / f"kafka-{hashlib.sha256(_CHECKSUM_FILE_TEXT.encode()).hexdigest()[:12]}"


@functools.cache
def fetch_jars() -> Path:
    """Return the folder with all verified jars. Maven downloads them on first use, which takes a few seconds.

    Raises KafkaUnavailable if Maven is missing, Maven fails, or a checksum does not match.
    """
    if not _has_all_jars(get_jars_dir()):
        with lock_jar_cache():
            if not _has_all_jars(get_jars_dir()):
                _download_jars(get_jars_dir())
    return get_jars_dir()


@contextmanager
def lock_jar_cache() -> Iterator[None]:
    """Hold a file lock on the jar cache, so that parallel first starts wait for each other."""
    try:
        get_cache_dir().mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise KafkaUnavailable(f"Cannot store the Kafka broker in the user's cache (XDG_CACHE_HOME): {error}") from None
    folder = os.open(get_cache_dir(), os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        yield
    finally:
        os.close(folder)


@functools.cache
def find_java() -> str:
    """Return the path of the `java` program. Raises KafkaUnavailable if it is missing or too old."""
    program = shutil.which("java")
    if program is None:
        raise KafkaUnavailable(f"{_JAVA_REQUIRED_MESSAGE}; there is no java on the PATH.")
    version_output = subprocess.run([program, "-version"], capture_output=True, text=True).stderr
    version = re.search(r'version "(\d+)', version_output)
    if version is None or int(version[1]) < _MIN_JAVA_VERSION:
        raise KafkaUnavailable(f"{_JAVA_REQUIRED_MESSAGE}; {program} says: {version_output.strip()}")
    return program


@track_progress("Downloading Kafka (30 MB, only once)", is_logged=True)
def _download_jars(destination: Path) -> None:
    maven = shutil.which("mvn")
    if maven is None:
        raise KafkaUnavailable("Downloading Kafka needs Maven (Debian: maven); there is no mvn on the PATH.")
    download_dir = destination / "fresh"
    shutil.rmtree(destination, ignore_errors=True)
    goal = ["dependency:copy-dependencies", "-DincludeScope=runtime", f"-DoutputDirectory={download_dir}"]
    run = subprocess.run(
        [maven, "-q", "-B", "-ntp", "-f", KAFKA_DEPLOY_DIR / "pom.xml", *goal], capture_output=True, text=True
    )
    if run.returncode != 0:
        raise KafkaUnavailable(f"Maven couldn't fetch the Kafka broker:\n{run.stdout[-2000:]}{run.stderr[-2000:]}")
    mismatched = [name for name in _SHA256_BY_JAR if not _has_expected_checksum(download_dir / name)]
    if mismatched:
        raise KafkaUnavailable(f"These jars aren't the expected ones: {', '.join(mismatched)}")
    for name in _SHA256_BY_JAR:
        (download_dir / name).rename(destination / name)
    download_dir.rmdir()


def _has_all_jars(folder: Path) -> bool:
    return all(_has_expected_checksum(folder / name) for name in _SHA256_BY_JAR)


def _has_expected_checksum(jar: Path) -> bool:
    if not jar.exists():
        return False
    with jar.open("rb") as content:
        return str(hashlib.file_digest(content, "sha256").hexdigest()) == _SHA256_BY_JAR[jar.name]
