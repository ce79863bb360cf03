"""Reads the agencies' feed as a connector does, and runs it on recorded cases."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from reglament.client.client import Client
from services.intake.agencies.feed.subscription import AgencyFeed, get_agency_feed
from shared.kernel.store.event_store import EventStore, NewEventRow
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.intake.agencies.feed.recorded import RecordedStore
from tests.intake.intake_client import IntakeClient
from tests.support.agencies import AGENCIES_API, add_agency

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
