"""All of a service's projections run in one loop, and a problem in one does not block the others."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

import asyncpg

from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projection, Projector, ReadModelRows
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.kernel.projections.runner import recompute_read_model_rows, run_projections
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.reactions import EventHandlerRunner
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from tests.kernel.loan_projection import LOANS, has_renewals, record_loan_opened, record_loan_renewed
from tests.kernel.samples import (
    append_rows,
    begin_loan_work,
    build_foreign_event,
    build_loan_service,
    is_caught_up,
    when_noted_then_open_loan,
)
from tests.support.stores import FixedClock
from tests.support.waiting import eventually, run_in_background

TABLE_DDL = "create table {table}(subject text not null, part int not null, primary key (subject, part))"


async def do_nothing(*_: Any) -> None: ...


def fold(subject: str, rows: Sequence[EventRow], _: Any) -> ReadModelRows:
    return [{"subject": subject, "part": len(rows)}]


PARTS = Projection("parts", TABLE_DDL, lambda r: r.type.startswith("Loan"), do_nothing, fold)


async def read_parts(store: EventStore) -> list[tuple[str, int]]:
    return [tuple(r) for r in await store.pool.fetch("select subject, part from views.parts order by 1, 2")]


async def test_failing_projection_is_isolated_and_reported(store: EventStore, vault: KeyVault) -> None:
    async def fail(*_: Any) -> None:
        raise ZeroDivisionError

    broken_projection = replace(LOANS, name="worse", prepare=fail)
    node = ServiceNode(
        build_loan_service(),
        store,
        vault,
        FixedClock(),
        {"Noted": when_noted_then_open_loan},
        projections=(broken_projection, LOANS, PARTS),
    )
    await node.start()
    await record_loan_opened(store, vault, "abai")
    await append_rows(store, build_foreign_event("auezov", 1))
    await eventually(lambda: has_renewals(store, {"abai": 0, "auezov-1": 0}))
    await eventually(lambda: is_caught_up(store, "parts"))
    await eventually(lambda: has_readiness(node, {"view:worse": "ZeroDivisionError"}))
    await node.stop()
    assert await read_parts(store) == [("abai", 1), ("auezov-1", 1)]
    assert await get_or_create_checkpoint(store, "worse") == START_POSITION


async def test_reaction_sees_read_model_updated_for_its_event(store: EventStore, vault: KeyVault) -> None:
    seen = list[list[tuple[str, int]]]()

    async def record_read_model(_: UnitOfWork, __: EventRow) -> None:
        seen.append(await read_parts(store))

    reactor = EventHandlerRunner(
        "archive-reactions", store, partial(open_work, store, vault), {"LoanOpened": record_read_model}
    )
    async with run_in_background(run_projections([Projector(PARTS, store, vault)], reactor)):
        await record_loan_opened(store, vault, "abai")
        await eventually(lambda: is_caught_up(store, "archive-reactions"))
    assert seen == [[("abai", 1)]]


async def test_only_the_reset_projection_replays_events(store: EventStore, vault: KeyVault) -> None:
    folded = list[str]()

    def fold_and_count(subject: str, rows: list[EventRow], context: Any) -> ReadModelRows:
        folded.append(subject)
        return fold(subject, rows, context)

    async with run_in_background(
        run_projections([Projector(target, store, vault) for target in (LOANS, replace(PARTS, fold=fold_and_count))])
    ):
        await record_loan_opened(store, vault, "abai")
        await eventually(lambda: has_renewals(store, {"abai": 0}))
        await store.pool.execute("delete from views.loans")
        await store.pool.execute("update cursors set tx = '0', position = 0 where name = 'loans'")
        await eventually(lambda: has_renewals(store, {"abai": 0}))
        await record_loan_renewed(store, vault, "abai")
        await eventually(lambda: has_renewals(store, {"abai": 1}))
        await eventually(lambda: is_caught_up(store, "parts"))
    assert folded == ["abai", "abai"]


async def test_lagging_reactor_skips_irrelevant_events(store: EventStore, vault: KeyVault) -> None:
    reactor = EventHandlerRunner("archive-reactions", store, partial(open_work, store, vault), {"Noted": do_nothing})
    async with run_in_background(run_projections([Projector(PARTS, store, vault)], reactor)):
        await record_loan_opened(store, vault, "abai")
        await eventually(lambda: is_caught_up(store, reactor.name))
        await store.pool.execute("update cursors set tx = '0', position = 0 where name = $1", reactor.name)
        await eventually(lambda: is_caught_up(store, reactor.name))


async def test_concurrent_refold_leaves_no_stale_rows(store: EventStore, vault: KeyVault) -> None:
    """A retry commits only after the subscription has read the events and is blocked on the checkpoint."""
    retrying, tasks = await asyncpg.connect(store.dsn), list[asyncio.Task[None]]()

    async def retry() -> None:
        async with retrying.transaction():
            await retrying.execute("update cursors set tx = tx where name = 'parts'")
            await eventually(lambda: is_any_session_blocked(store))
            await retrying.execute("insert into views.parts values('abai', 77)")

    async def start_concurrent_retry(*_: Any) -> None:
        if not tasks:
            tasks.append(asyncio.create_task(retry()))
            await eventually(lambda: is_checkpoint_locked(store))

    target = Projector(replace(PARTS, prepare=start_concurrent_retry), store, vault)
    await ensure_read_model_built(target)
    tasks.clear()
    await record_loan_opened(store, vault, "abai")
    async with run_in_background(run_projections([target])):
        await eventually(lambda: is_caught_up(store, "parts"))
    await asyncio.gather(*tasks)
    await retrying.close()
    assert await read_parts(store) == [("abai", 1)]


async def test_a_subject_can_be_refolded(store: EventStore, vault: KeyVault) -> None:
    target = Projector(PARTS, store, vault)
    await record_loan_opened(store, vault, "abai")
    await ensure_read_model_built(target)
    await store.pool.execute("update views.parts set part = 77")
    await recompute_read_model_rows(target, "abai")
    assert await read_parts(store) == [("abai", 1)]


async def open_work(store: EventStore, vault: KeyVault) -> UnitOfWork:
    return begin_loan_work(store, vault)


async def is_checkpoint_locked(store: EventStore) -> bool:
    return not await store.pool.fetch("select from cursors where name = 'parts' for update skip locked")


async def is_any_session_blocked(store: EventStore) -> bool:
    return bool(await store.pool.fetchval("select exists(select from pg_locks where not granted)"))


async def has_readiness(node: ServiceNode, expected: dict[str, str]) -> bool:
    return await node.check_readiness() == expected
