"""Cut the services off from Kafka and PostgreSQL while clients work: `python -m tests.machines.cuts FOLDER`.

Run it in an empty network namespace, as test_cuts.py does. It prints the recovery times of each cut, the amounts of
work and the problems, and exits with 1 if there are any.
"""

import asyncio
import json
import os
import random
import ssl
import sys
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from aiokafka import AIOKafkaConsumer

from reglament.storage.home import InstallationHome
from shared.contracts.feed_topics import get_feed_topic
from shared.contracts.services import SERVICES
from shared.transport.cluster import KafkaCluster
from tests.faults import damage
from tests.faults.journal import Journal
from tests.faults.stack import AdministratorAccess
from tests.faults.system_chaos import open_nodes
from tests.faults.workload import Workload, run_workload
from tests.machines import network
from tests.machines.installation import (
    FEED_AGENCY,
    KAFKA_ADDRESS,
    KAFKA_PORT,
    POSTGRES_PORT,
    WEBHOOK_PORT,
    SpreadInstallation,
    start_spread_installation,
)
from tests.machines.recovery import Observer, TrackingTransport, is_gateway_ready, wait_until
from tests.support.agencies import add_agency
from tests.support.waiting import TEST_TIMEOUT_SECONDS, run_in_background
from tests.support.webhooks import run_receiver

MAX_RECOVERY_SECONDS = 10
READINESS_CHECK_DELAY_SECONDS = 3
"""How long after the start of a cut the gateway is asked whether it is ready."""
SHORT_CUT_SECONDS = {"intake": 14, "expertise": 5, "commission": 11, "notification": 8, "scoring": 5}
"""The lengths lie on both sides of ten seconds, after which Kafka ends a membership and PostgreSQL a transaction."""
LONG_CUT_SECONDS = 65
"""Longer than every timeout of the services. TCP's next retransmission is then more than half a minute away."""
PORT_BY_SERVER = {"Kafka": KAFKA_PORT, "PostgreSQL": POSTGRES_PORT}


class Cut(NamedTuple):
    services: tuple[str, ...]
    server: str
    seconds: int

    def __str__(self) -> str:
        return f"{', '.join(self.services)} without {self.server} for {self.seconds} s"


CUTS = [
    *(Cut((service,), server, SHORT_CUT_SECONDS[service]) for server in PORT_BY_SERVER for service in SERVICES),
    *(Cut(tuple(SERVICES), server, LONG_CUT_SECONDS) for server in PORT_BY_SERVER),
]
"""Each service is cut off alone. The long cuts hit all services at once, to keep the test short."""


async def make_cut(installation: SpreadInstallation, observer: Observer, cut: Cut) -> list[str]:
    """Make one cut, and describe how it failed to stop the services, or how they failed to recover."""
    hosts, dropped_before = [installation.hosts[s] for s in cut.services], network.count_packets("dropped")
    with network.cut_off(hosts, PORT_BY_SERVER[cut.server]):
        cut_at = datetime.now(UTC)
        await asyncio.sleep(READINESS_CHECK_DELAY_SECONDS)
        is_ready, _ = await asyncio.gather(
            is_gateway_ready(observer.url), asyncio.sleep(cut.seconds - READINESS_CHECK_DELAY_SECONDS)
        )
        # A watermark from before the cut may be stored late. Only a later one claims events that cannot have arrived.
        watermarks = await observer.read_watermarks(cut.services)
        faults = {
            "no packet was dropped": network.count_packets("dropped") == dropped_before,
            "watermarks passed the cut": not watermarks or max(watermarks.values()) > cut_at,
            "the API stayed ready": is_ready and cut.server == "PostgreSQL",
        }
        if (cut.server, cut.seconds) == ("PostgreSQL", LONG_CUT_SECONDS):
            faults["the server kept sessions"] = await observer.count_sessions([h.address for h in hosts]) > 0
    seconds = await observer.measure_recovery()
    print(f"{cut}: {seconds}, load {os.getloadavg()[0]:.1f}", flush=True)
    faults |= {f"{work} took {taken} s": taken > MAX_RECOVERY_SECONDS for work, taken in seconds.items()}
    return [f"{cut}: {fault}" for fault, is_found in faults.items() if is_found]


@asynccontextmanager
async def read_feed_topic(installation: SpreadInstallation) -> AsyncIterator[list[str]]:
    """Yield a growing list of the ids in the agency's topic, read with the agency's own password."""
    password, ids = installation.read_secret(f"kafka-{FEED_AGENCY}"), list[str]()
    cluster = KafkaCluster(KAFKA_ADDRESS, FEED_AGENCY, password, tls=True, ca_file=installation.authorities_file)
    consumer = AIOKafkaConsumer(get_feed_topic(FEED_AGENCY), **cluster.client_options, auto_offset_reset="earliest")

    async def read_records() -> None:
        async for record in consumer:
            ids.append(json.loads(record.value)["id"])

    async with consumer, run_in_background(read_records()):
        yield ids


@asynccontextmanager
async def start_work(installation: SpreadInstallation) -> AsyncIterator[tuple[Workload, Observer]]:
    """Start the clients, the bank, the receiver of webhooks, and an agency that reads the same events from Kafka."""
    url, token = installation.url, InstallationHome.open(installation.home).issue_operator_token()
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(installation.get_pem_file("servers"))
    await asyncio.wait_for(wait_until(lambda: is_gateway_ready(url)), TEST_TIMEOUT_SECONDS)
    async with AsyncExitStack() as stack:
        enter = stack.enter_async_context
        clients = TrackingTransport(stack.enter_context(Journal(installation.folder / "journal")), random.Random(1))
        receiver = await enter(run_receiver(tls=tls, host=network.SERVERS_ADDRESS, port=WEBHOOK_PORT))
        nodes = await enter(open_nodes(AdministratorAccess(installation.postgres.home)))
        topic = await enter(read_feed_topic(installation))
        workload = await enter(run_workload(url, token, clients, receiver))
        operator, procedures = workload.hook_agency.operator, list(workload.stages)
        agency = await add_agency(
            operator, "cases", "money", "terms", name=FEED_AGENCY, procedures=procedures, kafka=True
        )
        yield (
            workload,
            Observer(url, nodes, clients, agency, {"webhooks": lambda: receiver.ids, "topic": lambda: topic}),
        )


async def find_damage(workload: Workload, observer: Observer) -> list[str]:
    """Let the clients finish, and describe everything that was lost, doubled, reordered or stuck."""
    await workload.finish()
    problems = [line for lines in (await workload.find_damage()).values() for line in lines]
    await observer.wait_until_idle()
    stores = {service: node.store for service, node in observer.nodes.items()}
    problems += await damage.find_damage(stores, workload.journal.list_commands())
    if list(dict.fromkeys(observer.delivered["topic"]())) != await observer.list_feed():
        problems.append("the agency's topic differs from its feed")
    if forbidden := network.count_packets("forbidden"):
        problems.append(f"{forbidden} packets tried to open a connection that the documented firewall forbids")
    return problems


async def run_cuts(installation: SpreadInstallation) -> list[str]:
    async with start_work(installation) as (workload, observer):
        await asyncio.wait_for(
            wait_until(lambda: asyncio.sleep(0, bool(workload.bank.transfers))), TEST_TIMEOUT_SECONDS
        )
        print(f"without a cut: {await observer.measure_recovery()}, load {os.getloadavg()[0]:.1f}", flush=True)
        problems = [problem for cut in CUTS for problem in await make_cut(installation, observer, cut)]
        problems += await find_damage(workload, observer)
        print(json.dumps(workload.count_work()), flush=True)
        return problems


def main() -> int:
    with start_spread_installation(Path(sys.argv[1])) as installation:
        problems = asyncio.run(run_cuts(installation))
        print("\n".join(problems), flush=True)
        installation.administer("backup", installation.folder / "backup")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
