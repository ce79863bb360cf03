"""The whole system inside the test process, reached over REST without a socket, so that tests can inject faults into
it.
"""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any
from uuid import uuid4

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.embedded.system import EmbeddedSystem
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from reglament.storage.home import InstallationHome
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction
from shared.transport.cluster import KafkaCluster
from tests.faults.story import RealTimeDriver, SharedStage
from tests.journeys.links import PartitionableSystem

PROCEDURE = "karaganda-2019/new-business-ideas"
TransportWrapper = Callable[[httpx.AsyncBaseTransport], httpx.AsyncBaseTransport]


@dataclass(frozen=True)
class InProcessSystem:
    """A running system and its operator's client."""

    system: EmbeddedSystem
    stage: SharedStage

    @property
    def operator(self) -> Client:
        return self.stage.operator

    async def play_acts(self, *acts: str, driver: ExampleCaseDriver | None = None) -> ExampleCaseDriver:
        """Play these acts of a granted case, on a new case or on `driver`'s. Do not wait for their effects."""
        story = driver or RealTimeDriver(self.stage, load_example_case(PROCEDURE, "granted")[1])
        for act in (a for a in story.example_case.acts if a.do in acts):
            now = (await self.stage.now()).astimezone(story.parse_local_time("2019-11-25").tzinfo).replace(tzinfo=None)
            await story.get_action_method(act.do)(act.model_copy(update={"at": now.isoformat(), "receipt": None}))
        return story

    async def list_parked_events(self, service: str) -> list[dict[str, Any]]:
        """Return the service's dead-lettered events."""
        entries: list[dict[str, Any]] = await self.operator.get(f"/api/{service}/v1/parked")
        return entries

    async def list_parked_records(self, service: str) -> list[dict[str, Any]]:
        """Return the service's dead-lettered Kafka records."""
        entries: list[dict[str, Any]] = await self.operator.get(f"/api/{service}/v1/records/parked")
        return entries


def _leave_unwrapped(inner_transport: httpx.AsyncBaseTransport) -> httpx.AsyncBaseTransport:
    return inner_transport


@asynccontextmanager
async def run_in_process_system(
    postgres: EmbeddedPostgres, bootstrap: str | None, wrap_transport: TransportWrapper = _leave_unwrapped
) -> AsyncIterator[InProcessSystem]:
    """Run the system in the server's home. With `bootstrap`, it uses Kafka with its own topics.

    `wrap_transport` wraps the HTTP transport between the clients and the system.
    """
    home = InstallationHome.open(postgres.home, demonstration=True)
    cluster = KafkaCluster(bootstrap, prefix=f"{uuid4().hex[:8]}.") if bootstrap else None
    system = PartitionableSystem(home, postgres, cluster)
    try:
        transport = wrap_transport(httpx.ASGITransport(await system.start()))
        async with httpx.AsyncClient(base_url="http://house", transport=transport, timeout=60) as http:
            stage = SharedStage(
                http, Client(http, home.issue_operator_token()), load_example_case(PROCEDURE, "granted")[0]
            )
            await stage.begin(parse_local_time("2019-11-25 09:00", stage.time_zone))
            yield InProcessSystem(system, stage)
    finally:
        await system.stop()


def make_reactions_fail(monkeypatch: pytest.MonkeyPatch, reactions: dict[str, Reaction], *names: str) -> set[str]:
    """Make the reactions to these events fail for chosen subjects.

    Return the set to add those subjects to.
    """
    subjects: set[str] = set()
    for name in names:
        monkeypatch.setitem(reactions, name, partial(_fail_for_subjects, subjects, reactions[name]))
    return subjects


async def _fail_for_subjects(subjects: set[str], original_reaction: Reaction, work: UnitOfWork, row: EventRow) -> None:
    if row.subject in subjects:
        raise ZeroDivisionError
    await original_reaction(work, row)
