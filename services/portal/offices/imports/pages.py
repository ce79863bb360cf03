"""The pages on which an office moves in: the upload with its preview, the list of imports, and one import."""

import asyncio
from decimal import Decimal
from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError, encode_path_segment
from services.portal.api_types import TablePreview
from services.portal.downloads import DOWNLOAD_TIMEOUT_SECONDS
from services.portal.offices.imports.table_form import (
    Matching,
    SentTable,
    build_choice_name,
    get_column_key,
    group_problems,
    read_sent_table,
)
from services.portal.outages import none_if_service_down
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

STATUSES_OF_YEAR_WITHOUT_BUDGET = (404, 422)
CODES_THAT_NEED_A_NEW_PREVIEW = ("preview-is-outdated", "import-has-wrong-rows", "nothing-new-to-import", "key-reused")


class BudgetLine(NamedTuple):
    """What an import takes from a year's budget. `available` is None if the year has no budget."""

    year: int
    sum: Decimal
    available: Decimal | None


async def imports_page(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await _render_imports(visit)
    form = await visit.request.form()
    table = await read_sent_table(form)
    try:
        table = await _drop_outdated_answers(visit, table)
        if "confirm" in form:
            if table.matching != form.get("matching") and (await _fetch_preview(visit, table))["unanswered"]:
                return await _render_preview(visit, table, 409)
            return await _confirm_table(visit, table, str(form["confirm"]), str(form.get("key", "")))
        show, _, page = str(form.get("view") or f"{form.get('show', 'all')} {form.get('page', 1)}").partition(" ")
        return await _render_preview(visit, table, show=show, page=page)
    except ApiError as problem:
        if problem.status == 401:
            raise
        if problem.status == 413:
            return await _render_imports(visit, 413, problem=visit.build_portal_error("import-too-large"))
        return await _render_imports(visit, problem.status, problem=visit.describe_error(problem))


async def _render_imports(visit: PortalRequestContext, status: int = 200, **values: object) -> Response:
    provider = visit.request.path_params["provider"]
    imports = await visit.api.read("/api/intake/v1/providers/{provider}/imports", provider=provider)
    return visit.render_page("offices/imports/imports.html", status, provider=provider, imports=imports, **values)


async def _fetch_preview(
    visit: PortalRequestContext, table: SentTable, show: str = "all", page: str = "1"
) -> TablePreview:
    return await visit.api.post(
        "/api/intake/v1/providers/{provider}/imports/tables/checks",
        provider=visit.request.path_params["provider"],
        files={"file": (table.name, table.content)},
        data={"matching": table.matching, "show": show, "page": page},
        timeout=DOWNLOAD_TIMEOUT_SECONDS,
    )


async def _drop_outdated_answers(visit: PortalRequestContext, table: SentTable) -> SentTable:
    """An answer to a whole question must not cover a text that only the corrected file has."""
    matching = Matching.model_validate_json(table.matching)
    if not (table.replaced and (matching.answers or matching.sheets)):
        return table
    before = await _fetch_preview(visit, table._replace(content=table.replaced))
    digests = {question["id"]: question["digest"] for question in before["questions"]}
    for question in (await _fetch_preview(visit, table))["questions"]:
        if question["digest"] != digests.get(question["id"]):
            matching.answers.pop(question["id"], None)
            matching.reopened.append(question["id"])
    return table._replace(matching=matching.model_dump_json())


async def _render_preview(
    visit: PortalRequestContext,
    table: SentTable,
    status: int = 200,
    *,
    show: str = "all",
    page: str = "1",
    **values: object,
) -> Response:
    preview = await _fetch_preview(visit, table, show, page)
    values |= {"problems": group_problems(preview["problems"]), "warnings": group_problems(preview["warnings"])}
    values["total"] = {
        "paid": str(sum(Decimal(one["paid"]) for one in preview["totals"])),
        "due": str(sum(Decimal(one["due"]) for one in preview["totals"])),
    }
    values["show"] = show
    values["problem_by_row"] = {
        (one["sheet"], one["row"]): one for one in preview["problems"] if not one.get("is_question")
    }
    lines = (_fetch_budget_line(visit, one["year"], one["sum"]) for one in preview["budgets"])
    values["budgets"] = list(filter(None, await asyncio.gather(*map(none_if_service_down, lines))))
    return visit.render_page(
        "offices/imports/preview.html",
        status,
        preview=preview,
        table=table,
        choice_name=build_choice_name,
        column_key=get_column_key,
        **values,
    )


async def _fetch_budget_line(visit: PortalRequestContext, year: int, taken: str) -> BudgetLine:
    provider = visit.request.path_params["provider"]
    try:
        budget = await visit.api.read("/api/commission/v1/budgets/{provider}/{year}", provider=provider, year=year)
    except ApiError as problem:
        if problem.status not in STATUSES_OF_YEAR_WITHOUT_BUDGET:
            raise
        return BudgetLine(year, Decimal(taken), None)
    return BudgetLine(year, Decimal(taken), Decimal(budget["available"]))


async def _confirm_table(visit: PortalRequestContext, table: SentTable, digest: str, key: str) -> Response:
    provider = visit.request.path_params["provider"]
    try:
        started = await visit.api.post(
            "/api/intake/v1/providers/{provider}/imports/tables",
            provider=provider,
            headers={"Idempotency-Key": key},
            files={"file": (table.name, table.content)},
            data={"matching": table.matching, "digest": digest},
            timeout=DOWNLOAD_TIMEOUT_SECONDS,
        )
    except ApiError as problem:
        if problem.details.get("code") not in CODES_THAT_NEED_A_NEW_PREVIEW:
            raise
        return await _render_preview(visit, table, problem.status, problem=visit.describe_error(problem))
    return visit.redirect(f"/imports/{provider}/{started['id']}")


async def download_import_template(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(f"{_get_provider_path(visit)}/imports/tables/template.xlsx")


async def import_page(visit: PortalRequestContext) -> Response:
    """Show an import's progress and rows, and handle the reversal of a spending and a second official's decisions."""
    if visit.request.method != "POST":
        return await _render_import(visit)
    form, provider_path = await visit.read_form(), _get_provider_path(visit)
    if "spending" in form:
        path, body = f"spendings/{encode_path_segment(form['spending'])}/reversal", {"reason": form.get("reason", "")}
    else:
        decision = "approval" if "approve" in form else "rejection"
        reversal = f"/reversals/{encode_path_segment(form['reversal'])}" if "reversal" in form else ""
        path, body = f"imports/{visit.request.path_params['key']}{reversal}/{decision}", {}
    try:
        await visit.api.send_command("POST", f"{provider_path}/{path}", form.get("key", ""), json=body)
    except ApiError as problem:
        if problem.status == 401:
            raise
        return await _render_import(visit, problem.status, problem=visit.describe_error(problem), sent=form)
    page = visit.request.query_params.get("page", "1")
    return visit.redirect_with_message(visit.translate("import-recorded"), visit.request.url.path, page=page)


async def _render_import(visit: PortalRequestContext, status: int = 200, **values: object) -> Response:
    provider, key = visit.request.path_params["provider"], visit.request.path_params["key"]
    page = visit.request.query_params.get("page") or "1"
    found = await visit.api.read(
        "/api/intake/v1/providers/{provider}/imports/{key}", provider=provider, key=key, page=page
    )
    values |= {"provider": provider, "found": found, "page": page}
    return visit.render_page("offices/imports/import.html", status, **values)


def _get_provider_path(visit: PortalRequestContext) -> str:
    return f"{INTAKE_API_PATH}/providers/{encode_path_segment(visit.request.path_params['provider'])}"


ROUTES: tuple[PageRoute, ...] = (
    ("/imports/{provider}", imports_page, GET_AND_POST),
    ("/imports/{provider}/template.xlsx", download_import_template, ()),
    ("/imports/{provider}/{key:uuid}", import_page, GET_AND_POST),
)
