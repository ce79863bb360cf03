"""Debian's Prometheus, which `make prometheus` unpacks."""

import os
import shutil
import signal
import subprocess
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import pytest
import yaml

from deploy.child import exit_with_parent
from deploy.kafka.addresses import find_free_ports
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually
from tests.telemetry.queries import DEPLOY_DIR

CONFIG_DIR = DEPLOY_DIR / "prometheus"
UNPACKED_DIR = DEPLOY_DIR.parent / "build" / "prometheus"


def find_program(name: str) -> str:
    path = shutil.which(name, path=f"{os.environ['PATH']}:{UNPACKED_DIR}")
    return path or pytest.fail(f"{name} is missing; run `make prometheus`")


def run_promtool(*arguments: str | Path) -> None:
    result = subprocess.run([find_program("promtool"), *arguments], capture_output=True, text=True)
    assert result.returncode == 0, result.stdout + result.stderr


@dataclass
class Prometheus:
    http: httpx.AsyncClient

    async def query(self, expression: str) -> list[Any]:
        response = await self.http.post("/api/v1/query", data={"query": expression})
        assert response.is_success, f"{expression}: {response.text}"
        return list(response.json()["data"]["result"])

    async def wait_for(self, expression: str) -> list[Any]:
        """Return the first result that is not empty. A slow scrape makes a series vanish for a moment."""
        result = list[Any]()

        async def has_result() -> bool:
            result.extend(await self.query(expression))
            return bool(result)

        try:
            await eventually(has_result)
        except TimeoutError:
            pytest.fail(f"no data: {expression}")
        return result

    async def list_rules(self) -> list[Any]:
        groups = (await self.http.get("/api/v1/rules")).json()["data"]["groups"]
        return [rule for group in groups for rule in group["rules"]]

    async def is_ready(self) -> bool:
        with suppress(httpx.TransportError):
            return (await self.http.get("/-/ready")).is_success
        return False


@asynccontextmanager
async def run_prometheus(folder: Path, target_port: int) -> AsyncIterator[Prometheus]:
    """Run Prometheus on loopback with the manual's `run.yml`. Only the target's port and the intervals differ."""
    address = f"127.0.0.1:{find_free_ports(1)[0]}"
    process = _start_prometheus(folder, target_port, address)
    try:
        async with httpx.AsyncClient(base_url=f"http://{address}", timeout=TEST_TIMEOUT_SECONDS) as http:
            prometheus = Prometheus(http)
            await eventually(prometheus.is_ready)
            yield prometheus
    finally:
        process.kill()
        process.wait()


def _start_prometheus(folder: Path, target_port: int, address: str) -> subprocess.Popen[bytes]:
    config = yaml.safe_load((CONFIG_DIR / "run.yml").read_text().replace(":8000", f":{target_port}"))
    config["global"] = dict.fromkeys(config["global"], "2s")
    config["rule_files"] = [str(CONFIG_DIR / name) for name in config["rule_files"]]
    (folder / "run.yml").write_text(yaml.safe_dump(config))
    command = [find_program("prometheus"), "--config.file=run.yml", "--storage.tsdb.path=data"]
    return subprocess.Popen(
        [*command, f"--web.listen-address={address}"], cwd=folder, preexec_fn=exit_with_parent(signal.SIGKILL)
    )
