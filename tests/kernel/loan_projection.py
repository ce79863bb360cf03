"""A sample read model of loans, and the events that fill it."""

import asyncio
from collections.abc import Sequence
from typing import Any
from uuid import UUID, uuid4

from shared.contracts.personal import Personal
from shared.kernel.projections.projection import Projection, Projector, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from tests.kernel.samples import (
    LoanOpened,
    LoanRenewed,
    append_rows,
    begin_loan_work,
    build_row,
    read_all_events,
)
from tests.support.stores import MARCH_2019

TABLE_DDL = """
create table {table}(subject text primary key, renewals int not null, borrower text, person uuid);
create index {name}_renewals on {table}(renewals)
"""


async def read_keys(_: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
    return await vault.load_keys_to_decrypt_texts(r.data for r in rows)


def fold_loan(subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
    opened = next((r for r in rows if r.type == "LoanOpened"), None)
    if opened is None:
        raise EventDependencyMissing(subject)
    borrower = LoanOpened.model_validate_json(opened.data, context=keys).borrower
    renewals = sum(r.type == "LoanRenewed" for r in rows)
    name, person = (borrower.text, str(borrower.person)) if borrower else (None, None)
    return [{"subject": subject, "renewals": renewals, "borrower": name, "person": person}]


LOANS = Projection(
    "loans", TABLE_DDL, lambda r: r.type.startswith("Loan"), read_keys, fold_loan, person_column="person"
)


async def record_loan_opened(store: EventStore, vault: KeyVault, title: str, borrower: Personal | None = None) -> None:
    work = begin_loan_work(store, vault)
    if borrower:
        await work.load_person_keys([borrower.person])
    work.record_integration_event(title, LoanOpened(happened_at=MARCH_2019, title=title, borrower=borrower))
    await work.commit()


async def record_loan_renewed(store: EventStore, vault: KeyVault, title: str) -> None:
    work = begin_loan_work(store, vault)
    await work.load_stream_version_before_append(title)
    work.record_integration_event(title, LoanRenewed(happened_at=MARCH_2019, days=7))
    await work.commit()


async def read_renewals(store: EventStore) -> dict[str, int]:
    return {r["subject"]: r["renewals"] for r in await store.pool.fetch("select * from views.loans")}


async def read_all_loan_rows(store: EventStore) -> list[tuple[Any, ...]]:
    return [tuple(r) for r in await store.pool.fetch("select * from views.loans order by subject")]


def build_projector(store: EventStore, vault: KeyVault, projection: Projection = LOANS) -> Projector:
    return Projector(projection, store, vault)


async def store_thirty_loans(store: EventStore, vault: KeyVault) -> None:
    """Store thirty loans, each renewed twice."""
    for n in range(30):
        await record_loan_opened(store, vault, f"t{n}")
    for _ in range(2):
        await asyncio.gather(*(record_loan_renewed(store, vault, f"t{n}") for n in range(30)))
    assert len(await read_all_events(store)) == 90


async def lend_to_named_person(store: EventStore, vault: KeyVault, title: str, name: str) -> UUID:
    person = uuid4()
    await vault.create_key(person)
    await record_loan_opened(store, vault, title, Personal(person=person, text=name))
    return person


async def erase_person(store: EventStore, vault: KeyVault, person: UUID) -> None:
    """Delete the person's key, and then store the erasure event."""
    await vault.delete_key(person)
    await append_rows(store, build_row(f"intake:{person}", 1, str(person), "ApplicantErased", origin="intake"))


async def has_renewals(store: EventStore, expected: dict[str, int]) -> bool:
    return await has_loans_table(store) and await read_renewals(store) == expected


async def has_loans_table(store: EventStore) -> bool:
    return bool(await store.pool.fetchval("select to_regclass('views.loans') is not null"))
