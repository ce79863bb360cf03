"""What a change of one fact would change in the sheet: one organisation's verdicts moved, nothing counted again."""

from uuid import UUID

from pydantic import BaseModel, Field

from services.scoring.aggregates import load_evaluation, load_organisation
from services.scoring.edition.adopted import load_edition
from services.scoring.evaluation.counting import read_snapshot
from services.scoring.organisation import projections, standings
from services.scoring.organisation.refusals import LeftOutCountsNowhere
from services.scoring.refusals import ViewBehind
from services.scoring.reporting.commands import Supposed
from services.scoring.reporting.handlers import require_fact_in_period
from services.scoring.sheet.effect import RowScore, find_row_changes, replace_fact
from shared.kernel.commands.unit_of_work import UnitOfWork


class CameOut(BaseModel):
    """None: not enough data."""

    outcome: str | None
    points: int | None


class Changed(BaseModel):
    """A row that would come out otherwise."""

    row: str = Field(examples=["7.2"])
    before: CameOut
    after: CameOut


async def simulate_fact_change(work: UnitOfWork, evaluation: UUID, bin: str, supposed: Supposed) -> list[Changed]:
    """If this fact stood in place of all that was reported of the same. Raises MisplacedFact, LeftOutCountsNowhere, and
    ViewBehind while the count has other facts of the organisation than those that it would be moved from."""
    aggregate = await load_evaluation(work, evaluation)
    require_fact_in_period(aggregate, bin, supposed.fact)
    organisation = await load_organisation(work, evaluation, bin)
    if organisation.exclusion_reason is not None:
        raise LeftOutCountsNowhere(organisation=bin)
    edition = await load_edition(work, aggregate.edition)
    async with read_snapshot(work.store.pool) as connection:
        if await projections.get_projected_version(connection, organisation.id) != organisation.version:
            raise ViewBehind(organisations=1)
        groups = await projections.count_standing_groups(
            connection, evaluation, edition.rows(aggregate.part), max_listed=0
        )
    tallies = {number: standings.tally_groups(row_groups) for number, row_groups in groups.items()}
    changed = replace_fact(organisation.scoring_input, supposed.fact)
    changes = find_row_changes(edition, aggregate.part, aggregate.period, tallies, organisation.scoring_input, changed)
    return [
        Changed(row=c.row, before=_build_score_response(c.before), after=_build_score_response(c.after))
        for c in changes
    ]


def _build_score_response(score: RowScore) -> CameOut:
    outcome, points = score
    return CameOut(outcome=outcome, points=points)
