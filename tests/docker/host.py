"""A server with a clone and an operator's shell. The operator is not root, and has umask 027."""

import asyncio
import json
import os
import pwd
import re
import signal
import subprocess
import sys
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import uuid4

import httpx

from deploy.kafka.addresses import find_free_ports
from reglament.stack.compose import COMPOSE_FILE, IMAGE_NAME
from shared.texts.bundled_yaml import load_bundled_yaml
from tests.architecture.sources import ROOT
from tests.support.waiting import eventually

COMMAND_TIMEOUT_SECONDS = 1200
"""The first `up` builds the image, and may pull others."""
SUBNET_PREFIX = "172.16.88"
"""Not the default, which an installation on the caller's engine may use."""
OPERATOR = pwd.getpwnam("nobody") if os.getuid() == 0 else pwd.getpwuid(os.getuid())


class DockerHost:
    """The project and its image have names of their own, so that the engine's other containers are not touched."""

    def __init__(self, root: Path) -> None:
        self.root, self.clone, self.backups = root, root / "clone", root / "backups"
        self.project, [port] = f"reglament-test-{uuid4().hex[:8]}", find_free_ports(1)
        self.url = f"http://127.0.0.1:{port}"
        self._leftovers = [f"image rm {self.project}"]
        self.environment = {} if os.getuid() == 0 else {"DOCKER_CONFIG": str(Path.home() / ".docker")}
        self.environment |= {
            name: value for name, value in os.environ.items() if re.search("(?i)^docker_|_proxy$", name)
        }
        self.environment |= {
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "HOME": str(root),
            "PORT": str(port),
            "PROMETHEUS_PORT": str(find_free_ports(1)[0]),
            "SUBNET_PREFIX": SUBNET_PREFIX,
            "BACKUP_FOLDER": str(self.backups),
        }
        self.placeholders = {
            "/var/backups/reglament": str(self.backups),
            "sudo ": "",
            "COMPOSE_PROJECT_NAME=reglament": f"COMPOSE_PROJECT_NAME={self.project}",
        }

    def run(self, script: str, *, may_fail: bool = False, seconds: float = COMMAND_TIMEOUT_SECONDS) -> str:
        """Return all that the shell prints. If it fails, the text ends with the exit code."""
        with self._start_shell(script) as shell:
            try:
                printed = shell.communicate(timeout=seconds)[0]
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(shell.pid, signal.SIGKILL)
        print(f"$ {script}\n{printed}")
        assert may_fail or shell.returncode == 0, printed[-2000:]
        return printed + (f"exit code {shell.returncode}" if shell.returncode else "")

    def _start_shell(self, script: str) -> subprocess.Popen[str]:
        socket = Path(os.environ["DOCKER_HOST"].removeprefix("unix://"))
        groups = [socket.stat().st_gid] if socket.exists() else []
        user = {"user": OPERATOR.pw_uid, "group": OPERATOR.pw_gid, "extra_groups": groups} if os.getuid() == 0 else {}
        return subprocess.Popen(
            ["sh", "-ec", script],
            cwd=self.clone,
            env=self.environment,
            umask=0o027,
            start_new_session=True,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            **user,
        )

    async def follow(self, commands: Sequence[str]) -> str:
        """Run lines of the manual, and wait where it says so. Each must succeed."""
        script = "\n".join(commands)
        for placeholder, value in self.placeholders.items():
            script = script.replace(placeholder, value)
        start, verify, rest = script.partition("reglament verify")
        printed = self.run(start)
        await self.wait_until_ready()
        return printed + (self.run(verify + rest) if verify else "")

    async def wait_until_ready(self) -> None:
        async def is_ready() -> bool:
            await asyncio.sleep(1)  # Each question reaches six processes that are busy starting.
            with suppress(httpx.TransportError):
                return (await http.get("/ready")).is_success
            return False

        async with httpx.AsyncClient(base_url=self.url, trust_env=False) as http:
            await eventually(is_ready)

    def check_out(self, commit: str | None = None, umask: str = "027") -> None:
        """Put a commit, or else the working tree, into the clone. The operator's own files stay."""
        pack = f"git archive {commit}" if commit else "git ls-files -zco --exclude-standard | tar -c --null -T -"
        (self.root / "clone.tar").write_bytes(subprocess.check_output(pack, shell=True, cwd=ROOT))
        (self.root / "clone.tar").chmod(0o644)
        self.run("rm -rf reglament services shared; [ ! -e deploy ] || rm -r $(ls -d deploy/* | grep -vx deploy/own)")
        self.run(
            f"umask {umask}; tar -xf ../clone.tar --anchored --exclude='compose.*' --exclude='docker-compose.override.*'"
        )

    def list_containers(self) -> dict[str, dict]:
        names = self.run("docker compose --profile monitoring ps --all --quiet").split()
        found = json.loads(subprocess.check_output(["docker", "inspect", *names]))
        return {container["Config"]["Labels"]["com.docker.compose.service"]: container for container in found}

    def note_leftovers(self) -> None:
        """Call this before an earlier release's image and nameless volumes lose their containers."""
        containers = self.list_containers()
        volumes = {mount["Name"] for one in containers.values() for mount in one["Mounts"] if mount["Type"] == "volume"}
        self._leftovers += [f"volume rm --force {' '.join(volumes)}", f"image rm {containers['front']['Image']}"]

    def _prepare(self) -> None:
        self.clone.mkdir()
        for folder in (self.root, self.clone):
            os.chown(folder, OPERATOR.pw_uid, OPERATOR.pw_gid)
        self.run("docker compose version && reglament --version || { echo $(id -un) cannot run these tools; exit 1; }")
        ours = [name for name, one in load_bundled_yaml(COMPOSE_FILE)["services"].items() if one["image"] == IMAGE_NAME]
        override = json.dumps({"services": {name: {"image": self.project} for name in ours}})
        self.run(f"echo '{override}' > docker-compose.override.yml; echo COMPOSE_PROJECT_NAME={self.project} > .env")
        self.placeholders["age1…"] = json.loads(self.run("reglament backup-key ~/backup.key --json"))["public_key"]

    def _remove_projects(self) -> None:
        settings = (self.clone / ".env").read_text().splitlines()
        self.run("docker compose logs --tail 15; docker compose kill", may_fail=True)
        for setting in reversed([line for line in settings if line.startswith("COMPOSE_PROJECT_NAME=")]):
            self.run(f"{setting} docker compose --profile monitoring down --volumes", may_fail=True)
        for command in self._leftovers:
            self.run(f"docker {command}", may_fail=True)


@asynccontextmanager
async def open_docker_host() -> AsyncIterator[DockerHost]:
    assert os.environ.get("DOCKER_HOST"), "run these tests with `make test-docker`"
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # Otherwise the containers would stay.
    with TemporaryDirectory(prefix="reglament-host-", dir=os.environ.get("DOCKER_TEST_FOLDER", "/tmp")) as folder:
        host = DockerHost(Path(folder))
        host._prepare()
        try:
            yield host
        finally:
            host._remove_projects()
