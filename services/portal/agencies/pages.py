"""The pages on which the operator adds outside agencies, changes their settings and ends their access. Auditors may read them."""

import asyncio
from collections.abc import Awaitable
from functools import partial
from hashlib import sha256

from starlette.datastructures import FormData
from starlette.responses import Response

from services.portal.agencies import form
from services.portal.api_client import INTAKE_API_PATH, ApiError, encode_path_segment
from services.portal.api_types import AgencyResponse, Problem, ProcedureListItem
from services.portal.form_types import FormValues, SubmittedForm
from services.portal.session import render_login
from services.portal.stale_forms import HTTP_STATUS_OF_STALE_FORM, describe_change, find_changed_inputs
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

AGENCIES_API_PATH = f"{INTAKE_API_PATH}/agencies"
SIGNED_AGENCY_NAME_INPUT_NAME = "agency-form"
"""The name of the hidden, signed input that ties the form to the user's account and to the agency being edited."""
SECRETS_ALREADY_SHOWN_COOKIE = "secrets-shown"
"""The name of the cookie that prevents a page reload from showing an agency's secrets a second time.

It holds a digest of the last form whose response showed the secrets.
"""


def is_event_delivery_interrupted(agency: AgencyResponse) -> bool:
    """Return whether the delivery of events to an active agency is interrupted.

    That is so if its webhook is paused, or if sending to its webhook or Kafka topic is failing.
    """
    is_failing = any(delivery["failing_since"] for delivery in agency["deliveries"])
    return not agency["ended_at"] and bool(agency["hook_paused_at"] or is_failing)


async def agency_list_page(visit: PortalRequestContext) -> Response:
    return visit.render_page("agencies/list.html", agencies=await visit.api.read("/api/intake/v1/agencies"))


async def agency_page(visit: PortalRequestContext) -> Response:
    agency, procedures = await asyncio.gather(_fetch_agency(visit), _fetch_procedures(visit))
    return visit.render_page("agencies/agency.html", agency=agency, procedures=procedures)


async def add_agency_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        return await _keep_form_input_if_session_expired(visit, _add_agency(visit))
    _require_operator(visit)
    return await _render_agency_form(visit, None, {})


async def change_agency_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        return await _keep_form_input_if_session_expired(visit, _change_agency(visit))
    _require_operator(visit)
    agency = await _fetch_agency(visit)
    return await _render_agency_form(visit, agency, form.build_initial_agency_form_values(agency))


async def restore_agency_form(visit: PortalRequestContext, kept: SubmittedForm) -> Response:
    """Show the agency form again after a login, with what the user had entered before the session ended.

    Raises ForgedForm if the form belongs to another account.
    """
    name = visit.signer.verify(visit.account_id, kept[SIGNED_AGENCY_NAME_INPUT_NAME][0])["name"]
    sent = FormData([(field, value) for field, values in kept.items() for value in values])
    if name is None:
        return await _render_agency_form(visit, None, form.read_agency_form_values(sent))
    agency = await visit.api.read("/api/intake/v1/agencies/{name}", name=name)
    return await _render_agency_form(visit, agency, _merge_present_values(visit, agency, sent))


def _merge_present_values(visit: PortalRequestContext, agency: AgencyResponse, sent: FormData) -> FormValues:
    """Return the input with what others have changed since the form was opened, and note those changes for the page."""
    shown = visit.signer.verify(visit.account_id, str(sent.get(SIGNED_AGENCY_NAME_INPUT_NAME, ""))).get("shown", {})
    typed = {name: [str(value) for value in sent.getlist(name)] for name in sent}
    changed = find_changed_inputs(shown, form.list_prefilled_inputs(agency), typed, form.LIST_FIELDS)
    visit.form_changes = [
        describe_change(visit, c, visit.translate(f"agency-{c.name}"), partial(_name_option, visit, c.name))
        for c in changed
    ]
    merged = typed | {change.name: change.merged for change in changed} | {"version": [str(agency["version"])]}
    return form.read_agency_form_values(FormData([(name, text) for name, texts in merged.items() for text in texts]))


def _name_option(visit: PortalRequestContext, field: str, value: str) -> str:
    words = {"rights": f"agency-right-{value}", "questions": f"agency-question-{value}", "kafka": "stale-ticked"}
    return visit.translate(words[field]) if field in words else value


async def _keep_form_input_if_session_expired(visit: PortalRequestContext, handling: Awaitable[Response]) -> Response:
    try:
        return await handling
    except ApiError as error:
        if error.status != 401:
            raise
    sent = await visit.request.form()
    kept = {name: [str(value) for value in sent.getlist(name)] for name in sent}
    return await render_login(visit, 401, to=visit.request.url.path, kept=kept)


async def _add_agency(visit: PortalRequestContext) -> Response:
    typed = form.read_agency_form_values(await visit.request.form())
    body = {"name": typed["name"], **form.build_agency_request_body(typed)}
    try:
        return await _issue_and_show_agency_secrets(visit, typed["name"], AGENCIES_API_PATH, body)
    except ApiError as error:
        if error.status in (401, 403):
            raise
        return await _render_agency_form(visit, None, typed, error)


async def _change_agency(visit: PortalRequestContext) -> Response:
    agency, sent = await _fetch_agency(visit), await visit.request.form()
    typed = form.read_agency_form_values(sent)
    version = encode_path_segment(typed["version"])
    headers = {"Idempotency-Key": await _read_idempotency_key(visit), "If-Match": f'"{version}"'}
    try:
        await visit.api.send_request(
            "PATCH", _build_agency_api_path(visit), headers, json=form.build_agency_update_payload(typed, agency)
        )
    except ApiError as error:
        if error.status in (401, 403):
            raise
        agency = await _fetch_agency(visit)
        return await _render_agency_form(visit, agency, _merge_present_values(visit, agency, sent), error)
    return _redirect_to_agency(visit, agency["name"], "agency-saved")


async def renew_secrets_page(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await _render_action_confirmation_page(visit, "renew")
    return await _issue_and_show_agency_secrets(
        visit, visit.request.path_params["name"], f"{_build_agency_api_path(visit)}/renewals", None
    )


async def resume_webhook(visit: PortalRequestContext) -> Response:
    await visit.api.send_command(
        "POST", f"{_build_agency_api_path(visit)}/resumption", await _read_idempotency_key(visit)
    )
    return _redirect_to_agency(visit, visit.request.path_params["name"], "agency-resumed")


async def end_agency_access_page(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await _render_action_confirmation_page(visit, "end")
    await visit.api.send_command("POST", f"{_build_agency_api_path(visit)}/end", await _read_idempotency_key(visit))
    return _redirect_to_agency(visit, visit.request.path_params["name"], "agency-ended")


async def _issue_and_show_agency_secrets(visit: PortalRequestContext, name: str, path: str, body: object) -> Response:
    """Ask the API to create new secrets for an agency, and render the page that shows them once.

    The page is returned without a redirect, so that no URL or cookie holds the secrets.
    """
    key = await _read_idempotency_key(visit)
    form_digest = sha256(f"{key} {path} {body}".encode()).hexdigest()
    if visit.request.cookies.get(SECRETS_ALREADY_SHOWN_COOKIE) == form_digest:
        return _redirect_to_agency(visit, name, "agency-secrets-were-shown")
    secrets = await visit.api.send_command("POST", path, key, json=body)
    visit.cookies[SECRETS_ALREADY_SHOWN_COOKIE] = form_digest, None
    scheme = "https" if visit.request.app.state.encrypted else visit.request.url.scheme
    url = f"{scheme}://{visit.request.url.netloc}"
    return visit.render_page("agencies/secrets.html", secrets=secrets, url=url, is_renewal=body is None)


async def _render_agency_form(
    visit: PortalRequestContext,
    agency: AgencyResponse | None,
    typed: FormValues,
    error: ApiError | None = None,
) -> Response:
    is_stale = error is not None and error.status == 412 and bool(visit.form_changes)
    problem: Problem = visit.describe_error(error) if error and not is_stale else {}
    shown = form.list_prefilled_inputs(agency) if agency else {}
    return visit.render_page(
        "agencies/form.html",
        HTTP_STATUS_OF_STALE_FORM if is_stale else error.status if error else 200,
        agency=agency,
        seal=visit.signer.sign(visit.account_id, {"name": agency and agency["name"], "shown": shown}),
        typed=typed,
        problem=problem,
        wrong=form.list_field_errors(problem),
        procedures=await _fetch_procedures(visit),
        rights_by_group=form.AGENCY_PERMISSIONS_BY_GROUP,
        questions=form.AGENCY_QUESTION_CODES,
    )


async def _render_action_confirmation_page(visit: PortalRequestContext, action: str) -> Response:
    _require_operator(visit)
    return visit.render_page("agencies/confirm.html", agency=await _fetch_agency(visit), action=action)


def _require_operator(visit: PortalRequestContext) -> None:
    """Raise ApiError unless the user is an operator, who alone may submit the agency forms. The API checks the role again."""
    if "operator" not in visit.roles:
        raise ApiError(404 if visit.roles else 401, {})


def _redirect_to_agency(visit: PortalRequestContext, name: str, message_key: str) -> Response:
    return visit.redirect_with_message(visit.translate(message_key), f"/agencies/{encode_path_segment(name)}")


def _build_agency_api_path(visit: PortalRequestContext) -> str:
    return f"{AGENCIES_API_PATH}/{encode_path_segment(visit.request.path_params['name'])}"


async def _read_idempotency_key(visit: PortalRequestContext) -> str:
    return encode_path_segment((await visit.read_form()).get("key"))


async def _fetch_agency(visit: PortalRequestContext) -> AgencyResponse:
    return await visit.api.read("/api/intake/v1/agencies/{name}", name=visit.request.path_params["name"])


async def _fetch_procedures(visit: PortalRequestContext) -> dict[str, ProcedureListItem]:
    return {procedure["code"]: procedure for procedure in await visit.api.read("/api/intake/v1/procedures")}


ROUTES: tuple[PageRoute, ...] = (
    ("/agencies", agency_list_page, ()),
    ("/new-agency", add_agency_page, GET_AND_POST),
    ("/agencies/{name}", agency_page, ()),
    ("/agencies/{name}/change", change_agency_page, GET_AND_POST),
    ("/agencies/{name}/renew", renew_secrets_page, GET_AND_POST),
    ("/agencies/{name}/resume", resume_webhook, ("POST",)),
    ("/agencies/{name}/end", end_agency_access_page, GET_AND_POST),
)
