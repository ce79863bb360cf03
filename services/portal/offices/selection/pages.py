"""The pages for bulk actions: an official runs one command on several selected cases and sees the results."""

import asyncio
import re
from collections.abc import Mapping
from typing import Any
from uuid import UUID

import httpx
from starlette.responses import Response

from services.portal import session
from services.portal.api_client import ApiError, none_if_forbidden_or_not_found
from services.portal.cases.case import fetch_case_commands, fetch_case_state
from services.portal.command import prepare_command_form
from services.portal.forms import (
    attach_errors_to_fields,
    build_form_fields,
    build_request_body,
    restore_submitted_values,
)
from services.portal.offices.selection.actions import (
    Json,
    SelectedCase,
    list_actions_shared_by_all_cases,
    list_bulk_actions_available_for_some_cases,
    select_commands_allowed_in_bulk,
)
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

MAX_SELECTED_CASES = 50
CASES_FETCHED_AT_ONCE = 3
"""How many selected cases are fetched concurrently. Each takes five API requests, so more would crowd out other users."""
RETURN_URL_PATTERN = re.compile(r"/(cases|work)?(\?[!-~]*)?")
HTTP_STATUSES_THAT_ABORT_BULK_ACTION = (401, 429, 503)
"""A bulk action stops after one of these HTTP statuses, because the remaining cases would fail in the same way."""


async def bulk_action_page(visit: PortalRequestContext) -> Response:
    """Show the form of a bulk action for the selected cases, or run the action on POST.

    Without an action in the URL, the likeliest one is shown. The page links to the other possible actions.
    """
    if visit.request.method == "POST":
        async with visit.request.form() as form:
            return await _run_bulk_action(visit, {name: [str(value) for value in form.getlist(name)] for name in form})
    ids = _read_selected_ids(visit)
    if not 0 < len(ids) <= MAX_SELECTED_CASES:
        error = visit.build_portal_error("selection-too-many" if ids else "selection-empty")
        error["detail"] = error["detail"].format(MAX_SELECTED_CASES)
        return visit.render_page("offices/selection/refused.html", 422, problem=error, back=_get_return_url(visit))
    cases = await _fetch_selected_cases(visit, ids)
    shared, chosen = list_actions_shared_by_all_cases(cases), visit.request.path_params.get("command")
    likely = (a for a in shared if (a["name"] == chosen if chosen else a["is_step"] or a["name"] == "name-executor"))
    action = next(likely, None)
    return visit.render_page(
        "offices/selection/form.html",
        action=action,
        unreadable_count=len(ids) - len(cases),
        cases=[case.label for case in cases if not case.has_ended],
        ended=[{**case.label, "status": case.status} for case in cases if case.has_ended],
        others=[_build_bulk_action_link(visit, other, ids) for other in shared if other is not action],
        partial=[
            _build_bulk_action_link(visit, other, other["ids"])
            for other in list_bulk_actions_available_for_some_cases(cases, shared)
        ],
        back=_get_return_url(visit),
        **(await prepare_command_form(visit, action) if action else {}),
    )


def _read_selected_ids(visit: PortalRequestContext) -> list[str]:
    """Return the ids of the ticked cases, or those sent by the select-all button. Raises ApiError for an invalid id."""
    query = visit.request.query_params
    texts = query["all"].split(",") if query.get("all") else query.getlist("case")
    try:
        return list(dict.fromkeys(str(UUID(text)) for text in texts))
    except ValueError:
        raise ApiError(404, {}) from None


def _get_return_url(visit: PortalRequestContext) -> str:
    address = visit.request.query_params.get("back", "")
    return address if RETURN_URL_PATTERN.fullmatch(address) else "/"


def _build_bulk_action_link(visit: PortalRequestContext, action: Json, ids: list[str]) -> Json:
    query = httpx.QueryParams({"all": ",".join(ids), "back": _get_return_url(visit)})
    return {
        "name": action["name"],
        "title": action["title"],
        "count": len(ids),
        "href": f"/selection/{action['name']}?{query}",
    }


async def _fetch_selected_cases(visit: PortalRequestContext, ids: list[str]) -> list[SelectedCase]:
    """Fetch the cases with their commands. Raises ApiError if the user may read none of them."""

    async def fetch_case(application: str) -> SelectedCase | None:
        state = await none_if_forbidden_or_not_found(fetch_case_state(visit, application))
        if state is None or "status" not in state:
            return None
        has_ended = bool(state.get("result"))
        offers = [] if has_ended else await fetch_case_commands(visit, application)
        person = state["applicant"]["name"] or visit.translate("applicant-erased")
        commands = select_commands_allowed_in_bulk(offers)
        return SelectedCase(application, state["number"], person, state["status"]["title"], has_ended, commands)

    cases: list[SelectedCase] = []
    for start in range(0, len(ids), CASES_FETCHED_AT_ONCE):
        cases += filter(None, await asyncio.gather(*map(fetch_case, ids[start : start + CASES_FETCHED_AT_ONCE])))
    if not cases:
        raise ApiError(404, {})
    return cases


async def _run_bulk_action(visit: PortalRequestContext, submitted: dict[str, list[str]]) -> Response:
    """Run a bulk action by sending each case's command, and show the result. Resubmitting repeats only the failed commands."""
    if visit.api.token is None:
        return await session.render_login(visit, 401, to="/selection", kept=submitted)
    action = visit.signer.verify(visit.account_id, submitted.get("command", [""])[0])
    fields = await build_form_fields(action["form"], _fetch_drop_down_choices_stub)
    body = build_request_body(action["form"], fields, submitted, action["zone"])
    done, errors = await _send_commands(visit, action, body, submitted.get("key", [""])[0])
    statuses = {error.status for error in errors.values()}
    if 401 in statuses:
        return await session.render_login(visit, 401, to="/selection", kept=submitted)
    first = next(iter(errors.values()), None)
    if first and not done and statuses == {422} and first.details.get("errors"):
        return await _render_bulk_action_form_with_errors(visit, action, submitted, first)
    failed = [
        {**case, "problem": visit.describe_error(errors[case["id"]])}
        for case in action["cases"]
        if case["id"] in errors
    ]
    return visit.render_page(
        "offices/selection/result.html",
        action=action,
        done=done,
        failed=[*failed, *action["ended"]],
        retry=submitted if any(status == 429 or status >= 500 for status in statuses) else None,
        back=_get_return_url(visit),
    )


async def _send_commands(
    visit: PortalRequestContext, action: Json, body: Json, form_key: str
) -> tuple[list[Json], dict[str, ApiError]]:
    """Send the commands one after another. Return the cases that succeeded, and the errors by case id."""
    done: list[Json] = []
    errors: dict[str, ApiError] = {}
    outage = None
    for case in action["cases"]:
        try:
            if outage:
                raise outage
            key = f"{form_key}:{case['id']}"
            await visit.api.send_command(action["method"], case["href"], key, json=body | case["fixed"])
            done.append(case)
        except ApiError as error:
            errors[case["id"]] = error
            outage = error if error.status in HTTP_STATUSES_THAT_ABORT_BULK_ACTION else None
    return done, errors


async def _render_bulk_action_form_with_errors(
    visit: PortalRequestContext, action: Json, submitted: Mapping[str, list[Any]], error: ApiError
) -> Response:
    """Show the bulk action's form again with its validation errors, after the input was rejected for every case."""
    form = await prepare_command_form(visit, action)
    restore_submitted_values(form["fields"], submitted)
    return visit.render_page(
        "offices/selection/form.html",
        422,
        action=action,
        cases=action["cases"],
        ended=action["ended"],
        problem=error.details,
        summary=attach_errors_to_fields(form["fields"], error.details),
        back=_get_return_url(visit),
        **form,
    )


async def _fetch_drop_down_choices_stub(_: str) -> list[Any]:
    """Return no drop-down options. This stub replaces the API call, because parsing a form needs no options."""
    return []


ROUTES: tuple[PageRoute, ...] = (
    ("/selection", bulk_action_page, ()),
    ("/selection/{command}", bulk_action_page, GET_AND_POST),
)
