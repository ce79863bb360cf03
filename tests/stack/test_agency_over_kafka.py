"""An operator connects an agency to the Kafka of a running `reglament stack`, and the agency reads from outside."""

import contextlib
import json
from dataclasses import replace
from pathlib import Path

import httpx
import pytest
from aiokafka.errors import GroupAuthorizationFailedError, TopicAuthorizationFailedError

from deploy.kafka.addresses import find_free_ports
from deploy.kafka.requirements import check_connection
from shared.transport.cluster import KafkaCluster
from tests.faults.stack import StackProcess
from tests.kafka.feed_consumer import run_example_consumer
from tests.support.certificates import create_listener_pem
from tests.support.kafka_access import read_first_record, send, write_files
from tests.support.waiting import eventually

pytestmark = [pytest.mark.server, pytest.mark.exhaustive]

OLD_ENTRY = "- {name: prosecutor, topics: [ContractSigned]}\n"
NEW_ENTRY = "- {name: treasury, feed: true, password: treasury.password}\n"
PASSWORD = "the treasury's long password"


async def add_treasury(stack: StackProcess) -> dict[str, str]:
    options = ("--ground", "Law", "--right", "cases", "--procedure", "karaganda-2019/new-business-ideas", "--kafka")
    secrets = await stack.run_cli("agency", "add", "treasury", *options, "--json")

    async def lacks_topic() -> bool:
        agencies = {agency["name"]: agency for agency in await stack.run_cli("agency", "list", "--json")}
        return bool(agencies["treasury"]["deliveries"][0]["reason"] == "topic-missing")

    await eventually(lacks_topic)
    return dict(secrets)


async def read_http_feed(stack: StackProcess, secrets: dict[str, str]) -> list[dict[str, str]]:
    async with httpx.AsyncClient(base_url=f"{stack.url}/api/agencies/v1", timeout=60) as http:
        login = (secrets["client_id"], secrets["client_secret"])
        token = (await http.post("/token", data={"grant_type": "client_credentials"}, auth=login)).json()
        page = await http.get("/events", headers={"Authorization": f"Bearer {token['access_token']}"})
    return list(page.json()["items"])


@pytest.mark.parametrize("brokers", [1, 3])
async def test_agency_reads_its_feed_over_tls_and_nothing_else(tmp_path: Path, brokers: int) -> None:
    pem, certificate = create_listener_pem(tmp_path)
    addresses = ",".join(f"127.0.0.1:{port}" for port in find_free_ports(brokers))
    treasury = KafkaCluster(addresses, "treasury", PASSWORD, tls=True, ca_file=certificate)
    write_files(tmp_path, {"agencies.yaml": OLD_ENTRY, "treasury.password": PASSWORD})
    with pytest.MonkeyPatch.context() as patch, contextlib.ExitStack() as running:
        patch.setenv("REGLAMENT_AGENCIES", str(tmp_path / "agencies.yaml"))
        patch.setenv("KAFKA_AGENCIES", addresses)
        patch.setenv("KAFKA_AGENCIES_PEM", str(pem))
        stack = running.enter_context(StackProcess(tmp_path / "home", brokers, replicas=1))
        patch.undo()  # The operator types the commands in another terminal, without these variables.
        await stack.wait_until_ready()
        secrets = await add_treasury(stack)
        await stack.run_cli("demo", "--url", stack.url)
        write_files(tmp_path, {"agencies.yaml": OLD_ENTRY + NEW_ENTRY})
        await stack.run_cli("process", "topics")

        received, feed = await run_example_consumer(treasury, tmp_path, count=2), await read_http_feed(stack, secrets)
        assert [event["id"] for event in received] == [event["id"] for event in feed]
        assert json.loads((await read_first_record(treasury, "agency.treasury", "treasury.2")).value) == feed[0]
        checked = {need["name"]: need["met"] for need in await stack.run_cli("check", "--json")}
        assert checked["listener for agencies"] is checked["topic agency.treasury"] is True
        with pytest.raises(TopicAuthorizationFailedError):
            await read_first_record(treasury, "ContractSigned", "treasury.2")
        with pytest.raises(GroupAuthorizationFailedError):
            await read_first_record(treasury, "agency.treasury", "prosecutor.1")
        with pytest.raises(TopicAuthorizationFailedError):
            await send(treasury, "agency.treasury", idempotent=False)

        write_files(tmp_path, {"agencies.yaml": OLD_ENTRY})
        await stack.run_cli("process", "topics")
        assert not (await check_connection(treasury)).met
        old_password = (stack.home / "secrets" / "kafka-prosecutor").read_text()
        prosecutor = replace(treasury, user="prosecutor", password=old_password)
        assert await read_first_record(prosecutor, "ContractSigned", "prosecutor.1")
