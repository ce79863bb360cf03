"""Each event's hash includes the previous hash, so any change to a stream is detected."""

import hashlib
import json

import asyncpg
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.checks.stream_integrity import find_event_stream_integrity_problems
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.hash_chain import compute_event_hash
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import CLERK, begin_loan_work, build_row, open_loan, renew_loan

ALTERED_MESSAGE = "the event does not match its hash"
COLUMN_CHANGES = [
    ("id", "gen_random_uuid()"),
    ("subject", "'another'"),
    ("type", "'loan.returned'"),
    ("data", """replace(data, '7', '70')"""),
    ("at", "at + interval '1 microsecond'"),
    ("meta", "replace(meta, 'karaganda', 'shymkent')"),
    ("meta", "replace(meta, 'chancellery', 'head')"),
]


async def store_twice_renewed_loan(store: EventStore, vault: KeyVault) -> None:
    for command in (open_loan, renew_loan, renew_loan):
        work = begin_loan_work(store, vault, CLERK)
        await command(work, "abai")
        await work.commit()


async def tamper_and_read(store: EventStore, postgres: EmbeddedPostgres, statement: str) -> list[EventRow]:
    """Run a statement as the superuser, and return the loan's stream afterwards."""
    admin = await asyncpg.connect(postgres.build_database_dsn(store.dsn.split("/")[3].split("?")[0]))
    await admin.execute(statement)
    await admin.close()
    return await store.read_stream("loan:abai")


def list_problems(rows: list[EventRow]) -> list[tuple[str, str]]:
    return [(problem.subject, problem.what) for problem in find_event_stream_integrity_problems(rows)]


class TestHashChainVerification:
    async def test_untouched_stream_has_no_problems(self, store: EventStore, vault: KeyVault) -> None:
        await store_twice_renewed_loan(store, vault)
        assert list_problems(await store.read_stream("loan:abai")) == []
        assert list_problems(await store.read_stream("archive:abai")) == []

    @pytest.mark.parametrize(("column", "value"), COLUMN_CHANGES)
    async def test_altered_event_is_detected(
        self, store: EventStore, vault: KeyVault, postgres: EmbeddedPostgres, column: str, value: str
    ) -> None:
        await store_twice_renewed_loan(store, vault)
        change = f"update events set {column} = {value} where (stream, version) = ('loan:abai', 2)"
        assert list_problems(await tamper_and_read(store, postgres, change))[0] == ("loan:abai@2", ALTERED_MESSAGE)

    async def test_deleted_event_is_detected(
        self, store: EventStore, vault: KeyVault, postgres: EmbeddedPostgres
    ) -> None:
        await store_twice_renewed_loan(store, vault)
        cut = "delete from events where (stream, version) = ('loan:abai', 2)"
        assert list_problems(await tamper_and_read(store, postgres, cut)) == [
            ("loan:abai@3", "versions are missing after version 1")
        ]

    async def test_swapped_event_data_is_detected(
        self, store: EventStore, vault: KeyVault, postgres: EmbeddedPostgres
    ) -> None:
        await store_twice_renewed_loan(store, vault)
        exchange = """with a as (select data from events where (stream, version) = ('loan:abai', 1))
            update events e set data = case version when 1 then '{}' else a.data end
            from a where stream = 'loan:abai'"""
        assert list_problems(await tamper_and_read(store, postgres, exchange))[0] == ("loan:abai@1", ALTERED_MESSAGE)


@given(st.text(), st.none() | st.text(), st.text())
@example("".join(map(chr, range(0x100))) + "\u2028\uffff😀", None, "Қарағанды")
def test_event_hash_matches_the_first_release(data, subject, provider):
    event, meta = (
        build_row("loan:abai", 2, subject, data=data),
        {"role": "head", "provider": provider, "class_version": 1},
    )
    hashed_fields = ["before", str(event.id), "loan:abai", 2, subject, "Noted", data, event.at.isoformat(), meta]
    expected = hashlib.sha256(json.dumps(hashed_fields, ensure_ascii=False, sort_keys=True).encode()).hexdigest()
    assert compute_event_hash("before", event, meta) == expected
