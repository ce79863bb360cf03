"""The sheet of an evaluation as the organisations' standings count up to it.

What belongs together is read in one transaction (`at_once`): by statements apart the count would be of one moment, and the
digest of what was counted of another.
"""

import json
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.figures import Figures, SignedRow
from services.scoring.evaluation.refusals import FactsMissing
from services.scoring.organisation import standings, views
from services.scoring.sheet.compute import sheet_of
from services.scoring.sheet.edition import PartRow, ScaleEdition
from services.scoring.sheet.result import Sheet
from services.scoring.sheet.rules import asks_of_last_year, outcome
from services.scoring.sheet.tally import Lack, Outcome, Standing, Tally
from shared.kernel.pool import DbConnection, DbPool, Queryable
from shared.kernel.sessions import AS_IT_LIES

SHOWN = 100
"""How many organisations a sheet names with each row; all of them are listed in pages."""

Asked = Callable[[Standing, Standing | None], bool]


@dataclass(frozen=True)
class CountedSheet:
    """A sheet with the number of organisations that there are; `lacking`: by how many organisations a row that can't be scored
    waits for a fact, one where there is no organisation at all."""

    sheet: Sheet
    organisations: int
    lacking: dict[str, int]

    def figures(self, facts: str) -> Figures:
        """What is kept and signed. Raises FactsMissing: nothing is scored in silence."""
        if self.sheet.total is None:
            raise FactsMissing(rows=sorted(self.lacking), facts=sum(self.lacking.values()))
        rows = tuple(SignedRow.model_validate(row, from_attributes=True) for row in self.sheet.rows)
        return Figures(
            rows=rows, total=self.sheet.total, max=self.sheet.max, organisations=self.organisations, facts=facts
        )


@asynccontextmanager
async def at_once(pool: DbPool) -> AsyncIterator[DbConnection]:
    """A connection that reads everything as it was when it began."""
    async with pool.acquire() as connection, connection.transaction(isolation="repeatable_read", readonly=True):
        await connection.execute(AS_IT_LIES)
        yield connection


async def counted(there: Queryable, edition: ScaleEdition, evaluation: Evaluation, shown: int = SHOWN) -> CountedSheet:
    """The sheet as it stands; rows name the first organisations that decided them, or whose facts they wait for."""
    rows = edition.rows(evaluation.part)
    groups = await views.groups(there, evaluation.evaluation, rows, shown)
    tallies = {number: standings.tally(each) for number, each in groups.items()}
    first: dict[str, list[Any]] = {}
    waiting: dict[str, int] = {}
    for place, row in enumerate(rows):
        came = outcome(row, tallies[row.number])
        is_asked = _asked(came, tallies[row.number])
        asked = [group for group in groups[row.number] if is_asked(group.now, group.before)]
        first[row.number] = await views.first_of(there, evaluation.evaluation, place, asked, shown)
        if came is None:
            waiting[row.number] = max(1, sum(group.organisations for group in asked))

    def deciding(row: PartRow, _: Outcome) -> Iterator[str]:
        return (r["bin"] for r in first[row.number])

    def lacking(row: PartRow) -> Iterator[tuple[str, Lack]]:
        lacks = ((r["bin"], lack) for r in first[row.number] for lack in json.loads(r["lacks"]))
        return ((bin, Lack(*lack)) for bin, (number, *lack) in lacks if number == row.number)

    sheet = sheet_of(edition, evaluation.part, evaluation.period, tallies, deciding, lacking)
    return CountedSheet(sheet, next(iter(tallies.values())).organisations, waiting)


def _asked(came: Outcome | None, tally: Tally) -> Asked:
    """Whom a row names: those that decided it, or where it can't be scored those that lack a fact."""
    if came:
        return came.decided_by
    last_year_too = asks_of_last_year(tally)
    return lambda now, before: now == "missing" or (last_year_too and before == "missing")
