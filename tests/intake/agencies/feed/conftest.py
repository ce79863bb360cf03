"""Fixtures that run only intake's feed, on the cases of a release's backup."""

from collections.abc import AsyncIterator, Iterable
from dataclasses import dataclass
from typing import Any

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from services.intake.agencies.feed.subscription import AgencyFeed, get_agency_feed
from services.intake.main import app, build
from shared.kernel.store.event_store import EventStore, NewEventRow
from shared.kernel.store.vault import INSERT_KEYS_SQL
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.intake.agencies.feed.recorded import RecordedStore, load_recorded_store
from tests.intake.conftest import SIGNING_KEY
from tests.intake.intake_client import MONDAY, SECRET, IntakeClient
from tests.released.releases import RELEASES
from tests.support.agencies import AGENCIES_API, add_agency
from tests.support.apis import reuse_routes
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault

Json = dict[str, Any]
KARAGANDA, SOZAK = "karaganda-2019/new-business-ideas", "sozak-2015/hardship"


@dataclass
class FeedInstallation:
    """Intake's API with the editions and keys of the recorded store. A test runs `feed.run()` when it wants to."""

    counter: IntakeClient
    recorded: RecordedStore

    @property
    def feed(self) -> AgencyFeed:
        return get_agency_feed(self.counter.node)

    @property
    def store(self) -> EventStore:
        return self.counter.node.store

    async def receive(self, rows: Iterable[NewEventRow]) -> None:
        async with self.store.pool.acquire() as connection:
            await insert_events_from_other_services(connection, list(rows))
        self.store.notify_commit()

    async def add_reader(self, *rights: str, **settings: Any) -> Client:
        return await (await add_agency(self.counter.operator, *rights, **settings)).log_in()


async def read_to_the_end(agency: Client, after: str = "", limit: int = 100) -> tuple[list[Json], str]:
    """Page through the feed as a connector does. Return the events and the last cursor."""
    events: list[Json] = []
    while True:
        page = await agency.get(f"{AGENCIES_API}/events", after=after, limit=limit)
        events, after = events + page["items"], page["next"]
        if not page["more"]:
            return events, after


def list_names(events: Iterable[Json]) -> list[str]:
    """Return each event's action if it is an `action.done`, or else its type without prefix and version."""
    types = ((event["type"].removeprefix("reglament.").removesuffix(".v1"), event["data"]) for event in events)
    return [data["action"] if name == "action.done" else name for name, data in types]


@pytest.fixture(scope="session")
def recorded() -> RecordedStore:
    return load_recorded_store(RELEASES[1])


@pytest.fixture
async def intake(
    postgres: EmbeddedPostgres, recorded: RecordedStore, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[FeedInstallation]:
    monkeypatch.setattr("services.intake.agencies.feed.subscription.PAUSE_BETWEEN_BATCHES_SECONDS", 0)
    monkeypatch.setattr("services.intake.agencies.feed.subscription.IDLE_POLL_SECONDS", 0.01)
    store, vault = await open_empty_store(postgres, "intake"), await open_empty_vault(postgres)
    await vault.pool.execute(INSERT_KEYS_SQL, list(recorded.keys), list(recorded.keys.values()))
    node = build(store, vault, FixedClock(MONDAY))
    node.projections = ()
    async with IntakeClient.connect(reuse_routes(app(node, SIGNING_KEY, SECRET)), node) as counter:
        installation = FeedInstallation(counter, recorded)
        await installation.receive(recorded.rows_by_subject[digest][0] for digest in recorded.context.editions)
        yield installation
    await node.stop()
    await store.close()
    await vault.close()
