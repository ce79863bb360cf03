"""A sample read model that counts each loan's domain events."""

from typing import Any

from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import Loan, begin_loan_work

TABLE_DDL = "create table {table}(subject text primary key, happened int not null)"


async def load_no_context(*_: Any) -> None:
    """Load nothing, because the fold needs only the loan's own events."""


def fold(subject: str, rows: list[Any], _: None) -> ReadModelRows:
    return [{"subject": subject, "happened": len(rows)}]


LOAN_STREAMS = Projection("lent", TABLE_DDL, lambda _: True, load_no_context, fold, stream_kind="loan")


async def open_or_renew_loan(store: EventStore, vault: KeyVault, title: str) -> None:
    work = begin_loan_work(store, vault)
    await work.load_stream_version_before_append(title)
    loan = await work.find_aggregate(Loan, Loan.create_id(title))
    if loan is None:
        loan = Loan(title)
    else:
        loan.renew(7)
    work.save_aggregate(loan)
    await work.commit()


async def read_event_counts(store: EventStore) -> dict[str, int]:
    return {r["subject"]: r["happened"] for r in await store.pool.fetch("select * from views.lent")}
