"""Appending is atomic per command and checks the expected versions, whatever else is being written."""

import asyncio
from collections import Counter
from contextlib import suppress
from itertools import pairwise
from uuid import uuid4

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.store.event_store import CONNECTION_ERRORS, Conflict, EventStore, OutcomeUnknown
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import append_rows, begin_loan_work, build_row, open_loan, read_all_events, renew_loan
from tests.support.stores import exclude_from_reuse, open_empty_store
from tests.support.waiting import eventually

TERMINATE_SESSIONS_SQL = "select count(pg_terminate_backend(pid)) from pg_stat_activity where datname = $1"


async def list_stream_versions(store: EventStore) -> list[tuple[str, int]]:
    return [(r.stream, r.version) for r in await read_all_events(store)]


class TestAppendToExistingStream:
    async def test_next_version_is_appended_after_the_first(self, store: EventStore) -> None:
        await append_rows(store, build_row("a", 1))
        await append_rows(store, build_row("a", 2))
        assert await list_stream_versions(store) == [("a", 1), ("a", 2)]

    async def test_second_writer_of_same_version_gets_conflict(self, store: EventStore) -> None:
        await append_rows(store, build_row("a", 1))
        with pytest.raises(Conflict):
            await append_rows(store, build_row("a", 1))

    async def test_one_conflicting_row_rejects_the_whole_batch(self, store: EventStore) -> None:
        await append_rows(store, build_row("a", 1))
        with pytest.raises(Conflict):
            await append_rows(store, build_row("b", 1), build_row("a", 1), build_row("c", 1))
        assert await list_stream_versions(store) == [("a", 1)]

    async def test_same_event_id_cannot_be_appended_to_another_stream(self, store: EventStore) -> None:
        event_id = uuid4()
        await append_rows(store, build_row("a", 1, id=event_id))
        with pytest.raises(Conflict):
            await append_rows(store, build_row("b", 1, id=event_id))


class TestConcurrentAppends:
    async def test_exactly_one_concurrent_writer_of_a_version_wins(self, store: EventStore) -> None:
        appends = [append_rows(store, build_row("contested", 1), build_row(f"own-{n}", 1)) for n in range(50)]
        outcomes = await asyncio.gather(*appends, return_exceptions=True)
        assert Counter(type(o) for o in outcomes) == {type(None): 1, Conflict: 49}
        assert len(await read_all_events(store)) == 2  # only the winner's two rows

    async def test_unstorable_event_does_not_block_other_appends(self, store: EventStore) -> None:
        good = [append_rows(store, build_row(f"good-{n}", 1)) for n in range(20)]
        bad = append_rows(store, build_row("bad", 1, data="\0"))
        *passed, refused = await asyncio.gather(*good, bad, return_exceptions=True)
        assert passed == [None] * 20
        assert isinstance(refused, asyncpg.CharacterNotInRepertoireError)

    async def test_appending_streams_in_opposite_order_does_not_deadlock(
        self, store: EventStore, postgres: EmbeddedPostgres
    ) -> None:
        """Use two pools, because group commit would combine one pool's appends into a single statement."""
        second_store = await EventStore(store.service, store.dsn).open()
        forwards, names = [f"s{n}" for n in range(40)], [f"s{n}" for n in reversed(range(40))]
        for version in range(1, 11):
            await asyncio.gather(
                append_rows(store, *(build_row(s, version) for s in forwards)),
                append_rows(second_store, *(build_row(s, version) for s in names)),
                return_exceptions=True,
            )
        await second_store.close()
        assert Counter(s for s, _ in await list_stream_versions(store)) == dict.fromkeys(forwards, 10)

    async def test_each_stream_is_stored_in_version_order(self, store: EventStore, vault: KeyVault) -> None:
        """Eight concurrent tasks renew three loans, retrying after each conflict."""

        async def renew_often(title: str) -> None:
            for _ in range(10):
                while True:
                    work = begin_loan_work(store, vault)
                    await renew_loan(work, title)
                    try:
                        await work.commit()
                        break
                    except Conflict:
                        continue

        for title in "abc":
            work = begin_loan_work(store, vault)
            await open_loan(work, title)
            await work.commit()
        await asyncio.gather(*(renew_often(title) for title in "abcabcab"))
        order: dict[str, list[int]] = {}
        for stream, version in await list_stream_versions(store):
            order.setdefault(stream, []).append(version)
        # Eight tasks of ten renewals, three of them on a, three on b, two on c; and the opening: 31, 31, 21.
        assert {s: len(v) for s, v in order.items() if s.startswith("loan:")} == {
            "loan:a": 31,
            "loan:b": 31,
            "loan:c": 21,
        }
        assert all(later == earlier + 1 for versions in order.values() for earlier, later in pairwise(versions))


class TestConnectionLossDuringAppend:
    async def test_acknowledged_appends_survive_connection_loss_without_duplicates(
        self, store: EventStore, postgres: EmbeddedPostgres
    ) -> None:
        acknowledged: set[tuple[str, int]] = set()
        unknown = 0
        stop = asyncio.Event()

        async def write(stream: str) -> None:
            nonlocal unknown
            version = 1
            while not stop.is_set():
                try:
                    await append_rows(store, build_row(stream, version), build_row(f"{stream}-public", version, stream))
                except OutcomeUnknown:
                    unknown += 1
                    if not await _is_stored(store, stream, version):
                        continue
                acknowledged.add((stream, version))
                version += 1

        async def kill() -> None:
            admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
            kills = written = 0
            while kills < 10 or not unknown:
                kills += await admin.fetchval(TERMINATE_SESSIONS_SQL, get_database_name(store))
                while len(acknowledged) == written:  # otherwise a slow machine would never get to write anything
                    await asyncio.sleep(0.01)
                written = len(acknowledged)
            await admin.close()
            stop.set()

        await asyncio.gather(kill(), *(write(f"w{n}") for n in range(16)))
        present = Counter(await list_stream_versions(store))
        assert set(present.values()) == {1}
        assert acknowledged <= present.keys()

    async def test_lost_connection_raises_outcome_unknown_not_conflict(self, store: EventStore) -> None:
        """The insert waits for a lock, and its server process is terminated meanwhile."""
        holder = await asyncpg.connect(store.dsn)
        async with holder.transaction():
            await holder.execute(
                "insert into events(id, stream, version, type, data, meta, at)"
                " values(gen_random_uuid(), 'a', 1, '', '', '', now())"
            )
            writing = asyncio.gather(
                append_rows(store, build_row("a", 1)), append_rows(store, build_row("b", 1)), return_exceptions=True
            )
            await eventually(
                lambda: holder.fetchval(
                    f"{TERMINATE_SESSIONS_SQL} and wait_event_type = 'Lock'", get_database_name(store)
                )
            )
            outcomes = await writing
        await holder.close()
        assert [type(o) for o in outcomes] == [OutcomeUnknown, OutcomeUnknown]

    async def test_the_next_writer_gets_a_new_connection(self, store: EventStore, postgres: EmbeddedPostgres) -> None:
        admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
        await admin.fetchval(TERMINATE_SESSIONS_SQL, get_database_name(store))
        await admin.close()
        with suppress(OutcomeUnknown):
            await append_rows(store, build_row("a", 1))
        with suppress(Conflict):
            await append_rows(store, build_row("a", 1))
        assert await list_stream_versions(store) == [("a", 1)]


class TestServiceRolePrivileges:
    @pytest.mark.parametrize(
        "statement", ["update events set data = '{}'", "delete from events", "truncate events", "drop table events"]
    )
    async def test_service_role_cannot_update_or_delete_events(self, store: EventStore, statement: str) -> None:
        await append_rows(store, build_row("a", 1))
        with pytest.raises(asyncpg.InsufficientPrivilegeError):
            await store.pool.execute(statement)

    async def test_version_below_one_is_rejected(self, store: EventStore) -> None:
        with pytest.raises(asyncpg.CheckViolationError):
            await append_rows(store, build_row("a", 0))


class TestWithoutPrimaryKey:
    async def test_without_primary_key_same_version_is_written_twice(self, postgres: EmbeddedPostgres) -> None:
        """This is the negative control. It uses its own database."""
        store = exclude_from_reuse(await open_empty_store(postgres, "archive"))
        admin = await asyncpg.connect(postgres.build_database_dsn(get_database_name(store)))
        await admin.execute("alter table events drop constraint events_pkey")
        await admin.close()
        await append_rows(store, build_row("a", 1))
        await append_rows(store, build_row("a", 1))
        assert await list_stream_versions(store) == [("a", 1), ("a", 1)]
        await store.close()


def get_database_name(store: EventStore) -> str:
    return store.dsn.split("/")[3].split("?")[0]


async def _is_stored(store: EventStore, stream: str, version: int) -> bool:
    """Return True if the event was committed after all. Retry until the database responds."""
    while True:
        try:
            query = "select exists(select from events where stream = $1 and version = $2)"
            return bool(await store.pool.fetchval(query, stream, version))
        except CONNECTION_ERRORS:
            await asyncio.sleep(0.01)
