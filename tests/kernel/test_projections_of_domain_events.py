"""Read models of a service's own private streams."""

from shared.kernel.checks.read_models import compare_read_models_with_events
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.projections.runner import run_projections
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import is_caught_up
from tests.kernel.stream_projection import (
    LOAN_STREAMS,
    open_or_renew_loan,
    read_event_counts,
)
from tests.support.waiting import eventually, run_in_background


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
        assert await compare_read_models_with_events([projector], "", 100) == ([], None)
        await store.pool.execute("update views.lent set happened = 9")
        problems, _ = await compare_read_models_with_events([projector], "", 100)
        assert [(d.check, d.subject) for d in problems] == [("view", "lent/loan:abai")]
