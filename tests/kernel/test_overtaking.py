"""A single command shows in the read models while bulk work that came before it is still being handled."""

import asyncio
from dataclasses import replace
from unittest.mock import Mock

import pytest

from shared.kernel.commands import chunks
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.kernel.projections.runner import run_projections
from shared.kernel.runtime import priority
from shared.kernel.store.event_store import HAS_EVENTS_BEHIND_OPEN_TRANSACTION_SQL
from shared.kernel.subscriptions.reactions import EventHandlerRunner
from tests.kernel.loan_projection import LOANS, build_projector, has_renewals, read_renewals
from tests.kernel.samples import begin_loan_work, is_caught_up, open_loan, renew_loan
from tests.support.waiting import eventually, run_in_background

LIST = [f"listed-{number:02}" for number in range(20)]
LATER_LIST = [f"later-{number}" for number in range(10)]


async def send_command(store, vault, correlation, handle, *titles):
    work = begin_loan_work(store, vault)
    work.correlation = correlation
    for title in titles:
        await handle(work, title)
    await work.commit()


@pytest.mark.parametrize("is_bulk", [True, False])
async def test_single_commands_overtake_only_bulk_work_and_reactions_keep_their_order(
    store, vault, monkeypatch, is_bulk
):
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 10)
    is_stalled, may_go_on, reacted = asyncio.Event(), asyncio.Event(), []

    async def prepare(store, vault, rows):
        if any(row.subject == LIST[10] for row in rows):
            is_stalled.set()
            await may_go_on.wait()
        return await LOANS.prepare(store, vault, rows)

    async def begin_work():
        return begin_loan_work(store, vault)

    async def react(_, row):
        reacted.append(row.subject)

    projector = build_projector(store, vault, replace(LOANS, prepare=prepare))
    await ensure_read_model_built(projector)
    for titles in [LIST] if is_bulk else [[title] for title in LIST]:
        await send_command(store, vault, f"{len(titles):016}{LIST.index(titles[0]):016}", open_loan, *titles)
    await send_command(store, vault, "a" * 32, open_loan, *LATER_LIST)
    await send_command(store, vault, "", open_loan, "by-a-timer")
    await send_command(store, vault, "b" * 32, open_loan, "single")
    await send_command(store, vault, "c" * 32, renew_loan, "single")
    await eventually(lambda: is_last_commit_visible(store))

    reactor = EventHandlerRunner("archive-reactions", store, begin_work, {"LoanOpened": react})
    async with run_in_background(run_projections([projector], reactor)):
        await asyncio.wait_for(is_stalled.wait(), 10)
        assert await read_renewals(store) == dict.fromkeys(LIST[:10], 0) | ({"single": 1} if is_bulk else {})
        may_go_on.set()
        everything = [*LIST, *LATER_LIST, "by-a-timer", "single"]
        await eventually(lambda: is_caught_up(store, reactor.name))
        assert await has_renewals(store, dict.fromkeys(everything, 0) | {"single": 1})
    assert reacted == everything


@pytest.mark.parametrize("is_bulk", [True, False])
async def test_many_single_commands_do_not_give_way_as_one_bulk_command_does(store, vault, monkeypatch, is_bulk):
    pacer = Mock(must_pause=Mock(return_value=False))
    await ensure_read_model_built(projector := build_projector(store, vault))
    for titles in [LIST] if is_bulk else [[title] for title in LIST]:
        await send_command(store, vault, f"{LIST.index(titles[0]):032}", open_loan, *titles)
    await eventually(lambda: is_last_commit_visible(store))
    monkeypatch.setattr(priority, "_pacer", pacer)
    async with run_in_background(run_projections([projector])):
        await eventually(lambda: is_caught_up(store, "loans"))
    assert pacer.must_pause.called == is_bulk


async def test_rows_that_are_ahead_take_no_shortcut(store, vault, monkeypatch):
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 10)
    offered = set()

    async def find_steady(_store, _vault, rows):
        offered.update(row.subject for row in rows)
        return {}

    await ensure_read_model_built(projector := build_projector(store, vault))
    await send_command(store, vault, "a" * 32, open_loan, *LIST)
    await send_command(store, vault, "b" * 32, renew_loan, LIST[15])
    await eventually(lambda: is_last_commit_visible(store))
    async with run_in_background(run_projections([projector], find_steady=find_steady)):
        await eventually(lambda: is_caught_up(store, "loans"))
        assert offered == set(LIST) - {LIST[15]}
        await send_command(store, vault, "c" * 32, renew_loan, LIST[15])
        await eventually(lambda: has_renewals(store, dict.fromkeys(LIST, 0) | {LIST[15]: 2}))
    assert offered == set(LIST)


async def is_last_commit_visible(store):
    """An older transaction on the same server hides it from subscriptions."""
    return not await store.pool.fetchval(HAS_EVENTS_BEHIND_OPEN_TRANSACTION_SQL)
