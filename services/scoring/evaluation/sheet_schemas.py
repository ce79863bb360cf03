"""Build an evaluation sheet for API responses and documents, from the current reported facts or from a stored
version.
"""

from typing import NamedTuple
from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic import BaseModel, Field

from services.scoring.aggregates import load_state_body
from services.scoring.edition.adopted import load_scoring_rules_edition
from services.scoring.evaluation.counting import (
    MAX_LISTED_ORGANISATIONS,
    compute_sheet_from_read_model,
    open_read_snapshot,
)
from services.scoring.evaluation.domain import Evaluation, Stage
from services.scoring.evaluation.figures import ApprovedSheetVersion, SignedEvaluationSheet
from services.scoring.evaluation.handlers import get_installed_scoring_rules_editions, get_sheet_part_titles
from services.scoring.evaluation.objections import load_objection_rules
from services.scoring.evaluation.refusals import ApprovedSheetVersionNotFound
from services.scoring.organisation.projections import count_organisations_awaiting_projection
from services.scoring.papers.form import PrintableSheet, SheetMetadata, build_sheet_view_model
from services.scoring.sheet.result import ComputedSheetPart, SheetRow
from services.scoring.sheet.schemas import MissingReportedFactResponse, RowShown
from shared.contracts.schema_names import published_as
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import load_display_names

MAX_ORGANISATIONS_LISTED_IN_DRAFT_ROW = 5_000
"""How many organisations per row a draft evaluation document may list, before the scores are computed and stored."""


class EvaluationSheetVersion(NamedTuple):
    """One stored version of an evaluation sheet's scores. `approval` is None if they are not approved yet."""

    signed: SignedEvaluationSheet
    digest: str
    approval: ApprovedSheetVersion | None

    @property
    def sheet(self) -> ComputedSheetPart:
        """The evaluation sheet, rebuilt from the stored scores."""
        figures = self.signed.figures
        rows = tuple(SheetRow(**dict(row)) for row in figures.rows)
        return ComputedSheetPart(self.signed.edition, self.signed.part, self.signed.period, rows, figures.max, ())


@published_as("PartOption")
class SheetPartDropdownOption(BaseModel):
    """A part of the evaluation sheet as an option of a form's drop-down list."""

    const: str = Field(examples=["state-enterprises"])
    title: str
    short: str = Field(description="Short, everyday name of the part", examples=["Enterprises"])
    criteria: dict[str, str] = Field(description="Short names of its rows, keyed by official title")


@published_as("SheetShown")
class EvaluationSheetResponse(BaseModel):
    """An evaluation sheet: the points of a state body in each row, and the total score.

    - `missing`: the first few facts that must still be reported.
    - `behind`: the number of organisations whose latest facts are not included in the scores yet.
    - `number`: the version number, if an approved version is shown.
    """

    evaluation: UUID
    stage: Stage
    edition: str
    part: str
    period: int
    rows: list[RowShown]
    total: int | None
    max: int
    organisations: int
    missing: list[MissingReportedFactResponse]
    behind: int
    number: int | None
    digest: str | None


def build_evaluation_part_dropdown_option(part: str, language: Language) -> SheetPartDropdownOption:
    title, short = (
        getattr(get_sheet_part_titles()[part], language),
        {c: n.render(language, {}) for c, n in load_display_names("sheet-in-short").items()},
    )
    criteria = {
        getattr(row.title, language): short[code]
        for edition in get_installed_scoring_rules_editions()
        if part in edition.evaluation.scale.parts
        for row in edition.get_scored_rows(part)
        if (code := f"{edition.evaluation.act.code}/{row.line.scored_by}") in short
    }
    return SheetPartDropdownOption(const=part, title=title, short=short.get(part, title), criteria=criteria)


async def build_evaluation_sheet_response(
    work: UnitOfWork, evaluation: Evaluation, number: int | None, language: Language
) -> EvaluationSheetResponse:
    """Return the approved version of the evaluation sheet with this number. Raises ApprovedSheetVersionNotFound.

    Without a number, return the stored scores. If none are stored yet, calculate them from the facts reported so far.
    """
    version = _select_evaluation_sheet_version(evaluation, number)
    if version:
        sheet, organisations, behind_count = version.sheet, version.signed.figures.organisations, 0
    else:
        edition = await load_scoring_rules_edition(work, evaluation.edition)
        async with open_read_snapshot(work.store.pool) as connection:
            behind_count = await count_organisations_awaiting_projection(connection, evaluation.evaluation)
            counted_sheet = await compute_sheet_from_read_model(connection, edition, evaluation)
        sheet, organisations = counted_sheet.sheet, counted_sheet.organisations
    return EvaluationSheetResponse(
        evaluation=evaluation.evaluation,
        stage=evaluation.stage,
        edition=evaluation.edition,
        part=evaluation.part,
        period=evaluation.period,
        rows=[row.to_response(language, MAX_LISTED_ORGANISATIONS) for row in sheet.rows],
        total=sheet.total,
        max=sheet.max,
        organisations=organisations,
        missing=[missing.to_response(language) for missing in sheet.missing],
        behind=behind_count,
        number=version.approval.number if version and version.approval else None,
        digest=version.digest if version else None,
    )


async def build_printable_evaluation_sheet(
    work: UnitOfWork, evaluation: Evaluation, number: int | None, language: Language
) -> PrintableSheet:
    """Return the evaluation sheet in its official layout, for rendering.

    The version is chosen as in `build_evaluation_sheet_response`.
    """
    edition, version = (
        await load_scoring_rules_edition(work, evaluation.edition),
        _select_evaluation_sheet_version(evaluation, number),
    )
    part, zone = edition.get_sheet_part(evaluation.part), ZoneInfo(edition.evaluation.act.zone)
    if version:
        return build_sheet_view_model(
            version.sheet, part, _build_evaluation_sheet_metadata(evaluation, version, zone), language
        )
    async with open_read_snapshot(work.store.pool) as connection:
        behind_count = await count_organisations_awaiting_projection(connection, evaluation.evaluation)
        counted_sheet = await compute_sheet_from_read_model(
            connection, edition, evaluation, MAX_ORGANISATIONS_LISTED_IN_DRAFT_ROW
        )
    body = await load_state_body(work, evaluation.body)
    metadata = SheetMetadata(body=body.name, drawn=evaluation.since.astimezone(zone).date(), behind=behind_count)
    return build_sheet_view_model(counted_sheet.sheet, part, metadata, language)


async def build_blank_printable_evaluation_sheet(
    work: UnitOfWork, sibling: Evaluation, part: str, language: Language
) -> PrintableSheet:
    """Return a blank printable form for a part of the evaluation sheet for which no evaluation was opened.

    `sibling` is another evaluation of the same state body and year.
    """
    edition, body = await load_scoring_rules_edition(work, sibling.edition), await load_state_body(work, sibling.body)
    computed_on = edition.evaluation.act.get_local_date(sibling.since)
    empty = ComputedSheetPart(edition.digest, part, sibling.period, (), edition.get_sheet_part(part).max, ())
    return build_sheet_view_model(
        empty, edition.get_sheet_part(part), SheetMetadata(body=body.name, drawn=computed_on), language
    )


def _build_evaluation_sheet_metadata(
    evaluation: Evaluation, version: EvaluationSheetVersion, zone: ZoneInfo
) -> SheetMetadata:
    """Return the metadata of a stored version of the evaluation sheet.

    The state body's name comes from the signed text.
    """
    name, approval = version.signed.name, version.approval
    if approval is None:
        due = evaluation.due.astimezone(zone).date() if evaluation.due and evaluation.delivery else None
        days = load_objection_rules().working_days if evaluation.awaits_delivery else None
        drawn = evaluation.since.astimezone(zone).date()
        return SheetMetadata(body=name, drawn=drawn, objections=due, days_to_object=days)
    day = approval.at.astimezone(zone).date()
    return SheetMetadata(body=name, drawn=day, approved=day, digest=approval.digest, version=approval.number)


def _select_evaluation_sheet_version(evaluation: Evaluation, number: int | None) -> EvaluationSheetVersion | None:
    """Choose the version of the evaluation sheet to show.

    In order of preference: the requested version, the currently approved one, or the unapproved computed scores. Return
    None if there is none. Raises ApprovedSheetVersionNotFound.
    """
    approval = evaluation.approval
    if number is not None:
        approval = next((a for a in evaluation.approvals if a.number == number), None)
        if approval is None:
            raise ApprovedSheetVersionNotFound
    if approval:
        return EvaluationSheetVersion(approval.signed_sheet, approval.digest, approval)
    if evaluation.figures is None:
        return None
    signed = evaluation.signed_sheet
    return EvaluationSheetVersion(signed, signed.digest, None)
