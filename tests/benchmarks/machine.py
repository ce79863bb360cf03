"""Describe the hardware and software on which the benchmarks run."""

import os
import platform
import subprocess
import sys
import sysconfig
import tempfile
import time
from importlib.metadata import version
from pathlib import Path
from statistics import median

from deploy.kafka.jars import find_java, get_jars_dir
from deploy.postgres.binaries import CLEAN_ENVIRONMENT, find_postgres_binary

PACKAGES = ("asyncpg", "aiokafka", "fastapi", "uvicorn", "pydantic", "faststream")


def read_steal_seconds() -> float:
    """Return the seconds per core that the hypervisor has given to other guests since boot."""
    ticks = int(Path("/proc/stat").read_text().split()[8])
    return ticks / os.sysconf("SC_CLK_TCK") / (os.cpu_count() or 1)


def describe_machine() -> dict[str, str]:
    return {
        "processor": f"{_read_processor_name()}, {os.cpu_count()} cores",
        "memory": f"{_read_memory_gigabytes():.0f} GB",
        "system": f"{platform.system()} {platform.release()}",
        "disk": f"{1000 * measure_fsync_seconds():.2f} ms for fdatasync after 8 KB",
        "Python": f"{platform.python_version()}; {', '.join(f'{p} {version(p)}' for p in PACKAGES)}",
        "Python's build": _describe_python_build(),
        "PostgreSQL": _read_command_output([str(find_postgres_binary("postgres")), "--version"]).split()[-1],
        "Kafka": f"{_read_kafka_version()}, Java {_read_java_version()}",
    }


def measure_fsync_seconds(tries: int = 200) -> float:
    """Return the median seconds needed to sync one 8 KB page to the disk that holds the databases."""
    durations = []
    with tempfile.NamedTemporaryFile() as file:
        for _ in range(tries):
            file.write(b"x" * 8192)
            file.flush()
            started_at = time.perf_counter()
            os.fdatasync(file.fileno())
            durations.append(time.perf_counter() - started_at)
    return median(durations)


def _describe_python_build() -> str:
    """Describe Python's compiler and optimisation.

    Debian's build is profile-optimised without the usual configure flag.
    """
    distribution = sys.base_prefix == "/usr" and Path("/etc/debian_version").exists()
    profiled = distribution or "--enable-optimizations" in (sysconfig.get_config_var("CONFIG_ARGS") or "")
    vendor = "Debian's, " if distribution else ""
    return f"{vendor}{platform.python_compiler()}, compiled {'with' if profiled else 'without'} a profile"


def _read_processor_name() -> str:
    lines = Path("/proc/cpuinfo").read_text().splitlines()
    return next((line.partition(":")[2].strip() for line in lines if line.startswith("model name")), platform.machine())


def _read_memory_gigabytes() -> float:
    return os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30


def _read_kafka_version() -> str:
    jars = sorted(get_jars_dir().glob("kafka-clients-*.jar"))
    return jars[0].stem.removeprefix("kafka-clients-") if jars else "not fetched"


def _read_java_version() -> str:
    output = subprocess.run([find_java(), "-version"], capture_output=True, text=True).stderr
    return output.split('"')[1] if '"' in output else output.strip()


def _read_command_output(command: list[str]) -> str:
    return subprocess.run(command, capture_output=True, text=True, env=CLEAN_ENVIRONMENT).stdout.strip()
