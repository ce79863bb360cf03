"""The manual's commands install, back up, upgrade and restore a real Compose installation."""

import json
import re
import shutil
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest

from reglament.client.client import Client
from tests.architecture.sources import ROOT
from tests.deploy.compose_stand_in import DockerHost, read_manual_commands
from tests.support.invocations import is_valid_invocation
from tests.support.waiting import TEST_TIMEOUT_SECONDS

INSTALL = read_manual_commands("install.md", "Install with Docker")
BACK_UP = read_manual_commands("backup.md", "Back up under Docker")
UPGRADE = read_manual_commands("upgrade.md", "Docker")
RESTORE = read_manual_commands("backup.md", "Restore under Docker")
OPERATOR = {"number": "900514400217", "name": "Сәуле Омарова", "password": "a long phrase about the steppe"}
EARLIER_ACT, LATER_ACT = (str(ROOT / "tests" / "reglament" / name) for name in ("mysal-2023", "tobyl-2021"))


@pytest.fixture
async def host(tmp_path: Path) -> AsyncIterator[DockerHost]:
    host = DockerHost(tmp_path)
    created = host.run_reglament("backup-key", str(tmp_path / "backup.key"), "--json")
    host.placeholders["age1…"] = json.loads(created)["public_key"]
    yield host
    host.stop_containers()


async def sign_up_operator(host: DockerHost) -> None:
    [code] = re.findall(r"with the code (\S+)", host.run_reglament("secrets", DEMO="0"))
    async with httpx.AsyncClient(base_url=host.url, timeout=TEST_TIMEOUT_SECONDS) as http:
        await Client(http).command("/api/intake/v1/installation/operator", {"code": code, **OPERATOR})


async def read_operators_name(host: DockerHost) -> str:
    """The login needs the installation's secret, and the name needs the vault."""
    async with httpx.AsyncClient(base_url=host.url, timeout=TEST_TIMEOUT_SECONDS) as http:
        operator = await Client(http).log_in(OPERATOR["number"], OPERATOR["password"])
        return str((await operator.get("/api/intake/v1/accounts/me"))["name"])


def count_events(host: DockerHost) -> dict[str, int]:
    report = json.loads(host.run_reglament("verify", "--json"))
    assert report["clean"]
    return dict(report["facts"])


def test_maintenance_container_is_given_existing_commands() -> None:
    lines = [line.partition(" maintenance ")[2] for line in (*BACK_UP, *UPGRADE, *RESTORE) if " maintenance " in line]
    assert [is_valid_invocation(line.split()) for line in lines] == [True] * 3


@pytest.mark.server
@pytest.mark.exhaustive
async def test_installation_returns_to_its_backup(host: DockerHost) -> None:
    await host.follow(INSTALL)
    await sign_up_operator(host)
    host.run_reglament("act", "publish", EARLIER_ACT)
    count_events(host)  # waits until every service has received the act
    await host.follow(BACK_UP)
    backed_up = count_events(host)
    [backup] = host.backups.iterdir()
    host.placeholders["reglament-20261201T213000Z"] = backup.name

    await host.follow(UPGRADE)
    host.run_reglament("act", "publish", LATER_ACT)
    with_later_act = count_events(host)
    assert with_later_act != backed_up

    await host.follow(RESTORE)
    assert (count_events(host), await read_operators_name(host)) == (backed_up, OPERATOR["name"])
    host.run_reglament("act", "publish", LATER_ACT)  # Its events would conflict with those in the old Kafka.
    assert count_events(host) == with_later_act
    await host.follow(BACK_UP)

    host.stop_containers()
    for lost in (host.root / "volumes", *host.clone.glob(".reglament*")):
        shutil.rmtree(lost)
    await host.follow([line for line in RESTORE if ".reglament-$NOW" not in line])  # as on a new machine
    assert (count_events(host), await read_operators_name(host)) == (backed_up, OPERATOR["name"])
