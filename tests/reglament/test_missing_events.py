"""Tests for detecting events lost in a restore, by comparing each stream with other services' copies."""

from collections.abc import AsyncIterator
from dataclasses import dataclass

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from reglament.storage.missing_events import record_missing_events
from shared.contracts.topics import SERVICES
from shared.kernel.store.event_store import EventStore
from tests.kernel.samples import append_rows, build_foreign_event, build_row
from tests.support.stores import open_empty_store


@dataclass
class Installation:
    """One test event store per service, in databases with test-specific names."""

    postgres: EmbeddedPostgres
    stores: dict[str, EventStore]
    names: dict[str, str]

    def build_database_dsn(self, name: str, user: str = "postgres") -> str:
        return self.postgres.build_database_dsn(self.names[name], user)

    async def add_events(self, service: str, *positions: tuple[str, int]) -> None:
        """Add the commission's public events to a service's store, as originals or as copies."""
        rows = [build_foreign_event(subject, version, service="commission") for subject, version in positions]
        await append_rows(
            self.stores[service], *(f._replace(origin=None) if service == "commission" else f for f in rows)
        )

    async def list_missing(self) -> list[tuple[str, int]]:
        connection = await asyncpg.connect(self.build_database_dsn(get_database_name("commission")))
        try:
            return [tuple(r) for r in await connection.fetch("select * from missing order by stream, version")]
        finally:
            await connection.close()


@pytest.fixture
async def installation(postgres: EmbeddedPostgres) -> AsyncIterator[Installation]:
    stores = {service: await open_empty_store(postgres, service) for service in SERVICES}
    names = {
        get_database_name(s): await store.pool.fetchval("select current_database()") for s, store in stores.items()
    }
    yield Installation(postgres, stores, names)
    for store in stores.values():
        await store.close()


class TestSubscriberAheadInOneStream:
    async def test_lost_events_are_recorded_even_if_the_subscriber_has_fewer_in_total(
        self, installation: Installation
    ) -> None:
        await installation.add_events("commission", ("a", 1), ("b", 1), ("b", 2), ("c", 1))
        # Fewer events in total than the commission has.
        await installation.add_events("intake", ("a", 1), ("a", 2), ("a", 3))
        others = {"intake": 0, "expertise": 0, "notification": 0, "scoring": 0}
        assert await record_missing_events(installation) == {**others, "commission": 2}
        assert await installation.list_missing() == [("commission:a", 2), ("commission:a", 3)]


class TestSubscribersOnlyBehind:
    async def test_nothing_is_missing_when_subscribers_only_lag(self, installation: Installation) -> None:
        await installation.add_events("commission", ("a", 1), ("a", 2), ("b", 1))
        await append_rows(installation.stores["commission"], build_row("sitting:a", 1))
        await installation.add_events("intake", ("a", 1))
        await installation.add_events("notification", ("a", 2))  # Version 1 is a dead letter.
        assert (await record_missing_events(installation))["commission"] == 0


class TestLostStream:
    async def test_every_copied_event_of_a_lost_stream_is_missing(self, installation: Installation) -> None:
        await installation.add_events("intake", ("a", 1))
        await installation.add_events("notification", ("a", 1), ("a", 2))
        assert (await record_missing_events(installation))["commission"] == 2
