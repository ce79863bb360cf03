"""What-if simulation: how one changed fact would alter the evaluation's scores.

It adjusts the existing counts instead of counting all organisations again.
"""

from uuid import UUID

from pydantic import BaseModel, Field

from services.scoring.aggregates import load_evaluation, load_organisation
from services.scoring.edition.adopted import load_scoring_rules_edition
from services.scoring.evaluation.counting import open_read_snapshot
from services.scoring.organisation import projections, standings
from services.scoring.organisation.refusals import OrganisationExcludedFromEvaluation
from services.scoring.refusals import ReadModelNotUpToDate
from services.scoring.reporting.commands import SimulateReportedDataChange
from services.scoring.reporting.handlers import require_reported_fact_in_period
from services.scoring.sheet.effect import RowScore, find_sheet_rows_with_changed_score, replace_reported_fact
from shared.contracts.schema_names import published_as
from shared.kernel.commands.unit_of_work import UnitOfWork


@published_as("CameOut")
class SheetRowScoreResponse(BaseModel):
    """The outcome and points of one evaluation sheet row. Both are null if there is not enough data."""

    outcome: str | None
    points: int | None


@published_as("Changed")
class SimulatedRowChangeResponse(BaseModel):
    """An evaluation sheet row whose outcome or points would change in a what-if simulation."""

    row: str = Field(examples=["7.2"])
    before: SheetRowScoreResponse
    after: SheetRowScoreResponse


async def simulate_reported_data_change(
    work: UnitOfWork, evaluation: UUID, bin: str, supposed: SimulateReportedDataChange
) -> list[SimulatedRowChangeResponse]:
    """Return the evaluation sheet rows whose score would change if a fact had this hypothetical value.

    The value replaces all reports of that fact. Raises ReportedDataDoesNotMatchYear or
    OrganisationExcludedFromEvaluation. Raises ReadModelNotUpToDate while the read model lacks the organisation's latest
    facts.
    """
    aggregate = await load_evaluation(work, evaluation)
    require_reported_fact_in_period(aggregate, bin, supposed.fact)
    organisation = await load_organisation(work, evaluation, bin)
    if organisation.exclusion_reason is not None:
        raise OrganisationExcludedFromEvaluation(organisation=bin)
    edition = await load_scoring_rules_edition(work, aggregate.edition)
    async with open_read_snapshot(work.store.pool) as connection:
        if (
            await projections.fetch_organisation_version_in_read_model(connection, organisation.id)
            != organisation.version
        ):
            raise ReadModelNotUpToDate(organisations=1)
        groups = await projections.count_organisations_by_result(
            connection, evaluation, edition.get_scored_rows(aggregate.part), max_listed=0
        )
    tallies = {number: standings.sum_organisation_counts_by_result(row_groups) for number, row_groups in groups.items()}
    changed = replace_reported_fact(organisation.scoring_input, supposed.fact)
    changes = find_sheet_rows_with_changed_score(
        edition, aggregate.part, aggregate.period, tallies, organisation.scoring_input, changed
    )
    return [
        SimulatedRowChangeResponse(
            row=c.row, before=_build_score_response(c.before), after=_build_score_response(c.after)
        )
        for c in changes
    ]


def _build_score_response(score: RowScore) -> SheetRowScoreResponse:
    outcome, points = score
    return SheetRowScoreResponse(outcome=outcome, points=points)
