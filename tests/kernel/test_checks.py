"""Consistency checks give the same result page by page as they would in one pass."""

import pytest

from shared.kernel.checks.event_copies import StoredEventDigest, StreamVersion, read_range_of_event_digests
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.checks.stream_integrity import HashChainLink, check_stream_integrity
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from shared.transport.copying import build_event_copy
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.kernel.samples import (
    append_rows,
    begin_loan_work,
    build_foreign_event,
    open_loan,
    read_all_events,
    renew_loan,
)

TITLES = ("abai", "auezov", "mukagali")


@pytest.fixture
async def store_with_loans(store: EventStore, vault: KeyVault) -> EventStore:
    """Store three renewed loans, each with two domain events and two integration events."""
    for title in TITLES:
        for command in (open_loan, renew_loan):
            work = begin_loan_work(store, vault)
            await command(work, title)
            await work.commit()
    return store


async def check_all_streams(store: EventStore, page_size: int) -> tuple[list[ConsistencyProblem], int]:
    """Check all streams page by page. Return the problems and the number of pages."""
    problems: list[ConsistencyProblem] = []
    after, pages = HashChainLink(), 0
    while True:
        page_problems, next_cursor = await check_stream_integrity(store, after, page_size)
        problems, pages = problems + page_problems, pages + 1
        if next_cursor is None:
            return problems, pages
        after = next_cursor


class TestStreamIntegrityCheck:
    async def test_hash_chain_is_verified_across_page_boundaries(self, store_with_loans: EventStore) -> None:
        # Twelve events in pages of 5, 5 and 2, so page boundaries split the two-event streams.
        assert await check_all_streams(store_with_loans, 5) == ([], 3)

    async def test_copied_stream_may_have_gaps_but_not_altered_events(
        self, store_with_loans: EventStore, other_connection: EventStore
    ) -> None:
        rows = [build_event_copy(r, "archive") for r in await read_all_events(store_with_loans) if r.subject == "abai"]
        async with other_connection.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, rows[1:])
        assert await check_all_streams(other_connection, 100) == ([], 1)
        async with other_connection.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, [rows[0]._replace(data="{}")])
        problems, _ = await check_all_streams(other_connection, 100)
        assert [d.subject for d in problems] == ["archive:abai@1"]


class TestEventCopiesCheck:
    async def test_events_and_their_copies_have_the_same_digest_per_page(
        self, store_with_loans: EventStore, other_connection: EventStore
    ) -> None:
        rows = [build_event_copy(r, "archive") for r in await read_all_events(store_with_loans) if r.subject]
        async with other_connection.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, rows)
        await append_rows(
            other_connection, build_foreign_event("abai", 1, service="press")
        )  # another source's events are not included
        events: list[StoredEventDigest] = []
        after = StreamVersion()
        while True:
            own = await read_range_of_event_digests(store_with_loans, "archive", after, None, 4)
            copies = await read_range_of_event_digests(other_connection, "archive", after, own.until, 4)
            assert (own.digest, len(own.events)) == (copies.digest, len(copies.events))
            events += own.events
            if own.until is None:
                break
            after = own.until
        assert [(f.stream, f.version) for f in events] == [(f"archive:{t}", v) for t in TITLES for v in (1, 2)]
