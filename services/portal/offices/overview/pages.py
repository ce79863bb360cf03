"""The overview of an office for its head, and the public statistics page.

Every number on the overview links to the register of applications, filtered to exactly the cases that it counts.
"""

import asyncio
from collections.abc import Mapping
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from typing import TypedDict
from urllib.parse import urlencode

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH
from services.portal.api_types import CallGrantTotals, RegisterReportResponse
from services.portal.current_work import QUEUE_TABS, fetch_current_work
from services.portal.formatting import DEFAULT_TIME_ZONE
from services.portal.offices.new_year.checklist import fetch_checklist_in_season
from services.portal.offices.overview.benefits import BENEFIT_FIGURES, add_benefit_sheet, fetch_benefit_sums
from services.portal.offices.overview.chart import CASE_OUTCOMES_IN_CHART, build_chart
from services.portal.offices.overview.periods import Period, list_preset_periods, parse_period
from services.portal.outages import none_if_refused_or_down
from services.portal.payments.benefit_reviews import count_benefit_reviews
from services.portal.regulations.diagrams.load import fetch_public_service_workload
from services.portal.visit import FILE_RESPONSE_HEADERS, PageRoute, PortalRequestContext

REPORT_FILTER_NAMES = ("from", "to", "by", "provider")


class OwnWork(TypedDict):
    """`tasks` is None if the work queue is not available. `escalated` counts other people's overdue tasks."""

    tasks: int | None
    late: int
    escalated: int
    today: int


async def overview_page(visit: PortalRequestContext) -> Response:
    query = visit.request.query_params
    scope = {"provider": query["provider"]} if query.get("provider") else {}
    part = query["part"] if query.get("part") in ("delays", "reports") else "now"
    running = await visit.api.read("/api/intake/v1/register/report", **scope, outcome="running")
    today = datetime.fromisoformat(visit.api.now or "").astimezone(DEFAULT_TIME_ZONE).date()
    period, is_period_invalid = _choose_period(query, today)
    by = "ended" if query.get("by") == "ended" else "received"

    async def fetch_tab() -> dict[str, object]:
        if part == "reports":
            return {"benefits": await fetch_benefit_sums(visit, scope | period.filters)}
        return await _fetch_urgent_work_and_budgets(visit, scope, today, running) if part == "now" else {}

    received, ended, tab = await asyncio.gather(
        visit.api.read("/api/intake/v1/register/report", **scope, **period.filters),
        visit.api.read("/api/intake/v1/register/report", **scope, **period.filters, by="ended"),
        fetch_tab(),
    )
    if part == "delays":
        tab["load"] = await fetch_public_service_workload(visit, scope, (running, received, ended))
    report = ended if by == "ended" else received
    return visit.render_page(
        "offices/overview/overview.html",
        422 if is_period_invalid else 200,
        running=running,
        part=part,
        benefit_period=period.widen_to_months(),
        benefit_figures=BENEFIT_FIGURES,
        period=period,
        presets=list_preset_periods(today),
        is_period_invalid=is_period_invalid,
        by=by,
        report=report,
        ended=ended["totals"],
        scope=scope,
        outcomes=CASE_OUTCOMES_IN_CHART,
        chart=build_chart(report, period, today, visit.language) if part == "now" and report["by_week"] else None,
        link_rows=partial(_build_filtered_case_list_url, scope),
        **tab,
    )


async def _fetch_urgent_work_and_budgets(
    visit: PortalRequestContext, scope: Mapping[str, str], today: date, running: RegisterReportResponse
) -> dict[str, object]:
    unanswered, complaints, payers, own_work, reviews = await asyncio.gather(
        visit.api.read("/api/intake/v1/register/counts", **scope, unanswered="true"),
        visit.api.read("/api/intake/v1/register/complaints/overdue", **scope),
        none_if_refused_or_down(visit.api.read("/api/commission/v1/payments")),
        _count_users_own_tasks(visit),
        count_benefit_reviews(visit),
    )
    own_payers = [payer for payer in payers or () if payer["provider"] == scope.get("provider", payer["provider"])]
    calls, grant_budgets, checklist, budgets = await asyncio.gather(
        _fetch_grant_totals(visit, scope),
        _fetch_grant_budgets(visit, scope),
        fetch_checklist_in_season(visit),
        asyncio.gather(*(_fetch_budget(visit, payer["provider"], today, running) for payer in own_payers)),
    )
    return {
        "unanswered": unanswered["all"],
        "overdue_complaints": complaints["count"],
        "own_work": own_work,
        "reviews": reviews,
        "calls": calls,
        "payers": own_payers,
        "budgets": [*filter(None, budgets), *grant_budgets],
        "checklist": checklist,
    }


async def _fetch_grant_totals(visit: PortalRequestContext, scope: Mapping[str, str]) -> list[CallGrantTotals]:
    """Return the latest call that has grants, and the earlier ones whose grants are not all closed."""
    if visit.lacks_feature("grants"):
        return []
    found = await none_if_refused_or_down(visit.api.read("/api/commission/v1/grant-totals")) or []
    calls = [call for call in found if call["provider"] == scope.get("provider", call["provider"])]
    return [
        call
        for call in calls
        if call is calls[0] or any(total["count"] for total in call["totals"] if total["stage"] != "closed")
    ]


def _choose_period(query: Mapping[str, str], today: date) -> tuple[Period, bool]:
    """Return the period, and whether the requested one was invalid."""
    try:
        return parse_period(query, today), False
    except ValueError:
        return Period.around(today, 1), True


def _build_filtered_case_list_url(*filters: Mapping[str, str], **more_filters: str) -> str:
    """Return the URL of the register of applications with these filters. A later value for a filter overrides an earlier one."""
    return "/cases?" + urlencode({name: value for part in (*filters, more_filters) for name, value in part.items()})


async def _count_users_own_tasks(visit: PortalRequestContext) -> OwnWork | None:
    """Return None if the user has no work queue."""
    if not visit.has_work_queue:
        return None
    work = await fetch_current_work(visit)
    if (queue := work.queue) is None or not work.is_complete:
        return {"tasks": None, "late": 0, "escalated": 0, "today": 0}
    own = queue["own"]
    escalated = work.count_escalated_beside_queue()
    return {
        "tasks": own["all"] + work.count_beside_queue(QUEUE_TABS["all"]) - escalated,
        "late": own["late"] + work.count_beside_queue(QUEUE_TABS["overdue"]) - escalated,
        "escalated": queue["counts"]["all"] - own["all"] + escalated,
        "today": own["today"] + work.count_beside_queue(QUEUE_TABS["today"]),
    }


async def _fetch_budget(
    visit: PortalRequestContext, provider: str, today: date, running: RegisterReportResponse
) -> dict[str, object] | None:
    """Fetch a provider's budget for this year.

    If no budget is set, return an entry without amounts if the user may set one, and None otherwise.
    """
    read, year = visit.api.read, str(today.year)
    if (
        payments := await none_if_refused_or_down(read("/api/commission/v1/payments/{provider}", provider=provider))
    ) is None:
        return None
    entry: dict[str, object] = {
        "provider": provider,
        "short_title": payments["short_title"],
        "year": year,
        "amounts": None,
    }
    if amounts := payments["budgets"].get(year):
        proposed = next((line["proposed"] for line in running["by_provider"] if line["key"] == provider), None) or "0"
        after_decisions = Decimal(amounts["left"]) - Decimal(proposed)
        return entry | {"amounts": {**amounts, "proposed": proposed, "after_decisions": str(after_decisions)}}
    commands = (
        await none_if_refused_or_down(read("/api/commission/v1/payments/{provider}/commands", provider=provider)) or []
    )
    return entry if any(c["name"] == "set-budget" and c["item"] == year for c in commands) else None


async def _fetch_grant_budgets(visit: PortalRequestContext, scope: Mapping[str, str]) -> list[dict[str, object]]:
    """Fetch this year's budgets of the service providers whose commissions award money grants.

    Such a budget is optional, so a provider that has set none is left out.
    """
    entries: list[dict[str, object]] = []
    for holder in await none_if_refused_or_down(visit.api.read("/api/commission/v1/budgets")) or ():
        this_year, provider = holder["years"][0], holder["provider"]
        amounts = this_year["amounts"]
        if amounts and not holder["is_required"] and provider == scope.get("provider", provider):
            shown = {**amounts, "proposed": amounts["earmarked"], "after_decisions": amounts["available"]}
            entries.append({**holder, "year": str(this_year["year"]), "amounts": shown, "is_for_grants": True})
    return entries


async def download_report(visit: PortalRequestContext) -> Response:
    query = visit.request.query_params
    filters = {name: query[name] for name in REPORT_FILTER_NAMES if query.get(name)}
    report, benefits = await asyncio.gather(
        visit.api.send_request("GET", f"{INTAKE_API_PATH}/register/report/export", params=filters),
        fetch_benefit_sums(visit, {name: value for name, value in filters.items() if name != "by"}),
    )
    content = report.content
    if benefits and benefits["lines"]:
        content = await asyncio.to_thread(add_benefit_sheet, content, benefits, visit.build_formatter())
    headers = FILE_RESPONSE_HEADERS | {"Content-Disposition": report.headers["content-disposition"]}
    return Response(content, headers=headers, media_type=report.headers["content-type"])


async def statistics_page(visit: PortalRequestContext) -> Response:
    query = visit.request.query_params
    found = await visit.api.read("/api/intake/v1/statistics", provider=query.get("provider"), year=query.get("year"))
    return visit.render_page("offices/overview/statistics.html", found=found)


ROUTES: tuple[PageRoute, ...] = (
    ("/overview", overview_page, ()),
    ("/overview/report.xlsx", download_report, ()),
    ("/statistics", statistics_page, ()),
)
