"""The checklist for the turn of the year, which the head and the operator share."""

import asyncio
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from starlette.responses import Response

from services.portal.api_types import ExpiringBenefitCounts, NewYearMoney, YearRulesResponse
from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext

JANUARY, DECEMBER = 1, 12
CHECKLIST_ROLES = {"head", "operator"}


class Line(NamedTuple):
    """`role` must act. `href` leads to the form, or to what the user may see of it, if anything."""

    title: str
    detail: str
    role: str
    href: str | None
    is_open: bool


class Checklist(NamedTuple):
    """`year` is the new year. `is_complete` is false while a service does not answer."""

    year: int
    lines: list[Line]
    is_complete: bool


async def checklist_page(visit: PortalRequestContext) -> Response:
    await visit.api.read("/api/intake/v1/accounts/me")  # Any response tells the legal date.
    if CHECKLIST_ROLES.isdisjoint(visit.roles):
        return visit.redirect("/")
    return visit.render_page("offices/new_year/checklist.html", checklist=await _fetch_checklist(visit))


async def fetch_checklist_in_season(visit: PortalRequestContext) -> Checklist | None:
    """Return the checklist for a start page: in December, and in January while a line is open. Call it after a read."""
    month = date.fromisoformat(visit.api.today).month if visit.api.now else None
    if month not in (DECEMBER, JANUARY) or CHECKLIST_ROLES.isdisjoint(visit.roles):
        return None
    checklist = await _fetch_checklist(visit)
    is_wanted = any(line.is_open or month == DECEMBER for line in checklist.lines)
    return checklist if is_wanted else None


async def _fetch_checklist(visit: PortalRequestContext) -> Checklist:
    today, read = date.fromisoformat(visit.api.today), visit.api.read
    year = today.year if today.month == JANUARY else today.year + 1
    since, until = f"{year - 1}-12-01", f"{year}-01-31"
    rules, money, expiring = await asyncio.gather(
        none_if_refused_or_down(read("/api/intake/v1/new-year/{year}", year=year)),
        none_if_refused_or_down(read("/api/commission/v1/new-year/{year}", year=year)),
        none_if_refused_or_down(read("/api/notification/v1/expiring-benefits", since=since, until=until)),
    )
    lines = [
        *(_iter_operators_lines(visit, rules, year) if rules else ()),
        *(_iter_budget_lines(visit, money, year) if money else ()),
        *(_build_expiring_line(visit, counts, {"since": since, "until": until}) for counts in expiring or ()),
        *(_iter_payment_lines(visit, money, year) if money else ()),
    ]
    return Checklist(year, lines, None not in (rules, money, expiring))


def _iter_operators_lines(visit: PortalRequestContext, rules: YearRulesResponse, year: int) -> Iterator[Line]:
    say = visit.build_formatter()
    for figure in rules["figures"]:
        name, tenge = say.capitalise_first_letter(figure["title"]), figure["tenge"]
        form = f"/services/{figure['procedure']}/set-figure?{urlencode({'item': figure['code'], 'since': figure['since']})}"
        yield Line(
            f"{name}, {year}: {say.format_tenge(tenge) if tenge else say.translate('new-year-not-entered')}",
            figure["provider_title"],
            "operator",
            form if "operator" in visit.roles else None,
            is_open=not tenge,
        )
    for calendar in rules["calendars"]:
        is_open = not calendar["is_confirmed"]
        title = say.translate("calendar-unconfirmed" if is_open else "calendar-confirmed", year)
        detail = say.translate("calendar-unconfirmed-how") if is_open else ""
        yield Line(title, detail, "operator", f"/calendars/{calendar['name']}/{year}", is_open)


def _iter_budget_lines(visit: PortalRequestContext, money: NewYearMoney, year: int) -> Iterator[Line]:
    say = visit.build_formatter()
    for budget in money["budgets"]:
        page, is_open = f"/budgets/{budget['provider']}", budget["is_required"] and not budget["is_set"]
        name = (
            "new-year-budget-set" if budget["is_set"] else "budget-missing" if is_open else "new-year-budget-optional"
        )
        has_form = visit.holds_role("head", budget["provider"]) and not budget["is_set"]
        href = f"{page}/set-budget?item={year}" if has_form else page
        yield Line(say.translate(name, year), budget["short_title"], "head", href, is_open)


def _build_expiring_line(visit: PortalRequestContext, counts: ExpiringBenefitCounts, period: dict[str, str]) -> Line:
    return Line(
        visit.build_formatter().translate("new-year-expiring", counts["total"], counts["not_applied"]),
        counts["title"],
        "chancellery",
        f"/expiring/{counts['provider']}?{urlencode(period)}" if counts["provider"] in visit.provider_codes else None,
        is_open=counts["not_applied"] > 0,
    )


def _iter_payment_lines(visit: PortalRequestContext, money: NewYearMoney, year: int) -> Iterator[Line]:
    say = visit.build_formatter()
    for payer in money["payments"]:
        counts = {"benefits": payer["benefits"], "held": payer["held"], "contracts": payer["contracts"]}
        parts = [say.translate(f"new-year-open-{name}", count, year - 1) for name, count in counts.items() if count]
        title = say.capitalise_first_letter("; ".join(parts) or say.translate("new-year-all-paid", year - 1))
        href = f"/payments/{payer['provider']}" if payer["provider"] in visit.provider_codes else None
        yield Line(title, payer["short_title"], "executor", href, is_open=bool(parts))
