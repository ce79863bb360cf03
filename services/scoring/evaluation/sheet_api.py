"""HTTP routes for evaluation sheets as JSON, documents and charts, and for rankings and comparisons of periods."""

import asyncio
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request, Response

from services.scoring.access import (
    API_PREFIX,
    REQUIRE_FULL_EVALUATION_ACCESS,
    REQUIRE_SCORING_READ_ROLE,
    CallerWithFullEvaluationAccess,
    require_state_body_access,
    require_visible_evaluation,
)
from services.scoring.aggregates import load_evaluation
from services.scoring.edition.adopted import load_scoring_rules_edition
from services.scoring.evaluation import projections
from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.handlers import get_sheet_part_titles as known_parts
from services.scoring.evaluation.handlers import require_known_sheet_part
from services.scoring.evaluation.sheet_schemas import (
    EvaluationSheetResponse,
    SheetPartDropdownOption,
    build_blank_printable_evaluation_sheet,
    build_evaluation_part_dropdown_option,
    build_evaluation_sheet_response,
    build_printable_evaluation_sheet,
)
from services.scoring.papers.charts import YearlyTotalScore, render_points_chart, render_yearly_scores_chart
from services.scoring.papers.form import PrintableSheet
from services.scoring.papers.page import render_sheet_html_page
from services.scoring.papers.pdf import render_pdf
from services.scoring.papers.workbook import render_workbook
from shared.documents.seal import add_system_signature_to_pdf
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.documents import get_seal_secret, issues_specimens
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

SVG_MEDIA_TYPE = "image/svg+xml"
SVG_CONTENT_TYPE = f"{SVG_MEDIA_TYPE}; charset=utf-8"
EVALUATION_SHEET_URL_PATH = "/evaluations/{evaluation}/sheet"
ALL_SHEET_PARTS_URL_PATH = "/evaluations/{evaluation}/whole-sheet"

VersionQuery = Annotated[int | None, Query(ge=1, le=10_000, description="Approved version; default: the current sheet")]
LanguageQuery = Annotated[Language | None, Query(description="Language of the document; default: the caller's")]
YearQuery = Annotated[int | None, Query(ge=1992, le=9998)]
router = APIRouter(prefix=API_PREFIX, tags=["sheets"])


@router.get(
    EVALUATION_SHEET_URL_PATH,
    name="sheet",
    summary="Get the sheet: each row's outcome, points, reason and deciding organisations",
)
async def get_evaluation_sheet(
    evaluation: UUID,
    request: Request,
    caller: CallerWithFullEvaluationAccess,
    language: RequestLanguage,
    number: VersionQuery = None,
) -> EvaluationSheetResponse:
    work, aggregate = await _load_fully_visible_evaluation(request, caller, evaluation)
    return await build_evaluation_sheet_response(work, aggregate, number, language)


@router.get(
    f"{EVALUATION_SHEET_URL_PATH}.xlsx",
    name="as_workbook",
    summary="Download the sheet in the official form as XLSX",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_sheet_part_xlsx(
    evaluation: UUID,
    request: Request,
    caller: CallerWithFullEvaluationAccess,
    number: VersionQuery = None,
    lang: LanguageQuery = None,
) -> Response:
    form = await _load_printable_sheet(request, caller, evaluation, number, lang)
    return _build_download_response(
        await asyncio.to_thread(render_workbook, form), XLSX_MEDIA_TYPE, f"sheet-{evaluation}.xlsx"
    )


@router.get(
    f"{EVALUATION_SHEET_URL_PATH}.pdf",
    name="as_pdf",
    summary="Download the sheet in the official form as PDF",
    response_class=Response,
    responses=describe_file_response("application/pdf"),
)
async def download_sheet_part_pdf(
    evaluation: UUID,
    request: Request,
    caller: CallerWithFullEvaluationAccess,
    number: VersionQuery = None,
    lang: LanguageQuery = None,
) -> Response:
    form = await _load_printable_sheet(request, caller, evaluation, number, lang)
    return _build_download_response(
        await _render_sealed_pdf(request, form),
        "application/pdf",
        f"sheet-{evaluation}.pdf",
    )


@router.get(
    f"{EVALUATION_SHEET_URL_PATH}.html",
    name="as_page",
    summary="Get the sheet as an HTML page, with charts and equivalent tables",
    response_class=Response,
    responses=describe_file_response("text/html"),
)
async def get_evaluation_sheet_html(
    evaluation: UUID,
    request: Request,
    caller: CallerWithFullEvaluationAccess,
    number: VersionQuery = None,
    lang: LanguageQuery = None,
) -> Response:
    form = await _load_printable_sheet(request, caller, evaluation, number, lang)
    _, aggregate = await _load_fully_visible_evaluation(request, caller, evaluation)
    return Response(
        render_sheet_html_page(form, await _load_yearly_total_scores(request, aggregate.body, aggregate.part)),
        media_type="text/html; charset=utf-8",
    )


@router.get(
    f"{ALL_SHEET_PARTS_URL_PATH}.xlsx",
    name="whole_as_workbook",
    summary="Download all parts of the official form as XLSX",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_full_workbook(
    evaluation: UUID, request: Request, caller: CallerWithFullEvaluationAccess, lang: LanguageQuery = None
) -> Response:
    forms = await _load_all_printable_sheet_parts(request, caller, evaluation, lang)
    return _build_download_response(
        await asyncio.to_thread(render_workbook, *forms), XLSX_MEDIA_TYPE, f"whole-sheet-{evaluation}.xlsx"
    )


@router.get(
    f"{ALL_SHEET_PARTS_URL_PATH}.pdf",
    name="whole_as_pdf",
    summary="Download all parts of the official form as PDF",
    response_class=Response,
    responses=describe_file_response("application/pdf"),
)
async def download_full_pdf(
    evaluation: UUID, request: Request, caller: CallerWithFullEvaluationAccess, lang: LanguageQuery = None
) -> Response:
    forms = await _load_all_printable_sheet_parts(request, caller, evaluation, lang)
    return _build_download_response(
        await _render_sealed_pdf(request, *forms),
        "application/pdf",
        f"whole-sheet-{evaluation}.pdf",
    )


@router.get(
    f"{EVALUATION_SHEET_URL_PATH}/points.svg",
    name="points",
    summary="Get a chart of the points by criterion",
    response_class=Response,
    responses=describe_file_response(SVG_MEDIA_TYPE),
)
async def get_points_chart(
    evaluation: UUID,
    request: Request,
    caller: CallerWithFullEvaluationAccess,
    number: VersionQuery = None,
    lang: LanguageQuery = None,
) -> Response:
    form = await _load_printable_sheet(request, caller, evaluation, number, lang)
    return Response(await asyncio.to_thread(render_points_chart, form), media_type=SVG_CONTENT_TYPE)


@router.get(
    "/parts",
    name="parts",
    summary="List the parts of the sheet as form options",
    dependencies=[REQUIRE_SCORING_READ_ROLE],
)
async def list_sheet_parts(language: RequestLanguage) -> list[SheetPartDropdownOption]:
    return [build_evaluation_part_dropdown_option(code, language) for code in known_parts()]


@router.get("/comparison", name="comparison", summary="List a body's approved results in one part, by period")
async def get_score_comparison_by_year(
    body: UUID, part: str, request: Request, caller: CallerWithFullEvaluationAccess
) -> list[projections.YearlyEvaluationResult]:
    require_state_body_access(caller, body)
    require_known_sheet_part(part)
    return await projections.list_approved_yearly_results(get_service_node(request).store.pool, body, part)


@router.get(
    "/comparison.svg",
    name="comparison_drawn",
    summary="Get a chart of a body's approved totals by period",
    response_class=Response,
    responses=describe_file_response(SVG_MEDIA_TYPE),
)
async def get_score_comparison_chart(
    body: UUID, part: str, request: Request, caller: CallerWithFullEvaluationAccess, lang: LanguageQuery = None
) -> Response:
    require_state_body_access(caller, body)
    require_known_sheet_part(part)
    results = await _load_yearly_total_scores(request, body, part)
    if not results:
        raise NotFound
    return Response(
        await asyncio.to_thread(render_yearly_scores_chart, results, lang or caller.language),
        media_type=SVG_CONTENT_TYPE,
    )


@router.get(
    "/ranking",
    name="ranking",
    summary="Rank the bodies by approved total in one part, for one period or each",
    dependencies=[REQUIRE_FULL_EVALUATION_ACCESS],
)
async def get_state_body_ranking(
    part: str, request: Request, period: YearQuery = None
) -> list[projections.StateBodyRankingItem]:
    """Rank all state bodies by total score. Approved results are public, so state bodies see each other's totals."""
    require_known_sheet_part(part)
    return await projections.rank_state_bodies(get_service_node(request).store.pool, period, part)


async def _load_fully_visible_evaluation(
    request: Request, caller: Caller, evaluation: UUID
) -> tuple[UnitOfWork, Evaluation]:
    """Load an evaluation that the caller may see in full. Raises UnknownEvaluation otherwise."""
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    require_visible_evaluation(caller, aggregate.body)
    return work, aggregate


async def _load_printable_sheet(
    request: Request, caller: Caller, evaluation: UUID, number: int | None, lang: Language | None
) -> PrintableSheet:
    work, aggregate = await _load_fully_visible_evaluation(request, caller, evaluation)
    return await build_printable_evaluation_sheet(work, aggregate, number, lang or caller.language)


async def _load_all_printable_sheet_parts(
    request: Request, caller: Caller, evaluation: UUID, lang: Language | None
) -> list[PrintableSheet]:
    """Return the printable form of every part of the evaluation sheet (annex 2) for this state body and year.

    Parts for which no evaluation was opened are included, without points. Raises UnknownEvaluation.
    """
    work, aggregate = await _load_fully_visible_evaluation(request, caller, evaluation)
    parts, language = (
        (await load_scoring_rules_edition(work, aggregate.edition)).evaluation.scale.parts,
        lang or caller.language,
    )
    evaluations_by_part = {
        p: await work.find_aggregate(
            Evaluation, Evaluation.create_id(Evaluation.derive_id(aggregate.body, aggregate.period, p))
        )
        for p in parts
    }
    return [
        await (
            build_printable_evaluation_sheet(work, part_evaluation, None, language)
            if part_evaluation
            else build_blank_printable_evaluation_sheet(work, aggregate, part, language)
        )
        for part, part_evaluation in evaluations_by_part.items()
    ]


async def _load_yearly_total_scores(request: Request, body: UUID, part: str) -> list[YearlyTotalScore]:
    results = await projections.list_approved_yearly_results(get_service_node(request).store.pool, body, part)
    return [YearlyTotalScore(p.period, p.total, p.max) for p in results]


async def _render_sealed_pdf(request: Request, *forms: PrintableSheet) -> bytes:
    pdf = await asyncio.to_thread(render_pdf, *forms, specimen=issues_specimens(request))
    return add_system_signature_to_pdf(pdf, get_seal_secret(request))


def _build_download_response(content: bytes, media_type: str, name: str) -> Response:
    return Response(content, media_type=media_type, headers={"Content-Disposition": f'attachment; filename="{name}"'})
