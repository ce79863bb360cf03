"""Runs the manual's commands for Docker with plain processes.

Commands, variables, secrets and mounts come from docker-compose.yml. Only the addresses differ. A volume is a folder,
and a path in a container is replaced by the path that is mounted there.
"""

import asyncio
import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, chdir
from pathlib import Path
from tempfile import mkdtemp
from textwrap import dedent
from unittest.mock import patch

import yaml

from deploy.kafka.addresses import find_free_ports
from deploy.kafka.cluster import BrokerCluster
from deploy.postgres.embedded import SERVER_SETTINGS, EmbeddedPostgres
from deploy.postgres.provision import set_password
from deploy.postgres.session import open_session
from reglament.stack.compose import COMPOSE_FILE, interpolate_compose_variables, load_compose_services
from reglament.stack.spawning import is_ready_at
from tests.architecture.sources import ROOT
from tests.support.cli import start_reglament
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

COMPOSE = yaml.safe_load(COMPOSE_FILE.read_text())
SERVING = [name for name, service in load_compose_services({}).items() if not service.is_one_time_job]


def read_manual_commands(page: str, heading: str) -> list[str]:
    """Return the lines of all shell blocks in one section of a page in docs/operations."""
    text = (ROOT / "docs" / "operations" / page).read_text()
    [section] = re.findall(rf"^#+ {heading}\n(.*?)(?=^##|\Z)", text, re.MULTILINE | re.DOTALL)
    blocks = re.findall(r"^ *```sh\n(.*?)^ *```", section, re.MULTILINE | re.DOTALL)
    return [line for block in blocks for line in dedent(block).splitlines()]


class DockerHost:
    """A machine with a clone, its operator's shell and `docker compose`."""

    def __init__(self, root: Path) -> None:
        self.root, self.clone, self.backups = root, root / "clone", root / "backups"
        self.clone.mkdir()
        self._postgres_port, *ports = find_free_ports(len(SERVING) + 1)
        self._addresses = {name: f"127.0.0.1:{port}" for name, port in zip(SERVING, ports, strict=True)}
        self.url = f"http://{self._addresses['front']}"
        self._shell = {"PATH": os.environ["PATH"], "HOME": str(root), "PORT": self.url.rpartition(":")[2]}
        self._shell["REGLAMENT_HOME"] = str(self.clone / ".reglament")
        self._running: dict[str, object] = {}
        self._containers = ExitStack()
        self.placeholders = {"/var/backups/reglament": str(self.backups), "sudo ": ""}

    async def follow(self, commands: Sequence[str]) -> None:
        """Run lines of the manual. Each must succeed."""
        for line in commands:
            for placeholder, value in self.placeholders.items():
                line = line.replace(placeholder, value)
            words = (
                self._run_shell(rf"printf '%s\n' {line}").splitlines()
                if re.match(r"(\w+=\S+ )?(docker|reglament) ", line)
                else []
            )
            if words[:2] == ["docker", "compose"]:
                await self._run_compose(words[2:])
            elif words:
                start = words.index("reglament")
                self.run_reglament(*words[start + 1 :], **dict(word.split("=") for word in words[:start]))
            elif assignment := re.match(r"(\w+)=", line):
                self._shell[assignment[1]] = self._run_shell(f'{line}; printf %s "${assignment[1]}"')
            else:
                self._run_shell(line)

    def run_reglament(self, *arguments: str, **variables: str) -> str:
        """Run a command on the host, and return all that it prints."""
        return self._run_to_end(arguments, self._shell | variables)

    def stop_containers(self) -> None:
        self._containers.close()
        self._running.clear()

    def _run_shell(self, line: str) -> str:
        return subprocess.check_output(["sh", "-c", line], cwd=self.clone, env=self._shell, text=True)

    def _run_to_end(self, arguments: Sequence[str], environment: Mapping[str, str]) -> str:
        output = Path(mkdtemp(dir=self.root)) / "output"
        with chdir(self.clone):
            code = start_reglament(arguments, environment, output).wait(TEST_TIMEOUT_SECONDS)
        assert code == 0, f"{arguments}: {output.read_text()}"
        return output.read_text()

    async def _run_compose(self, words: list[str]) -> None:
        match words:
            case ["up", "-d"]:
                await self._start_everything()
            case ["stop"] | ["--profile", "monitoring", "down"]:
                self.stop_containers()
            case ["run", "--rm", "--volume", volume, service, *command]:
                await self._run_once(service, command, volume)
            case ["run", "--rm", "-T", service, *command] | ["run", "--rm", service, *command]:
                await self._run_once(service, command)
            case _:
                assert words in (["build"], ["logs", "provision"])

    def _read_variables(self) -> dict[str, str]:
        """Return the content of `.env`, and the addresses that replace the containers' names."""
        variables = dict(line.split("=", 1) for line in (self.clone / ".env").read_text().splitlines())
        for name, address in self._addresses.items():
            prefix = name.upper().replace("-", "_")
            variables |= {f"{prefix}_LISTEN": address, f"{prefix}_URLS": f"http://{address}"}
        broker = self._running.get("kafka")
        return variables | {
            "POSTGRES_HOST": "127.0.0.1",
            "POSTGRES_PORT": str(self._postgres_port),
            "KAFKA_BOOTSTRAP": broker.bootstrap_servers if isinstance(broker, BrokerCluster) else "",
            "PORTAL_INTERFACE": self.url,
            "OTEL_EXPORTER_OTLP_ENDPOINT": "",
            "BACKUP_FOLDER": str(self.backups),
        }

    def _interpolate(self, text: str) -> str:
        return interpolate_compose_variables(text, self._read_variables())

    def _locate_volume(self, name: str) -> Path:
        return self.root / "volumes" / f"{self._read_variables().get('COMPOSE_PROJECT_NAME', COMPOSE['name'])}_{name}"

    def _read_secret(self, name: str) -> str:
        return (self.clone / self._interpolate(COMPOSE["secrets"][name]["file"])).read_text()

    def _mount_folders(self, name: str) -> dict[str, str]:
        """Return the host's path for each path that the service's container sees."""
        service, secrets = COMPOSE["services"][name], Path(mkdtemp(dir=self.root))
        for secret in service.get("secrets", ()):
            (secrets / secret).write_text(self._read_secret(secret))
        mounts = {"/run/secrets": str(secrets)}
        for volume in (volume for volume in service["volumes"] if isinstance(volume, dict)):
            source = (self.clone / self._interpolate(volume["source"])).resolve(strict=True)
            assert self._interpolate(service["user"]).startswith(f"{source.stat().st_uid}:")
            mounts[self._interpolate(volume["target"])] = str(source)
        return mounts

    def _build_environment(self, name: str, mounts: Mapping[str, str]) -> dict[str, str]:
        given = COMPOSE["services"][name]["environment"].items()
        return {key: _find_on_host(self._interpolate(value), mounts) for key, value in given if value is not None}

    async def _run_once(self, name: str, command: Sequence[str] = (), *volumes: str) -> None:
        for dependency in COMPOSE["services"][name]["depends_on"].keys() - self._running.keys():
            starter = {"postgres": self._start_postgres, "kafka": self._start_kafka}[dependency]
            self._running[dependency] = await starter()
        mounts = self._mount_folders(name) | {volume.split(":")[1]: volume.split(":")[0] for volume in volumes}
        arguments = [_find_on_host(word, mounts) for word in command or COMPOSE["services"][name]["command"]]
        self._run_to_end(arguments, self._build_environment(name, mounts))

    async def _start_everything(self) -> None:
        await self._run_once("provision")
        await self._run_once("topics")
        for name in SERVING:
            environment = self._build_environment(name, self._mount_folders(name))
            process = start_reglament(COMPOSE["services"][name]["command"], environment, self.root / f"{name}.log")
            self._containers.callback(process.wait)
            self._containers.callback(process.kill)
        for address in self._addresses.values():
            await eventually(lambda address=address: asyncio.to_thread(is_ready_at, address))

    async def _start_postgres(self) -> EmbeddedPostgres:
        """Like the image, ask for passwords over TCP, and set the administrator's only in an empty volume."""
        volume, rules = self._locate_volume("postgres"), self.root / "pg_hba.conf"
        rules.write_text("local all postgres trust\nhost all all 127.0.0.1/32 scram-sha-256\n")
        is_new, port = not volume.exists(), str(self._postgres_port)
        with patch.dict(SERVER_SETTINGS, listen_addresses="127.0.0.1", port=port, fsync="off"):
            server = self._containers.enter_context(EmbeddedPostgres(volume, rules))
        if is_new:
            async with open_session(f"{server.build_database_dsn('postgres')}&port={port}") as admin:
                await set_password(admin, "postgres", self._read_secret("postgres-admin"))
        return server

    async def _start_kafka(self) -> BrokerCluster:
        cluster = BrokerCluster(self._locate_volume("kafka"), 1, self._read_secret("kafka-admin"))
        self._containers.callback(cluster.kill, 0)
        cluster.start()
        return cluster


def _find_on_host(word: str, mounts: Mapping[str, str]) -> str:
    """Replace a container's path with the host's. A path that is not mounted fails the test."""
    if not word.startswith("/"):
        return word
    [target] = [target for target in mounts if Path(word).is_relative_to(target)]
    return mounts[target] + word.removeprefix(target)
