"""An installation switches from embedded mode to Kafka, and then back or to another broker, while cases are in progress."""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import pytest

from deploy.kafka.broker import LocalKafkaBroker
from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.client.verify import Verification
from reglament.embedded.system import EmbeddedSystem
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from reglament.storage.home import InstallationHome
from services.notification.reactions import REACTIONS_BY_EVENT_NAME
from shared.transport.cluster import KafkaCluster
from tests.faults import damage
from tests.faults.in_process import PROCEDURE, make_reactions_fail
from tests.faults.story import RealTimeDriver, SharedStage
from tests.journeys.links import PartitionableSystem
from tests.support.variations import exhaustive_case
from tests.support.waiting import eventually

ACTS_UNTIL_PROTOCOL = ("register", "check", "convene", "sit", "decide", "draw-protocol")
ADMITTED_EVENTS = {"ApplicationRegistered": 1, "ApplicationAdmitted": 1, "ApplicantNotified": 1}
COUNT_OWN_EVENTS_SQL = "select type, count(*) from events where subject = $1 and origin is null group by type"


@dataclass
class SwitchableTransport(httpx.AsyncBaseTransport):
    """An HTTP transport that always leads to the currently running system, so clients do not notice a switch."""

    postgres: EmbeddedPostgres
    current: httpx.AsyncBaseTransport = field(default_factory=httpx.AsyncBaseTransport)

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        return await self.current.handle_async_request(request)

    @asynccontextmanager
    async def run_system(self, cluster: KafkaCluster | None = None) -> AsyncIterator[EmbeddedSystem]:
        system = PartitionableSystem(
            InstallationHome.open(self.postgres.home, demonstration=True), self.postgres, cluster
        )
        try:
            self.current = httpx.ASGITransport(await system.start())
            yield system
        finally:
            await system.stop()


@pytest.fixture
def failing_subjects(monkeypatch: pytest.MonkeyPatch) -> set[str]:
    """Return the set of subjects for which notification fails on the admission and the events before it."""
    return make_reactions_fail(
        monkeypatch, REACTIONS_BY_EVENT_NAME, "ApplicationRegistered", "ExecutorAssigned", "ApplicationAdmitted"
    )


@pytest.fixture(params=["back to embedded", exhaustive_case("to another broker")])
def last_cluster(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[KafkaCluster | None]:
    if request.param == "back to embedded":
        yield None
        return
    with LocalKafkaBroker(tmp_path / "another") as another:
        yield KafkaCluster(another.bootstrap_servers)
        another.kill()  # a clean stop is slow


async def play_acts(story: RealTimeDriver, *acts: str) -> None:
    for act in (a for a in story.example_case.acts if a.do in acts):
        at = story._format_local_time(await story.stage.now())
        await story.wait_for_automatic_steps(
            await story.get_action_method(act.do)(act.model_copy(update={"at": at, "receipt": None}))
        )


async def sign(story: RealTimeDriver, signers: slice) -> None:
    """Make this slice of the protocol's four signers respond."""
    protocol = await story.sittings.fetch_protocol()
    for signer in protocol["signers"][signers]:
        await story.sittings.sign_or_record_absence(signer["member"], protocol["digest"])


async def admit(http: httpx.AsyncClient, story: RealTimeDriver, key: str) -> dict[str, Any]:
    """Admit the application with exactly this idempotency key."""
    executor = await story.stage.get_client("executor")
    headers = {"Authorization": f"Bearer {executor.token}", "Idempotency-Key": key}
    path = f"/api/intake/v1/applications/{story.application}/admission"
    response = await http.post(path, json={}, headers=headers)
    assert response.is_success, response.text
    return dict(response.json())


async def list_parked(operator: Client) -> list[tuple[str, str]]:
    entries = await operator.get("/api/notification/v1/parked")
    return [(h["reader"], h["subject"]) for h in entries]


class TestSwitchMidCase:
    async def test_dead_letter_half_signed_protocol_and_idempotency_key_survive_switch(
        self, own_postgres: EmbeddedPostgres, kafka: str, failing_subjects: set[str], last_cluster: KafkaCluster | None
    ) -> None:
        published, example_case = load_example_case(PROCEDURE, "granted")
        transport, key = SwitchableTransport(own_postgres), str(uuid4())
        async with httpx.AsyncClient(base_url="http://house", transport=transport, timeout=60) as http:
            async with transport.run_system():
                operator = Client(http, InstallationHome.open(own_postgres.home).issue_operator_token())
                stage = SharedStage(http, operator, published)
                await stage.begin(parse_local_time("2019-11-25 09:00", stage.time_zone))
                signed, unlucky, fresh = (RealTimeDriver(stage, example_case) for _ in range(3))
                await play_acts(signed, *ACTS_UNTIL_PROTOCOL)
                await sign(signed, slice(1))
                await play_acts(unlucky, "register")
                failing_subjects.add(unlucky.application)
                await unlucky.intake.check_documents(next(a for a in example_case.acts if a.do == "check"))
                await eventually(lambda: is_parked(operator, unlucky))
                await play_acts(fresh, "register")
                admitted = await admit(http, fresh, key)

            async with transport.run_system(KafkaCluster(kafka, prefix=f"{uuid4().hex[:8]}.")):
                assert await admit(http, fresh, key) == admitted
                assert await list_parked(operator) == [("notification-reactions", unlucky.application)]
                await sign(signed, slice(1, None))
                await play_acts(signed, "approve-protocol", "notify")

            failing_subjects.clear()
            async with transport.run_system(last_cluster) as system:
                assert await admit(http, fresh, key) == admitted
                retry = f"/api/notification/v1/parked/notification-reactions/{unlucky.application}/retry"
                await operator.command(retry)
                assert await list_parked(operator) == []
                await play_acts(signed, "sign-contract")
                assert (await signed.fetch_case_state(""))["result"]["outcome"] == "contract"
                report = await Verification(operator, lambda _: None, patience=20).run()
                assert report["differences"] == []
                stores = {name: node.store for name, node in system.nodes.items()}
                assert await damage.find_damage(stores) == []
                for story in (unlucky, fresh):
                    assert await count_event_types(system, story) == ADMITTED_EVENTS


async def is_parked(operator: Client, story: RealTimeDriver) -> bool:
    return ("notification-reactions", story.application) in await list_parked(operator)


async def count_event_types(system: EmbeddedSystem, story: RealTimeDriver) -> dict[str, int]:
    """Count a case's integration events by type, each in the service that wrote it."""
    rows = [
        row
        for node in system.nodes.values()
        for row in await node.store.pool.fetch(COUNT_OWN_EVENTS_SQL, story.application)
    ]
    return {row["type"]: row["count"] for row in rows}
