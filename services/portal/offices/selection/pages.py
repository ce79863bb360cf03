"""The pages for bulk actions: an official runs one command on several selected cases and sees the results."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from uuid import UUID

import httpx
from starlette.responses import Response

from services.portal import eds, session
from services.portal.api_client import ApiError
from services.portal.api_types import Problem
from services.portal.cases.examination import STAFFING_COMMANDS, fetch_workloads
from services.portal.cases.merits import fetch_merits_of_cases
from services.portal.command import prepare_command_form
from services.portal.form_types import SubmittedForm
from services.portal.forms import (
    FormField,
    attach_errors_to_fields,
    list_all_fields,
    list_chosen_files,
    restore_submitted_values,
)
from services.portal.offices.selection.actions import (
    ActionCase,
    BulkAction,
    PartialAction,
    SelectedCase,
    list_actions_shared_by_all_cases,
    list_bulk_actions_available_for_some_cases,
)
from services.portal.offices.selection.contract_tables import COMMON_FIELDS_BY_CONTRACT_TABLE
from services.portal.offices.selection.fetching import fetch_cases_in_queue, fetch_selected_cases
from services.portal.offices.selection.sending import BulkRun, build_row_fields
from services.portal.offices.selection.signing_table import list_signing_tables
from services.portal.stale_forms import are_alike
from services.portal.visit import FILE_RESPONSE_HEADERS, GET_AND_POST, PageRoute, PortalRequestContext
from shared.documents.packets import join_pdfs
from shared.texts.commands import get_command_placement

MAX_SELECTED_CASES = 50
RETURN_URL_PATTERN = re.compile(r"/(cases|work|grants|examinations|sittings/[0-9a-f-]{36})?(\?[!-~]*)?")
SELECTION_FORM_INPUT = "selection"
"""The hidden input by which a login recognises an interrupted bulk action. It holds the URL of the list."""


async def bulk_action_page(visit: PortalRequestContext) -> Response:
    """Show the form of a bulk action for the selected cases, or run the action on POST.

    Without an action in the URL, the likeliest one is shown. The page links to the other possible actions.
    """
    if visit.request.method == "POST":
        async with visit.request.form() as form:
            texts = {name: sent for name in form if (sent := [v for v in form.getlist(name) if isinstance(v, str)])}
            files = {
                name: chosen
                for name in form
                if name.endswith(".scan") and (chosen := list_chosen_files(form.getlist(name)))
            }
            return await _submit(visit, texts, files)
    ids, back = _read_selected_ids(visit), _check_return_url(visit.request.query_params.get("back", ""))
    if kind := visit.request.query_params.get("more"):
        ids = list(dict.fromkeys([*ids, *await fetch_cases_in_queue(visit, kind)]))[:MAX_SELECTED_CASES]
    if not 0 < len(ids) <= MAX_SELECTED_CASES:
        error = visit.build_portal_error("selection-too-many" if ids else "selection-empty", MAX_SELECTED_CASES)
        return visit.render_page("offices/selection/refused.html", 422, problem=error, back=back)
    return await _render_form(visit, ids, visit.request.path_params.get("command"), back, {})


async def download_notices(visit: PortalRequestContext) -> Response:
    query = {"application": _read_selected_ids(visit)}
    return await visit.proxy_file_download("/api/notification/v1/notices/packet", params=query)


async def download_contracts(visit: PortalRequestContext) -> Response:
    urls = [f"/api/commission/v1/contracts/{application}/paper" for application in _read_selected_ids(visit)]
    if not 0 < len(urls) <= MAX_SELECTED_CASES:
        raise ApiError(404, {})
    if len(urls) == 1:
        return await visit.proxy_file_download(urls[0])
    files = [(await visit.api.send_request("GET", url)).content for url in urls]
    return Response(await asyncio.to_thread(join_pdfs, files), 200, FILE_RESPONSE_HEADERS, "application/pdf")


async def show_selection_again(
    visit: PortalRequestContext, submitted: SubmittedForm, problem: Problem | None = None
) -> Response:
    """Show a sent form again with its input, for the cases as they are now. Those listed under `finished` are dropped.

    A row's prefilled text that the user left alone gives way to the present one.
    """
    action: BulkAction = visit.signer.verify(visit.account_id, submitted.get("command", [""])[0])
    ids = [case["id"] for case in action["cases"] if case["id"] not in submitted.get("finished", ())]
    untouched = {
        field.name
        for case in action["cases"]
        for field in list_all_fields(await build_row_fields(case))
        if field.value and are_alike(submitted.get(field.name, []), [str(field.value)])
    }
    typed = {name: values for name, values in submitted.items() if name not in untouched}
    return await _render_form(visit, ids, action["name"], _get_return_url(submitted), typed, problem)


def _read_selected_ids(visit: PortalRequestContext) -> list[str]:
    """Return the ids of the ticked cases, or those sent by the select-all button. Raises ApiError for an invalid id."""
    query = visit.request.query_params
    texts = query["all"].split(",") if query.get("all") else query.getlist("case")
    try:
        return list(dict.fromkeys(str(UUID(text)) for text in texts))
    except ValueError:
        raise ApiError(404, {}) from None


def _get_return_url(submitted: SubmittedForm) -> str:
    return _check_return_url(submitted.get(SELECTION_FORM_INPUT, [""])[0])


def _check_return_url(address: str) -> str:
    return address if RETURN_URL_PATTERN.fullmatch(address) else "/"


async def _render_form(
    visit: PortalRequestContext,
    ids: list[str],
    chosen: str | None,
    back: str,
    submitted: SubmittedForm,
    problem: Problem | None = None,
) -> Response:
    cases = await fetch_selected_cases(visit, ids)
    shared = list_actions_shared_by_all_cases(cases)
    actions = sorted([*shared, *list_signing_tables(cases, visit.translate)], key=lambda action: not action["is_step"])
    likely = (a for a in actions if (a["name"] == chosen if chosen else a["is_step"] or a["name"] == "name-executor"))
    action = next(likely, None)
    partial = list_bulk_actions_available_for_some_cases(cases, shared)
    return visit.render_page(
        "offices/selection/table.html" if action and action.get("is_table") else "offices/selection/form.html",
        422 if problem else 200,
        action=action,
        problem=problem,
        **(await _fetch_evidence(visit, action) if action else {}),
        unreadable_count=len(ids) - len(cases),
        cases=[case.label for case in cases if not case.has_ended],
        ended=[{**case.label, "status": case.status} for case in cases if case.has_ended],
        notified=_list_notified_ids(cases),
        others=[_build_bulk_action_link(other, ids, back) for other in actions if other is not action],
        partial=[_build_bulk_action_link(other, other["ids"], back) for other in partial],
        back=back,
        **(await _prepare_form(visit, action, submitted, problem or {}) if action else {}),
    )


async def _fetch_evidence(visit: PortalRequestContext, action: BulkAction) -> dict[str, object]:
    """Fetch what the command's own form would show: the experts' workloads, or the merits of all cases in one read."""
    if action["name"] in STAFFING_COMMANDS:
        return await fetch_workloads(visit)
    if action.get("is_table") or "merits" in get_command_placement(action["name"]).evidence:
        return {"merits": await fetch_merits_of_cases(visit, [case["id"] for case in action["cases"]])}
    return {}


def _list_notified_ids(cases: Sequence[SelectedCase]) -> list[str]:
    """Return the ended cases whose notices can be printed again."""
    return [case.id for case in cases if case.has_ended and case.has_notice]


async def _prepare_form(
    visit: PortalRequestContext, action: BulkAction, submitted: SubmittedForm, problem: Problem
) -> dict[str, object]:
    """Return the form's template variables. A confirmation is never restored, because its sum may have changed."""
    form = await prepare_command_form(visit, action)
    own: dict[str, list[FormField]] = {case["id"]: await build_row_fields(case) for case in action["cases"]}
    ticked = [case["id"] for case in action["cases"] if case.get("is_ticked")]
    if submitted:
        restore_submitted_values(form["fields"], submitted)
        row_fields = list_all_fields([field for fields in own.values() for field in fields])
        restore_submitted_values([f for f in row_fields if f.kind != "yes" and f.name in submitted], submitted)
        ticked = submitted.get("case", [])
        if "reopen" not in submitted:  # Cases that were done before the session ended must not be done again.
            form["key"] = submitted.get("key", [form["key"]])[0]
    return {**form, "own_fields": own, "ticked": ticked, "summary": attach_errors_to_fields(form["fields"], problem)}


def _build_bulk_action_link(action: BulkAction | PartialAction, ids: list[str], back: str) -> dict[str, object]:
    query = httpx.QueryParams({"all": ",".join(ids), "back": back})
    return {
        "name": action["name"],
        "title": action["title"],
        "count": len(ids),
        "href": f"/selection/{action['name']}?{query}",
    }


async def _submit(visit: PortalRequestContext, submitted: dict[str, list[str]], files: SubmittedForm) -> Response:
    """Run the action, return the texts to sign, or reopen the form. An ended session asks for a login and keeps the input."""
    try:
        if visit.api.token is None:
            raise ApiError(401, {})
        if "reopen" in submitted:
            return await show_selection_again(visit, submitted)
        run = BulkRun(visit, visit.signer.verify(visit.account_id, submitted.get("command", [""])[0]), submitted, files)
        if not run.cases:
            problem = visit.build_portal_error("selection-blank" if "case" in submitted else "selection-empty")
            return await show_selection_again(visit, submitted, problem)
        if "text" in visit.request.query_params:
            return await eds.signing_request_for_command(visit, *await run.fetch_texts_to_sign())
        return await _render_result(run, await run.send_commands())
    except ApiError as error:
        if error.status != 401:
            raise
        kept = {name: values for name, values in submitted.items() if name != "signature"}
        return await session.render_login(visit, 401, to="/selection", kept=kept)


async def _render_result(run: BulkRun, errors: Mapping[str, ApiError]) -> Response:
    """Name the cases that are done, failed or were not ticked. A mistake in the common input shows the form again."""
    statuses, first = {error.status for error in errors.values()}, next(iter(errors.values()), None)
    if 401 in statuses:
        raise ApiError(401, {})
    done = [case for case in run.cases if case["id"] not in errors]
    if first and not done and statuses == {422} and _is_about_common_input(run.action, first):
        return await show_selection_again(run.visit, run.submitted, first.details)
    is_pending = any(line["format"] == "pending" for case in done for line in case.get("says", ()))
    if run.action["name"] in COMMON_FIELDS_BY_CONTRACT_TABLE and done == run.action["cases"]:
        return _return_to_list(run, is_pending)
    failed = [
        {**case, "why": await _explain_failure(run.visit, case, errors[case["id"]])}
        for case in run.cases
        if case["id"] in errors
    ]
    return run.visit.render_page(
        "offices/selection/result.html",
        action=run.action,
        done=done,
        is_pending=is_pending,
        failed=[*failed, *run.action["ended"]],
        unticked=[case for case in run.action["cases"] if case not in run.cases],
        submitted=run.submitted,
        can_retry=not run.files and any(status == 429 or status >= 500 for status in statuses),
        back=_get_return_url(run.submitted),
    )


def _return_to_list(run: BulkRun, is_pending: bool) -> Response:
    """If every row is done, nothing is left to report, and the list shows what comes next."""
    visit = run.visit
    path, _, query = _get_return_url(run.submitted).partition("?")
    message = visit.translate("selection-passed-on" if is_pending else "selection-recorded").format(len(run.cases))
    kept = {"call": httpx.QueryParams(query).get("call", ""), "after": run.after} if path == "/grants" else {}
    return visit.redirect_with_message(message, path, **kept)


def _is_about_common_input(action: BulkAction, error: ApiError) -> bool:
    common = action["form"]["properties"].keys() - {"signature"}
    wrong = {fault["pointer"].strip("/").partition("/")[0] for fault in error.field_errors}
    return bool(common & wrong if action.get("is_table") else common and wrong)


async def _explain_failure(visit: PortalRequestContext, case: ActionCase, error: ApiError) -> str:
    if error.field_errors:
        problem = error.with_field_paths_prefixed(case["id"]).details
        if summary := attach_errors_to_fields(await build_row_fields(case), problem):
            return " ".join(message for _, message in summary)
    problem = visit.describe_error(error)
    return " ".join(filter(None, (f"{problem['title']}.", problem.get("detail"))))


ROUTES: tuple[PageRoute, ...] = (
    ("/selection", bulk_action_page, ()),
    ("/selection/notices/paper", download_notices, ()),
    ("/selection/contracts/paper", download_contracts, ()),
    ("/selection/{command}", bulk_action_page, GET_AND_POST),
)
