"""Finds the command that a URL names, and renders its form."""

import asyncio
from collections.abc import Awaitable, Collection
from typing import TypedDict
from uuid import uuid4

from starlette.datastructures import QueryParams
from starlette.responses import Response

from services.portal.agencies.questions import fetch_questions_to_agencies
from services.portal.api_client import CASE_HANDLING_SERVICES, ApiError, none_if_forbidden_or_not_found
from services.portal.api_types import AvailableCommandResponse, Problem
from services.portal.cases.calculations import fetch_calculations
from services.portal.cases.complaining import COMPLAINT_COMMANDS
from services.portal.cases.known_applicant import offer_known_applicant
from services.portal.cases.merits import fetch_merits
from services.portal.cases.receipt_time import REGISTERING_COMMANDS, ask_for_one_date
from services.portal.cases.state import fetch_case_commands, fetch_case_state
from services.portal.document_ids import find_document
from services.portal.expertise.forms import (
    DRAFT_DIGEST_INPUT,
    FORM_TEMPLATE_BY_COMMAND,
    fetch_institute_form_context,
)
from services.portal.expertise.sole_expert import add_conclusion_to_opinion
from services.portal.form_types import JsonSchema, SubmittedForm
from services.portal.forms import (
    FormField,
    advance_untouched_times,
    attach_errors_to_fields,
    build_form_fields,
    drop_unneeded_override_checkboxes,
    fetch_no_options,
    list_all_fields,
    restore_submitted_values,
)
from services.portal.offices.operator.seats import add_seats_to_new_body
from services.portal.outages import none_if_service_down
from services.portal.resource_commands import fetch_resource_commands
from services.portal.table_errors import group_spreadsheet_errors
from services.portal.typed_fields import lay_out_typed_fields
from services.portal.visit import PortalRequestContext
from shared.texts.commands import get_command_placement

PROTOCOL_SIGNING_COMMANDS = ("sign-protocol", "approve-protocol", "add-dissent")
FORM_EXTENSION_BY_COMMAND = {"opine": add_conclusion_to_opinion, "form-body": add_seats_to_new_body}
"""Each adds what the form's further commands need. `SENDER_BY_COMMAND` in `command_sending.py` sends them."""


class CommandWithForm(TypedDict):
    """An available command or a bulk action."""

    form: JsonSchema


class PreparedForm(TypedDict):
    """The template variables of a command's form.

    - `sealed`: the command's description, signed by the portal so that it cannot be forged.
    - `key`: the idempotency key.
    """

    fields: list[FormField]
    sealed: str
    key: str


async def download_document_to_sign(visit: PortalRequestContext) -> Response:
    """Return one of the documents that a command signs, selected by its id. A protocol comes as its whole packet."""
    offer = await find_available_command(visit)
    paper = find_document(offer["papers"] if offer else [], visit.request.path_params["paper"])
    is_protocol = paper["kind"] == "protocol"
    return await visit.proxy_file_download(
        paper["href"].removesuffix("paper") + "packet" if is_protocol else paper["href"]
    )


async def download_table_template(visit: PortalRequestContext) -> Response:
    """Return the empty spreadsheet that the user fills in and uploads with a command."""
    offer = await find_available_command(visit)
    url = offer and _find_form_field_url(offer, "empty")
    if not url:
        raise ApiError(404, {})
    return await visit.proxy_file_download(url)


def _find_form_field_url(offer: AvailableCommandResponse, key: str) -> str | None:
    """Return the URL stored under `key` in the schema of one of the command's form fields, or None if no field has
    it.
    """
    return next((field[key] for field in offer["form"]["properties"].values() if key in field), None)


async def find_available_command(
    visit: PortalRequestContext, name: str | None = None
) -> AvailableCommandResponse | None:
    """Return the command that the URL names, or None if it is not available to the user.

    With `name`, return the command of that name for the same resource instead.
    """
    name, item = name or visit.request.path_params["command"], visit.request.query_params.get("item")
    return await _find_command(visit, name, item, ["intake"] if name in COMPLAINT_COMMANDS else CASE_HANDLING_SERVICES)


async def find_same_command(
    visit: PortalRequestContext, sent: AvailableCommandResponse
) -> AvailableCommandResponse | None:
    """Return a sent command as it is offered now. Only its own service is asked, because the others may be down."""
    services = [service for service in CASE_HANDLING_SERVICES if sent["href"].startswith(f"/api/{service}/")]
    return await _find_command(visit, sent["name"], sent.get("item"), services or CASE_HANDLING_SERVICES)


async def _find_command(
    visit: PortalRequestContext, name: str, item: str | None, services: Collection[str]
) -> AvailableCommandResponse | None:
    params = visit.request.path_params
    if "application" in params:
        commands = await fetch_case_commands(visit, params["application"], services=services, name=name)
    else:
        page_path = visit.request.url.path.rpartition(f"/{params['command']}")[0]
        commands = await fetch_resource_commands(visit.api, page_path, item)
    offer = next((c for c in commands if c["name"] == name and item in (None, c["item"])), None)
    extend = FORM_EXTENSION_BY_COMMAND.get(name)
    return await extend(visit, offer) if offer and extend else offer


async def prepare_command_form(visit: PortalRequestContext, offer: CommandWithForm) -> PreparedForm:
    return {
        "fields": await build_form_fields(offer["form"], visit.api.read_supplied_url),
        "sealed": visit.signer.sign(visit.account_id, offer),
        "key": uuid4().hex,
    }


async def build_filled_fields(
    visit: PortalRequestContext, form: JsonSchema, submitted: SubmittedForm, *, with_options: bool = False
) -> list[FormField]:
    """Return a form's fields with the submitted values and rows or, if nothing was submitted, with the prefilled ones."""
    fields = await build_form_fields(form, visit.api.read_supplied_url if with_options else fetch_no_options)
    if submitted:
        restore_submitted_values(fields, submitted)
    await lay_out_typed_fields(visit, fields, submitted)
    return fields


def prefill_from_query(fields: list[FormField], query: QueryParams) -> None:
    """Prefill form fields from the URL's query parameters."""
    for field in list_all_fields(fields):
        if field.name in query:
            field.value = query.getlist(field.name) if field.kind == "several" else query[field.name]


async def render_command_form(
    visit: PortalRequestContext,
    offer: AvailableCommandResponse,
    submitted: SubmittedForm,
    back: str,
    problem: Problem | None = None,
    status: int = 200,
) -> Response:
    """Render a command's form. `submitted` holds the previous input, and `problem` says why it was rejected."""
    subject: Awaitable[dict[str, object] | None] = _fetch_subject_of_command_form(visit, offer)
    if offer["name"] in COMPLAINT_COMMANDS:
        subject = none_if_service_down(subject)
    form, context, progress = await asyncio.gather(
        prepare_command_form(visit, offer),
        none_if_forbidden_or_not_found(subject) if problem else subject,  # Input outlives the loss of access.
        _fetch_import_progress(visit, offer),
    )
    if offer["name"] in REGISTERING_COMMANDS:
        form["fields"] = ask_for_one_date(visit, form["fields"], submitted, problem)
    await _fill_fields(visit, offer, form["fields"], submitted)
    if submitted:
        form["key"] = submitted.get("key", [form["key"]])[0]
    form["fields"] = drop_unneeded_override_checkboxes(form["fields"], problem or {})
    summary = attach_errors_to_fields(form["fields"], problem) if problem else []
    return visit.render_page(
        "sittings/signing_form.html"
        if context and "sitting" in context
        else FORM_TEMPLATE_BY_COMMAND.get(offer["name"], "command.html"),
        status,
        command=offer,
        submit_word=get_command_placement(offer["name"]).button,
        back=back,
        problem=problem,
        summary=summary,
        mistakes=group_spreadsheet_errors(problem or {}),
        progress=progress,
        draft_digest=submitted.get(DRAFT_DIGEST_INPUT, [None])[0],
        **(context or {}),
        **form,
    )


async def _fill_fields(
    visit: PortalRequestContext, offer: AvailableCommandResponse, fields: list[FormField], submitted: SubmittedForm
) -> None:
    prefill_from_query(fields, visit.request.query_params)
    if submitted:
        restore_submitted_values(fields, submitted)
        advance_untouched_times(fields, visit.api.now, offer["zone"])
    if offer["name"] == "register":
        await offer_known_applicant(visit, fields, submitted)
    await lay_out_typed_fields(visit, fields, submitted)


async def _fetch_import_progress(visit: PortalRequestContext, offer: AvailableCommandResponse) -> object:
    """Return the progress of earlier spreadsheet uploads, or None if the command does not accept a spreadsheet."""
    url = _find_form_field_url(offer, "progress")
    return await visit.api.read_supplied_url(url) if url else None


async def _fetch_subject_of_command_form(
    visit: PortalRequestContext, offer: AvailableCommandResponse
) -> dict[str, object]:
    """Fetch the application, sitting, service or draft that the command is about, to show next to its form."""
    params = visit.request.path_params
    if application := params.get("application") or ("sitting" in params and offer["item"]):
        merits, state, institute, questions = await asyncio.gather(
            fetch_merits(visit, application, offer["name"]),
            fetch_case_state(visit, application),
            fetch_institute_form_context(visit, offer["name"], application),
            fetch_questions_to_agencies(
                visit, application, is_wanted="agency-answers" in get_command_placement(offer["name"]).evidence
            ),
        )
        calculations = await fetch_calculations(visit, application, state, offer["name"])
        shown = {"state": state, "questions": questions, "calculations": calculations, "merits": merits}
        return {**shown, "case": f"/cases/{application}", **institute}
    if "sitting" in params and offer["name"] in PROTOCOL_SIGNING_COMMANDS:
        sitting = await visit.api.read("/api/commission/v1/sittings/{sitting}", sitting=params["sitting"])
        return {"sitting": sitting, "table": {}}
    if "act" in params:
        return await _fetch_public_service_for_form(visit, params["act"], params["procedure"])
    if "entitlement" in params:
        benefit = await visit.api.read(
            "/api/commission/v1/entitlements/{entitlement}", entitlement=params["entitlement"]
        )
        return {"recipient": benefit}
    if "draft" in params and offer["papers"]:
        return {"draft": await visit.api.read("/api/intake/v1/drafts/{draft}", draft=params["draft"])}
    return {}


async def _fetch_public_service_for_form(visit: PortalRequestContext, act: str, procedure: str) -> dict[str, object]:
    """Fetch the public service that a command's form is about.

    If the service is not found, it belongs to an example or a template, because only those offer commands before they
    are published.
    """
    try:
        service = await visit.api.read("/api/intake/v1/procedures/{act}/{procedure}", act=act, procedure=procedure)
    except ApiError as problem:
        if problem.status != 404:
            raise
        acts = await visit.api.read("/api/intake/v1/acts", examples="true")
        return {"is_example": any(one["example"] for one in acts if one["code"] == act), "way_back": "/acts"}
    return {"service": service, "is_example": service["act"].get("example")}
