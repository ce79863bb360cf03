"""A real installation under Docker, made and run with the manual's commands. Each test leaves it running."""

import asyncio
import json

import httpx
import pytest

from tests.architecture.sources import ROOT
from tests.deploy.manual_commands import BACK_UP, RESTORE
from tests.docker.host import open_docker_host
from tests.docker.office import FIRST_OPERATOR, install, list_granted_cases, play_case, read_first_operators_name
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually
from tests.telemetry.prometheus import Prometheus
from tests.telemetry.queries import list_agency_queries, list_panel_queries

pytestmark = [pytest.mark.exhaustive, pytest.mark.server, pytest.mark.timeout(2400)]

REFUSAL_TIMEOUT_SECONDS = 120


@pytest.fixture(scope="module")
async def installed():
    async with open_docker_host() as host:
        host.check_out()
        yield host, await install(host, ROOT)


@pytest.fixture
def host(installed):
    return installed[0]


@pytest.fixture
def casework(installed):
    return installed[1]


async def test_dashboard_shows_a_case_and_then_a_stopped_container(host, casework):
    host.run("docker compose --profile monitoring up --detach prometheus")
    [processes] = [query for query in list_panel_queries() if "process:expected" in query]
    address = f"http://127.0.0.1:{host.environment['PROMETHEUS_PORT']}"
    async with httpx.AsyncClient(base_url=address, timeout=TEST_TIMEOUT_SECONDS, trust_env=False) as http:
        prometheus = Prometheus(http)
        await eventually(prometheus.is_ready)
        await prometheus.wait_for(f"count(({processes}) == 1) == 12")
        await play_case(host, casework)
        for query in list_panel_queries():
            await (prometheus.query if query in list_agency_queries() else prometheus.wait_for)(query)
        assert {rule["health"] for rule in await prometheus.list_rules()} == {"ok"}

        host.run("docker compose stop scoring-api")
        await prometheus.wait_for('ALERTS{alertname="ProcessDown", process="scoring-api"}')
        assert [one["metric"] for one in await prometheus.query(f"({processes}) == 0")] == [{"process": "scoring-api"}]
    host.run("docker compose start scoring-api; docker compose rm --stop --force prometheus")
    await host.wait_until_ready()


async def test_containers_are_healthy_and_leave_no_litter(host):
    async def are_all_healthy():
        await asyncio.sleep(2)
        states = [one["State"] for one in host.list_containers().values()]
        return [state["Health"]["Status"] for state in states if "Health" in state] == ["healthy"] * 14

    await eventually(are_all_healthy)
    containers = host.list_containers()
    assert {name for name, one in containers.items() if not one["State"]["Running"]} == {"provision", "topics"}
    assert containers["collector"]["RestartCount"] == 0
    volumes = {mount["Name"] for one in containers.values() for mount in one["Mounts"] if mount["Type"] == "volume"}
    assert sorted(name.partition("_")[2] for name in volumes) == ["kafka", "postgres"]
    assert "gc" not in host.run("docker compose exec -T kafka ls /tmp/logs")


async def test_killed_container_returns_and_nothing_is_lost(host, casework, monkeypatch):
    """Docker would not restart it after `docker kill`, which it takes for the operator's will."""
    monkeypatch.setattr("reglament.client.client.PATIENCE", TEST_TIMEOUT_SECONDS)  # A step waits for the restart.
    restarts = host.list_containers()["intake-worker"]["RestartCount"]
    first = await play_case(host, casework)
    host.run("docker compose exec -T intake-worker bash -c 'kill -KILL -1'", may_fail=True)
    second = await play_case(host, casework)
    assert {first, second} <= await list_granted_cases(host, casework)
    assert host.list_containers()["intake-worker"]["RestartCount"] == restarts + 1


def test_check_on_the_host_names_the_command_that_checks_both_servers(host):
    command = "docker compose run --rm maintenance check"
    assert f"`{command}`" in host.run("reglament check", may_fail=True)
    checked = json.loads(host.run(f"{command} --json 2> /dev/null"))
    assert {"PostgreSQL", "Kafka"} <= {need["server"] for need in checked}


async def test_refused_start_ends_and_says_why(host):
    try:
        printed = host.run(
            "DEMO=1 docker compose up -d provision front", may_fail=True, seconds=REFUSAL_TIMEOUT_SECONDS
        )
        assert printed.endswith("exit code 1")
        assert "DEMO=0" in host.run("docker compose logs provision")
    finally:
        host.run("docker compose up -d")
        await host.wait_until_ready()


async def test_installation_returns_to_its_backup(host, casework):
    await play_case(host, casework)
    backed_up = await list_granted_cases(host, casework)
    await host.follow(BACK_UP)
    host.placeholders["reglament-20261201T213000Z"] = next(host.backups.glob("reglament-*")).name
    await play_case(host, casework)

    assert "first operator" not in await host.follow(RESTORE)
    assert await list_granted_cases(host, casework) == backed_up
    assert await read_first_operators_name(host) == FIRST_OPERATOR["name"]
    later = await play_case(host, casework)  # Its events would conflict with those in the old Kafka.
    assert await list_granted_cases(host, casework) == {*backed_up, later}
