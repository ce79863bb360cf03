"""The auditor's page of the security log, merged from all services."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta

from starlette.responses import Response

from services.portal.api_client import ALL_SERVICES, ApiError
from services.portal.api_types import QueryValue, SecurityLogItem
from services.portal.formatting import DEFAULT_TIME_ZONE
from services.portal.identity.logs.merged_pages import merge_newest_first
from services.portal.visit import PortalRequestContext
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT

ENTRIES_PER_PAGE = 20
ACCOUNT_NAMES_PER_REQUEST = 200
FILTER_NAMES = ("person", "kind", "since", "until")
ENTRY_KINDS_BY_FILTER_OPTION = {
    "roles": ("role-granted", "role-revoked", "seat-granted", "seat-revoked"),
    "credentials": (
        "code-issued",
        "password-set",
        "password-voided",
        "second-factor-set",
        "second-factor-removed",
        "code-requested",
        "password-extended",
    ),
    "details": ("name-requested", "name-changed", "address-changed"),
    "policies": ("policy-on", "policy-off"),
    "agencies": ("agency-added", "agency-changed", "agency-renewed", "agency-resumed", "agency-ended"),
    "logins": ("login", "logout", "session-ended"),
    "failures": ("login-failed", "locked-out"),
    "refusals": ("access-refused", "refusals-omitted"),
    "erasures": ("account-erased",),
}
"""The choices of the page's filter, each with the kinds of entries that it shows."""
COMMAND_LINE_ACCOUNT_ID = str(SERVER_TOKEN_ACCOUNT)


async def security_log_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        return await _redirect_to_filtered_log(visit)
    filters = _read_filters(visit.request.query_params)
    try:
        params = _build_api_params(filters) | {"cursor": visit.request.query_params.get("from")}
    except ValueError, OverflowError:
        return await _render_security_log(visit, filters, 422, problem=visit.build_portal_error("log-period-wrong"))
    pages = await asyncio.gather(
        *(
            visit.api.read("/api/{service}/v1/security-log", service=service, **params, limit=ENTRIES_PER_PAGE)
            for service in ALL_SERVICES
        )
    )
    entries, cursor = merge_newest_first(pages, ENTRIES_PER_PAGE)
    return await _render_security_log(visit, filters, entries=entries, next=cursor)


async def fetch_account_labels(visit: PortalRequestContext, accounts: Iterable[str | None]) -> dict[str, str]:
    """Return a label for each account id: the name of an official, or the first characters of a citizen's account id.

    Citizens are not named, because reading a citizen's name is itself recorded as an access to their data.
    """
    ids = sorted({account for account in accounts if account})
    labels = {account: f"{visit.translate('log-citizen')} {account[:8]}" for account in ids}
    for start in range(0, len(ids), ACCOUNT_NAMES_PER_REQUEST):
        found = await visit.api.read("/api/intake/v1/officials/names", account=ids[start:][:ACCOUNT_NAMES_PER_REQUEST])
        labels |= {official["account"]: official["name"] for official in found}
    return labels | {COMMAND_LINE_ACCOUNT_ID: visit.translate("log-command-line")}


async def _redirect_to_filtered_log(visit: PortalRequestContext) -> Response:
    """Redirect to the filtered log. The form is sent by POST, so that a name or an IIN never appears in a URL."""
    form = await visit.read_form()
    filters, who = _read_filters(form), form.get("who", "").strip()
    if not who:
        return visit.redirect("/audit/log", **filters)
    try:
        found = await visit.api.post("/api/intake/v1/accounts/searches", json={"who": who})
    except ApiError as problem:
        if problem.status != 422:
            raise
        return await _render_security_log(visit, filters, 422, who=who, problem=visit.describe_error(problem))
    if len(people := found["items"]) == 1:
        return visit.redirect("/audit/log", **filters | {"person": people[0]["account"]})
    return await _render_security_log(visit, filters, who=who, people=people)


async def _render_security_log(
    visit: PortalRequestContext,
    filters: Mapping[str, str],
    status: int = 200,
    entries: Sequence[SecurityLogItem] = (),
    **values: object,
) -> Response:
    accounts = [account for entry in entries for account in (entry["actor"], entry["subject"])]
    labels, all_agencies = await asyncio.gather(
        fetch_account_labels(visit, [filters.get("person"), *accounts]), visit.api.read("/api/intake/v1/agencies")
    )
    agencies = {agency["account"]: agency for agency in all_agencies}
    labels |= {account: agency["title"] for account, agency in agencies.items()}
    values |= {"choices": ENTRY_KINDS_BY_FILTER_OPTION, "command_line": COMMAND_LINE_ACCOUNT_ID, "agencies": agencies}
    return visit.render_page(
        "identity/logs/security_log.html", status, filters=filters, labels=labels, entries=entries, **values
    )


def _read_filters(values: Mapping[str, str]) -> dict[str, str]:
    return {name: values[name] for name in FILTER_NAMES if values.get(name)}


def _build_api_params(filters: Mapping[str, str]) -> dict[str, QueryValue]:
    """Convert the page's filters to API parameters. The period includes both end dates. Raises ValueError if it is invalid."""
    since, until = (date.fromisoformat(filters[name]) if name in filters else None for name in ("since", "until"))
    if since and until and until < since:
        raise ValueError("the period ends before it begins")
    return {
        "account": filters.get("person"),
        "kind": ENTRY_KINDS_BY_FILTER_OPTION.get(filters.get("kind", "")),
        "since": _format_start_of_day(since) if since else None,
        "until": _format_start_of_day(until + timedelta(days=1)) if until else None,
    }


def _format_start_of_day(day: date) -> str:
    return datetime.combine(day, time(), DEFAULT_TIME_ZONE).astimezone(UTC).isoformat()
