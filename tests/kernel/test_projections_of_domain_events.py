"""Read models of a service's own private streams."""

from typing import Any

from shared.kernel.checks.read_models import compare_read_model_with_events
from shared.kernel.projections.projection import Projection, Projector, ReadModelRows
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.projections.runner import run_projections
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import Loan, begin_loan_work, is_caught_up
from tests.support.waiting import eventually, run_in_background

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


class TestProjectionOfPrivateStreams:
    async def test_projection_has_a_row_for_each_stream_of_its_kind(self, store: EventStore, vault: KeyVault) -> None:
        projector = Projector(LOAN_STREAMS, store, vault)
        async with run_in_background(run_projections([projector])):
            for title in ("abai", "auezov", "abai"):
                await open_or_renew_loan(store, vault, title)
            await eventually(lambda: is_caught_up(store, "lent", projector.projection.event_filter))
            assert await read_event_counts(store) == {"loan:abai": 2, "loan:auezov": 1}

    async def test_projection_of_private_streams_can_be_rebuilt(self, store: EventStore, vault: KeyVault) -> None:
        for title in ("abai", "auezov", "abai"):
            await open_or_renew_loan(store, vault, title)
        projector = Projector(LOAN_STREAMS, store, vault)
        assert await rebuild_read_model(projector) == 2
        assert await read_event_counts(store) == {"loan:abai": 2, "loan:auezov": 1}

    async def test_check_finds_row_that_differs_from_its_events(self, store: EventStore, vault: KeyVault) -> None:
        await open_or_renew_loan(store, vault, "abai")
        projector = Projector(LOAN_STREAMS, store, vault)
        await rebuild_read_model(projector)
        assert await compare_read_model_with_events(projector, "", 100) == ([], None)
        await store.pool.execute("update views.lent set happened = 9")
        problems, _ = await compare_read_model_with_events(projector, "", 100)
        assert [(d.check, d.subject) for d in problems] == [("view", "lent/loan:abai")]
