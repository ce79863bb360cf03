"""The routes with which the head and the auditor read the yearly statement and its entries."""

from collections.abc import AsyncIterator
from datetime import date
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request, Response
from fastapi.exceptions import RequestValidationError
from pydantic import Field
from starlette.responses import StreamingResponse

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.payer import load_payers
from services.commission.benefits.grant_budget.budget_list import load_granting_providers
from services.commission.payments.journal import projections
from services.commission.payments.journal.describing import describe_entries
from services.commission.payments.journal.entries import ACCOUNTS_BY_KIND, FIGURES, Entry, Figure, FigureName
from services.commission.payments.journal.projections import JOURNAL_NAME, JOURNAL_TABLES, EntryFilter
from services.commission.payments.journal.schemas import JournalEntriesPage, JournalEntry, YearlyStatement
from services.commission.payments.journal.statement import StatementScope, build_statement, format_figure
from services.commission.payments.journal.subscription import get_journal
from services.commission.payments.journal.workbook import stream_workbook
from services.commission.payments.oversight.api import HeadOrAuditorCaller
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.identity.tokens import Caller
from shared.pagination import Cursor, PageSize, decode_cursor, encode_cursor
from shared.refusal import DatabaseUnavailable, NotFound
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.read_your_writes import MAX_WAIT_SECONDS, STALE_READ_HEADER

ENTRIES_PER_WORKBOOK_PAGE = 200
WORKBOOK_CONCURRENCY_LIMIT = ConcurrencyLimit(2, retry_after_seconds=10)
HAS_DEAD_LETTERS_SQL = f"select exists(select from held where reader = '{JOURNAL_NAME}' and error is not null)"

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/payments/{provider}", tags=["payments"])
Year = Annotated[int | None, Query(ge=1900, le=2200, description="The budget's year; by default the current one")]
Code = Annotated[str, Field(max_length=200, pattern=r"^[\w/.-]*$")]
"""The length is not in the pattern: with a counted `\\w`, each compiled copy of it takes 10 MB."""
CursorPosition = Annotated[int, Field(ge=0, lt=2**63)]


@router.get("/statement", summary="The yearly statement: what was granted, sent, paid, returned, owed and repaid")
async def get_statement(
    provider: str,
    request: Request,
    response: Response,
    caller: HeadOrAuditorCaller,
    language: RequestLanguage,
    year: Year = None,
) -> YearlyStatement:
    scope = await _open_statement(request, response, caller, provider, year)
    statement = await build_statement(
        scope, await projections.load_totals(scope.store.pool, provider, scope.year), language
    )
    await log_data_access(request, caller, {chain.application for chain in statement.unsettled})
    return statement


@router.get("/statement/entries", summary="The journal's entries behind one figure of the yearly statement")
async def list_statement_entries(
    provider: str,
    request: Request,
    response: Response,
    caller: HeadOrAuditorCaller,
    language: RequestLanguage,
    figure: FigureName = "committed",
    year: Year = None,
    procedure: Annotated[Code | None, Query(description="Only one line of `benefits`")] = None,
    benefit: Annotated[Code, Query(description="Needs `procedure`")] = "",
    month: Annotated[date | None, Query(lt=date(2200, 1, 1), description="Any day of the wanted month")] = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> JournalEntriesPage:
    scope = await _open_statement(request, response, caller, provider, year)
    if benefit and not procedure:
        raise RequestValidationError([{"type": "missing", "loc": ("query", "procedure"), "msg": "Field required"}])
    line = (procedure, benefit) if procedure else None
    wanted = EntryFilter(provider, scope.year, FIGURES[figure], line, month and month.replace(day=1))
    after = decode_cursor(cursor, tuple[date, CursorPosition, UUID]) if cursor else None
    entries = await projections.load_entries(scope.store.pool, wanted, after, limit + 1)
    totals = await projections.load_totals(scope.store.pool, provider, scope.year)
    selected = (t for t in totals if line in (None, (t.procedure, t.benefit)) and wanted.month in (None, t.month))
    return JournalEntriesPage(
        items=await _describe_and_log(request, caller, entries[:limit], wanted.figure, language),
        next=encode_cursor(*projections.get_sort_key(entries[limit - 1])) if len(entries) > limit else None,
        total=format_figure(figure, selected),
        is_behind=scope.is_behind,
    )


@router.get(
    "/statement.xlsx",
    summary="The yearly statement with all its entries, as a workbook",
    response_class=Response,
    responses={200: {"content": {XLSX_MEDIA_TYPE: {}}}},
    dependencies=[Depends(WORKBOOK_CONCURRENCY_LIMIT)],
)
async def download_statement(
    provider: str,
    request: Request,
    response: Response,
    caller: HeadOrAuditorCaller,
    language: RequestLanguage,
    year: Year = None,
) -> Response:
    scope = await _open_statement(request, response, caller, provider, year)
    wanted = EntryFilter(provider, scope.year, Figure(dict.fromkeys(ACCOUNTS_BY_KIND, 1)))

    async def iter_pages() -> AsyncIterator[tuple[list[Entry], list[JournalEntry]]]:
        after = None
        while entries := await projections.load_entries(scope.store.pool, wanted, after, ENTRIES_PER_WORKBOOK_PAGE):
            yield entries, await _describe_and_log(request, caller, entries, wanted.figure, language)
            after = projections.get_sort_key(entries[-1])

    headers = {"Content-Disposition": f"attachment; filename=statement-{scope.year}.xlsx", **response.headers}
    return StreamingResponse(stream_workbook(scope, iter_pages(), language), 200, headers, XLSX_MEDIA_TYPE)


async def _open_statement(
    request: Request, response: Response, caller: Caller, provider: str, year: int | None
) -> StatementScope:
    """Check the access, and wait briefly for the journal. Raises NotFound if the provider grants no money."""
    require_may_read_case_part(caller, CasePart.PAYMENT_REVIEW, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    if not (payer := (await load_payers(work)).get(provider) or (await load_granting_providers(work)).get(provider)):
        raise NotFound
    is_behind = await wait_for_journal(request, response, MAX_WAIT_SECONDS)
    this_year = work.now.astimezone(payer.zone).year
    return StatementScope(work.store, provider, payer.title, year or this_year, this_year, is_behind)


async def wait_for_journal(request: Request, response: Response, timeout_seconds: float) -> bool:
    """Return whether the journal is still behind the events. Raises DatabaseUnavailable if it has no tables yet."""
    node = get_service_node(request)
    if await get_journal(node).wait_until_current(timeout_seconds):
        return bool(await node.store.pool.fetchval(HAS_DEAD_LETTERS_SQL))
    if not await JOURNAL_TABLES.exist(node.store):
        raise DatabaseUnavailable
    response.headers[STALE_READ_HEADER] = "true"
    return True


async def _describe_and_log(
    request: Request, caller: Caller, entries: list[Entry], figure: Figure, language: Language
) -> list[JournalEntry]:
    described = await describe_entries(await begin_unit_of_work_for_reading(request, caller), entries, figure, language)
    await log_data_access(request, caller, {entry.application for entry in described if entry.application})
    return described
