"""Records the results of a commission sitting in two steps: a preview with each decision's amount, and then a confirmation."""

from collections.abc import Mapping
from contextlib import suppress
from uuid import uuid4

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import Problem, RequestFieldError
from services.portal.form_types import SubmittedForm
from services.portal.session import render_login
from services.portal.sittings.page import SITTINGS_API_PATH, render_sitting
from services.portal.sittings.stale_table import describe_shown_table, merge_present_table
from services.portal.sittings.table_form import (
    ResultsRequest,
    SittingResultsInput,
    expand_to_individual_member_votes,
    list_applications_cut_without_reasons,
    list_applications_refused_without_ground,
    replace_row_numbers_in_errors,
)
from services.portal.stale_forms import HTTP_STATUS_OF_STALE_FORM
from services.portal.visit import PortalRequestContext


async def submit_sitting_results(visit: PortalRequestContext) -> Response:
    sitting_id = str(visit.request.path_params["sitting"])
    submitted = await visit.request.form()
    typed, button = SittingResultsInput.from_submitted(submitted), submitted.get("do")
    try:
        if button == "edit":
            return await render_sitting(visit, sitting_id, typed)
        if button in ("record", "record-and-draw") and visit.api.token:
            return await _record_results(visit, sitting_id, typed, submitted)
        return await _render_results_preview(visit, sitting_id, typed)
    except ApiError as problem:
        if problem.status != 401:
            raise
        kept = {name: [value] for name, value in {**typed.values, "table": typed.seal}.items()}
        return await render_login(visit, 401, to=f"/sittings/{sitting_id}", kept=kept)


async def restore_results_form_after_login(visit: PortalRequestContext, kept: SubmittedForm) -> Response:
    """Show a sitting's results form again after a login, with what the secretary had entered before the session ended.

    Raises ForgedForm if the form belongs to another account.
    """
    sitting_id = visit.signer.verify(visit.account_id, kept["table"][0])["sitting"]
    return await render_sitting(
        visit, sitting_id, SittingResultsInput.from_submitted({n: v[0] for n, v in kept.items()})
    )


async def _render_results_preview(visit: PortalRequestContext, sitting_id: str, typed: SittingResultsInput) -> Response:
    table = await visit.api.read("/api/commission/v1/sittings/{sitting}/results", sitting=sitting_id)
    if merge_present_table(visit, typed, table)[1]:
        return await render_sitting(visit, sitting_id, typed, status=HTTP_STATUS_OF_STALE_FORM)
    request = typed.build_request(table)
    errors = [
        _build_row_error(visit, row, "votes", "vote-not-chosen")
        for row in typed.list_rows_without_vote(table["sitting"])
    ]
    if not request["items"]:
        problem: Problem = {**visit.build_portal_error("table-is-empty"), "errors": errors}
        return await render_sitting(visit, sitting_id, typed, problem, 422)
    try:
        preview = await visit.api.post(
            "/api/commission/v1/sittings/{sitting}/results/preview", sitting=sitting_id, json=request
        )
    except ApiError as refused:
        return await _render_results_table_with_errors(visit, sitting_id, typed, request, refused, errors)
    errors += [
        _build_row_error(visit, row, "ground", "ground-not-chosen")
        for row in list_applications_refused_without_ground(request, preview)
    ]
    errors += [
        _build_row_error(visit, row, "reasons", "cut-not-explained")
        for row in list_applications_cut_without_reasons(request, preview)
    ]
    if errors:
        return await render_sitting(visit, sitting_id, typed, {"errors": errors}, 422)
    return visit.render_page(
        "sittings/confirmation.html",
        table=preview,
        sitting=preview["sitting"],
        sitting_url=f"/sittings/{sitting_id}",
        submitted=[row["application"] for row in request["items"]],
        is_attendance_new="present" in request,
        held_at=request.get("at"),
        typed=typed,
        table_seal=visit.signer.sign(visit.account_id, describe_shown_table(sitting_id, table["sitting"])),
        sealed_request=visit.signer.sign(
            visit.account_id, expand_to_individual_member_votes(request, preview["sitting"])
        ),
        key=uuid4().hex,
    )


def _build_row_error(visit: PortalRequestContext, application: str, field: str, name: str) -> RequestFieldError:
    return {
        "pointer": f"/items/{application}/{field}",
        "what": visit.translate(name),
        "how": visit.translate(f"{name}-how"),
    }


async def _record_results(
    visit: PortalRequestContext, sitting_id: str, typed: SittingResultsInput, submitted: Mapping[str, object]
) -> Response:
    """Send the results that the secretary confirmed in the preview. An idempotency key makes resubmitting the page harmless."""
    path, key = f"{SITTINGS_API_PATH}/{sitting_id}", str(submitted.get("key", ""))
    request: ResultsRequest = visit.signer.verify(visit.account_id, str(submitted.get("request", "")))
    table = await visit.api.read("/api/commission/v1/sittings/{sitting}/results", sitting=sitting_id)
    _, changes = merge_present_table(visit, typed, table)
    try:
        await visit.api.send_command("POST", f"{path}/results", key, only_repeat=bool(changes), json=request)
    except ApiError as refused:
        if refused.is_not_sent_before:
            return await render_sitting(visit, sitting_id, typed, status=HTTP_STATUS_OF_STALE_FORM)
        return await _render_results_table_with_errors(visit, sitting_id, typed, request, refused, [])
    message = visit.translate("results-recorded")
    if submitted["do"] == "record-and-draw":
        with suppress(ApiError):  # The results stand, and the sitting's page offers the protocol again.
            await visit.api.send_command("POST", f"{path}/protocol", f"{key}-protocol", json={})
            message = visit.translate("results-and-protocol-recorded")
    return visit.redirect_with_message(message, f"/sittings/{sitting_id}")


async def _render_results_table_with_errors(
    visit: PortalRequestContext,
    sitting_id: str,
    typed: SittingResultsInput,
    request: ResultsRequest,
    refused: ApiError,
    more_errors: list[RequestFieldError],
) -> Response:
    if refused.status == 401:
        raise refused
    problem = replace_row_numbers_in_errors(visit.describe_error(refused), request)
    problem["errors"] = [*(problem["errors"] or ()), *more_errors]
    return await render_sitting(visit, sitting_id, typed, problem, refused.status)
