"""A projection's shortcut replaces the fold for steady events, and yields to it whenever it is in doubt."""

from dataclasses import replace
from functools import partial

import pytest

from shared.kernel.projections import runner
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.kernel.projections.shortcut import keep_rows, take_shortcuts
from tests.kernel.loan_projection import LOANS, read_renewals, record_loan_opened, record_loan_renewed
from tests.kernel.samples import is_caught_up
from tests.support.waiting import eventually, run_in_background


async def find_renewals(_store, _vault, rows):
    return {row.subject: 100 for row in rows if row.type == "LoanRenewed"}


def add_renewals(rows, count):
    """It adds a wrong number, which tells it apart from the fold."""
    return [row | {"renewals": row["renewals"] + count} for row in rows]


async def renew_with(store, vault, on_steady):
    projector = Projector(replace(LOANS, on_steady=on_steady), store, vault)
    await record_loan_opened(store, vault, "abai")
    await ensure_read_model_built(projector)
    await record_loan_renewed(store, vault, "abai")
    async with run_in_background(runner.run_projections([projector], find_steady=find_renewals)):
        await eventually(partial(is_caught_up, store, "loans"))
    return (await read_renewals(store))["abai"]


@pytest.mark.parametrize(
    ("on_steady", "renewals"),
    [(add_renewals, 100), (keep_rows, 0), (None, 1), (lambda *_: None, 1), (lambda *_: 1 / 0, 1)],
    ids=["appends", "keeps", "has none", "declines", "fails"],
)
async def test_row_is_folded_unless_the_shortcut_gives_it(store, vault, on_steady, renewals):
    assert await renew_with(store, vault, on_steady) == renewals


async def test_rows_that_were_rewritten_meanwhile_are_read_again(store, vault, monkeypatch):
    """Another writer, such as a rebuild, leaves the checkpoint where it was."""

    async def take_before_other_writer(*arguments):
        taken = await take_shortcuts(*arguments)
        monkeypatch.setattr(runner, "take_shortcuts", take_shortcuts)
        await runner.recompute_read_model_rows(Projector(LOANS, store, vault), "abai")
        return taken

    monkeypatch.setattr(runner, "take_shortcuts", take_before_other_writer)
    assert await renew_with(store, vault, add_renewals) == 101
