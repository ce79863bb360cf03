"""HTTP routes for an evaluation's organisations: report facts, list, show, and simulate a change."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request, Response

from services.scoring.access import (
    API_PREFIX,
    CallerWithReadAccess,
    DataReporterCommandRequest,
    get_visible_organisations,
    require_organisation_access,
    require_visible_evaluation,
)
from services.scoring.aggregates import load_evaluation, load_organisation
from services.scoring.edition.adopted import load_scoring_rules_edition, require_scored_sheet_row
from services.scoring.fresh import WAIT_FOR_PROJECTIONS_IF_REQUESTED
from services.scoring.organisation import projections
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.refusals import OrganisationFormHasInvalidValues
from services.scoring.organisation.schemas import (
    FactShown,
    OrganisationResponse,
    build_organisation_response,
    build_required_facts_response,
)
from services.scoring.organisation.standings import CriterionResultFilter
from services.scoring.reporting import commands, handlers
from services.scoring.reporting.effects import SimulatedRowChangeResponse, simulate_reported_data_change
from services.scoring.reporting.handlers import ORGANISATION_PATH, BusinessIdPathParam
from shared.pagination import Cursor, Page, PageSize
from shared.tables.check import TableHasInvalidRows
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.commands import STORABLE_TEXT_PATTERN
from shared.web.etag import format_etag
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.table_uploads import build_cell_errors_response

router = APIRouter(prefix=API_PREFIX + "/evaluations/{evaluation}", tags=["organisations"])


@router.post(
    "/organisations",
    name="report_row",
    status_code=201,
    summary="Report an organisation as one row of the import table",
)
async def report_organisation_data_as_table_row(
    evaluation: UUID,
    request: Request,
    by: DataReporterCommandRequest,
    command: commands.ReportOrganisationDataAsTableRow,
) -> CommandAcceptedResponse:
    try:
        return await by.execute(handlers.report_organisation_data_as_table_row, evaluation, command)
    except TableHasInvalidRows as invalid:
        return build_cell_errors_response(request, OrganisationFormHasInvalidValues(), invalid, "cells")  # type: ignore[return-value]


@router.get(
    "/organisations",
    name="organisations",
    summary="List organisations, optionally those that cost points or lack facts",
    dependencies=[WAIT_FOR_PROJECTIONS_IF_REQUESTED],
)
async def list_organisations(
    evaluation: UUID,
    request: Request,
    caller: CallerWithReadAccess,
    standing: CriterionResultFilter | None = None,
    row: str | None = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
    set_aside: Annotated[bool, Query(description="Only those with reports overruled by a settlement")] = False,
    named: Annotated[
        str, Query(max_length=200, pattern=STORABLE_TEXT_PATTERN, description="A part of the name or BIN")
    ] = "",
) -> Page[projections.OrganisationListItem]:
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    own_bins = get_visible_organisations(caller, aggregate.body)
    pool, edition = work.store.pool, await load_scoring_rules_edition(work, aggregate.edition)
    require_scored_sheet_row(edition, aggregate.part, row)
    filters = projections.OrganisationFilter(own_bins, standing, row, set_aside, named)
    return await projections.list_organisations(
        pool, evaluation, edition.get_scored_rows(aggregate.part), filters, cursor, limit
    )


@router.get("/facts", name="facts", summary="List the facts required of every organisation, and who supplies them")
async def list_data_required_for_scoring(
    evaluation: UUID, request: Request, caller: CallerWithReadAccess, language: RequestLanguage
) -> list[FactShown]:
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    get_visible_organisations(caller, aggregate.body)
    return build_required_facts_response(
        await load_scoring_rules_edition(work, aggregate.edition), aggregate.part, aggregate.period, language
    )


@router.get(
    ORGANISATION_PATH, name="one", summary="Get an organisation: its facts, its standing in each row and its history"
)
async def get_organisation(
    evaluation: UUID,
    bin: BusinessIdPathParam,
    request: Request,
    response: Response,
    caller: CallerWithReadAccess,
    language: RequestLanguage,
) -> OrganisationResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    require_organisation_access(caller, aggregate.body, bin)
    organisation = await load_organisation(work, evaluation, bin)
    history = await work.store.read_stream(ManagedOrganisation.create_id(evaluation, bin))
    response.headers["ETag"] = format_etag(organisation.version)
    edition = await load_scoring_rules_edition(work, aggregate.edition)
    compared_rows = await projections.find_criteria_needing_last_year_data(
        work.store.pool, evaluation, edition.get_scored_rows(aggregate.part)
    )
    return build_organisation_response(organisation, edition, history, compared_rows, language)


@router.post(
    f"{ORGANISATION_PATH}/effects",
    name="suppose",
    summary="Simulate how a changed fact would affect the sheet",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def preview_score_change(
    evaluation: UUID,
    bin: BusinessIdPathParam,
    request: Request,
    caller: CallerWithReadAccess,
    command: commands.SimulateReportedDataChange,
) -> list[SimulatedRowChangeResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    require_visible_evaluation(caller, (await load_evaluation(work, evaluation)).body)
    return await simulate_reported_data_change(work, evaluation, bin, command)
