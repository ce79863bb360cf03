"""Sends a command's form. The command runs only once, even if the user presses the button several times."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from starlette.datastructures import QueryParams
from starlette.responses import JSONResponse, Response

from services.portal import eds, session
from services.portal.api_client import ApiError, none_if_forbidden_or_not_found, none_if_unavailable
from services.portal.api_types import AvailableCommandResponse, CommandResult, RequestFieldError
from services.portal.attachments import copy_files_from_other_case, upload_chosen_files
from services.portal.cases.admission import SEND_TOO_BUTTON_NAME, admit
from services.portal.cases.incomplete.prefill import prefill_missing_documents_form
from services.portal.cases.known_applicant import (
    FILLED_INPUT_NAME,
    KNOWN_APPLICANT_BUTTON_NAMES,
    list_inputs_of_another_person,
)
from services.portal.cases.receipt_time import REGISTERING_COMMANDS, choose_registration_time
from services.portal.command import build_filled_fields, find_available_command, find_same_command, render_command_form
from services.portal.expertise.forms import (
    DRAFT_DIGEST_INPUT,
    DRAFT_KIND_BY_COMMAND,
    is_draft_unchanged,
    keep_draft,
)
from services.portal.expertise.sole_expert import give_opinion
from services.portal.form_types import FormValue, SubmittedForm
from services.portal.forms import (
    FormField,
    attach_errors_to_fields,
    has_identification_number_field,
    list_all_fields,
    list_emptied_fields,
    list_overlong_fields,
)
from services.portal.offices.operator.seats import form_body_with_seats
from services.portal.sent_command import SentCommand
from services.portal.stale_commands import describe_changed_fields, find_changed_fields, merge_changed_fields
from services.portal.stale_forms import HTTP_STATUS_OF_STALE_FORM, ChangedInput
from services.portal.stale_rows import MovedRows, find_moved_rows
from services.portal.typed_fields import ROW_BUTTON_NAMES, apply_row_button, build_body_with_typed_answers
from services.portal.visit import PortalRequestContext
from shared.texts.commands import load_command_texts

DRY_RUN_MODE_BY_QUERY_PARAMETER = {"check": "1", "text": "text"}
"""Maps a query parameter of a form submission to the API's dry-run mode, in which nothing is saved.

The page's JavaScript sends `check` to validate the fields, and `text` to get the text that the user must sign.
"""
REFUSALS_OF_OUTDATED_OFFER = ("opinions-changed", "materials-changed", "sum-changed")
"""The form then needs the new digest or sum."""
REDIRECT_PATH_BY_COMMAND = {
    **dict.fromkeys(("register", "register-again", "give-code"), "/cases/{id}/receipt"),
    **dict.fromkeys(
        ("write-to-office", "write-to-applicant", "request-document", "replace-documents"),
        "/cases/{id}?part=messages#conversation",
    ),
    **dict.fromkeys(("ask-applicant", "answer-expert"), "/cases/{id}?part=messages#conversation"),
    **dict.fromkeys(("add-points", "correct-points"), "/sittings/{id}/ranking"),
    **dict.fromkeys(("exclude-application", "reinstate-application"), "/sittings/{id}/ranking"),
    **dict.fromkeys(("turn-away", "list-missing-documents"), "/incomplete/{id}"),
    "add-note": "/cases/{id}?part=messages#notes",
    **dict.fromkeys(("write-inquiry", "replace-contract-scan"), "/cases/{application}?part=papers"),
    "annul-registration": "/cases/{id}/register-again",
    "cancel-refusal": "/cases/{id}",
    "announce-call": "/acts/{act}",
    "set-figure": "/acts/{id}",
    "open-account": "/people/{id}",
    "form-body": "/bodies/{id}",
    "begin-application": "/drafts/{id}",
    "record-share-sent-back": "/entitlements/{id}",
    "tell-circumstance": "/payments/{id}?part=stopped",
    "send-registry": "/payments/{id}?part=stopped",
    "discard-draft": "/",
}
"""The page to open after each of these commands. Other commands return to the previous page."""
SENDER_BY_COMMAND: dict[str, Callable[[SentCommand], Awaitable[CommandResult]]] = {
    "admit": admit,
    "opine": give_opinion,
    "form-body": form_body_with_seats,
}
"""The forms that may send further commands."""


class PresentForm(NamedTuple):
    """A sent command as it is offered now, and its inputs whose stored values have changed since the form was opened."""

    offer: AvailableCommandResponse
    changed: Sequence[ChangedInput] = ()
    moved: Sequence[MovedRows] = ()

    @property
    def is_stale(self) -> bool:
        return bool(self.changed or self.moved)


async def command_form_page(visit: PortalRequestContext) -> Response:
    """Show a command's form on GET, and submit the command on POST. Repeated submissions run it only once."""
    back = visit.request.url.path.rsplit("/", 1)[0]
    if visit.request.method == "POST":
        async with visit.request.form() as form:
            return await _submit_command(visit, back, {name: form.getlist(name) for name in form})
    offer = await find_available_command(visit)
    return (
        visit.redirect(back) if offer is None or offer["blocked"] else await render_command_form(visit, offer, {}, back)
    )


async def _submit_command(visit: PortalRequestContext, back: str, submitted: dict[str, list[FormValue]]) -> Response:
    """The script sends `keep` with a form whose files it has left out, so that form must never run."""
    if visit.api.token is None or "keep" in visit.request.query_params:
        return await session.render_login(visit, 401, to=back, kept=submitted)
    offer: AvailableCommandResponse = visit.signer.verify(visit.account_id, submitted.get("command", [""])[0])
    fields = await build_filled_fields(visit, offer["form"], submitted)
    if "turn-away" in submitted and offer["name"] == "register" and not list_inputs_of_another_person(submitted):
        return await _render_turn_away_form(visit, offer, submitted, back)
    try:
        return await _send_form(visit, offer, fields, submitted, back)
    except ApiError as error:
        problem = _point_to_overlong_texts(visit, error, fields, submitted)
    if offer["name"] == "register":
        _name_documents_of_empty_package(visit, problem, fields)
    dry_run = _get_dry_run_mode(visit)
    if dry_run == DRY_RUN_MODE_BY_QUERY_PARAMETER["check"]:
        attach_errors_to_fields(fields, visit.describe_error(problem))
        return JSONResponse({f.name: f.wrong for f in list_all_fields(fields) if f.wrong})
    if dry_run and (text := problem.details.get("text")):
        return await eds.signing_request_for_command(visit, text, problem.details.get("bin"))
    if problem.is_idempotency_key_reused and has_identification_number_field(fields):
        return await _render_cleared_form(visit, offer, back, problem.status)
    return await _handle_rejected_command(visit, offer, submitted, back, problem)


def _get_dry_run_mode(visit: PortalRequestContext) -> str | None:
    query = visit.request.query_params
    return next((mode for name, mode in DRY_RUN_MODE_BY_QUERY_PARAMETER.items() if name in query), None)


async def _send_form(
    visit: PortalRequestContext,
    offer: AvailableCommandResponse,
    fields: list[FormField],
    submitted: dict[str, list[FormValue]],
    back: str,
) -> Response:
    """Do what the pressed button asks for. Raises ApiError."""
    dry_run = _get_dry_run_mode(visit)
    await upload_chosen_files(visit, fields, submitted)
    if unfinished := await _render_unfinished_form(visit, offer, fields, submitted, back):
        return unfinished
    if not dry_run:
        await copy_files_from_other_case(visit, fields, submitted)
    body = build_body_with_typed_answers(offer["form"], fields, submitted, offer["zone"])
    present = await _fetch_present_form(visit, offer, fields, submitted)
    is_draft = "keep-draft" in submitted and offer["name"] in DRAFT_KIND_BY_COMMAND
    if present.is_stale and (dry_run or is_draft):
        return await _render_stale_form(visit, offer, present, submitted, back)
    if not present.is_stale:
        _refuse_emptied_fields(visit, offer, fields, submitted)
    if offer["name"] in REGISTERING_COMMANDS and not dry_run:
        body |= choose_registration_time(visit, offer, body, submitted)
    if is_draft:
        return await keep_draft(visit, offer["name"], body, submitted.get(DRAFT_DIGEST_INPUT, [None])[0])
    version = None if dry_run else present.offer.get("version")
    sent = SentCommand(visit, offer, submitted, body, dry_run, only_repeat=present.is_stale, version=version)
    try:
        result = await SENDER_BY_COMMAND.get(offer["name"], SentCommand.send)(sent)
    except ApiError as problem:
        if not problem.is_not_sent_before:
            raise
        return await _render_stale_form(visit, offer, present, submitted, back)
    return JSONResponse({}) if dry_run else _respond_to_successful_command(sent, result, back)


async def _render_unfinished_form(
    visit: PortalRequestContext,
    offer: AvailableCommandResponse,
    fields: list[FormField],
    submitted: SubmittedForm,
    back: str,
) -> Response | None:
    """Show the form again if it holds another person's details, or if the pressed button only adds to it."""
    if others := list_inputs_of_another_person(submitted):
        own = {name: values for name, values in submitted.items() if name not in (*others, FILLED_INPUT_NAME)}
        return await render_command_form(visit, offer, own, back, visit.build_portal_error("known-other"), 409)
    if submitted.keys() & {"upload-only", *KNOWN_APPLICANT_BUTTON_NAMES, *ROW_BUTTON_NAMES}:
        return await render_command_form(visit, offer, apply_row_button(fields, submitted), back)
    return None


def _refuse_emptied_fields(
    visit: PortalRequestContext, offer: AvailableCommandResponse, fields: list[FormField], submitted: SubmittedForm
) -> None:
    """Requests omit empty fields, so a partial command would silently keep the old value."""
    emptied = list_emptied_fields(fields, submitted) if offer["form"].get("partial") else []
    errors: list[RequestFieldError] = [
        {"pointer": f"/{field.name}", "what": visit.translate("not-removable").format(field.schema["default"])}
        for field in emptied
        if not field.schema.get("send_blank")
    ]
    if errors:
        raise ApiError(422, {"title": visit.translate("not-saved"), "errors": errors})


async def _fetch_present_form(
    visit: PortalRequestContext, offer: AvailableCommandResponse, fields: list[FormField], submitted: SubmittedForm
) -> PresentForm:
    """Find no changes if the command is not offered any more. The API then refuses it, or repeats its result."""
    is_check = _get_dry_run_mode(visit) == DRY_RUN_MODE_BY_QUERY_PARAMETER["check"]
    is_stored_for_signing = "conclusion_href" in offer and any(submitted.get("signature", ()))
    if is_check or is_stored_for_signing or not fields or await is_draft_unchanged(visit, offer["name"], submitted):
        return PresentForm(offer)
    if (present := await none_if_unavailable(find_same_command(visit, offer))) is None:
        return PresentForm(offer)
    before, now = [await build_filled_fields(visit, one["form"], {}) for one in (offer, present)]
    moved = find_moved_rows(before, now, fields)
    changed = find_changed_fields(before, now, submitted)
    return PresentForm(present, [one for one in changed if not any(rows.owns(one.name) for rows in moved)], moved)


async def _render_stale_form(
    visit: PortalRequestContext,
    offer: AvailableCommandResponse,
    present: PresentForm,
    submitted: SubmittedForm,
    back: str,
) -> Response:
    now, before = await asyncio.gather(
        *(build_filled_fields(visit, one["form"], {}, with_options=True) for one in (present.offer, offer))
    )
    visit.form_changes = describe_changed_fields(visit, present.changed, now, before)
    merged = merge_changed_fields(submitted, present.changed, now)
    for rows in present.moved:
        visit.form_changes += rows.describe(visit)
        merged = rows.merge(merged)
    kept = {name: values for name, values in merged.items() if name != DRAFT_DIGEST_INPUT}
    return await render_command_form(visit, present.offer, kept, back, status=HTTP_STATUS_OF_STALE_FORM)


def _point_to_overlong_texts(
    visit: PortalRequestContext, error: ApiError, fields: list[FormField], submitted: SubmittedForm
) -> ApiError:
    """The API refuses a body that is far too large unread, so it cannot name the field or its limit."""
    overlong = list_overlong_fields(fields, submitted) if error.status == 413 else []
    errors: list[RequestFieldError] = [
        {"pointer": f"/{field.name}", "what": visit.translate("too-long").format(length, field.schema["maxLength"])}
        for field, length in overlong
    ]
    return ApiError(422, {**error.details, "errors": errors}) if errors else error


def _name_documents_of_empty_package(visit: PortalRequestContext, error: ApiError, fields: list[FormField]) -> None:
    """The API's schema refuses an empty list before any rule runs, so that error has no code and names no document."""
    needed = [option["title"] for f in fields if f.name == "documents" for option in f.options if option.get("needed")]
    for fault in error.details.get("errors") or ():
        if needed and fault["pointer"] == "/documents" and not fault.get("code"):
            fault["what"] = visit.translate("documents-missing").format("; ".join(needed))


async def _render_turn_away_form(
    visit: PortalRequestContext, register: AvailableCommandResponse, submitted: dict[str, list[FormValue]], back: str
) -> Response:
    """Replace the registration form with the form on which a clerk turns away an application that lacks documents."""
    if (offer := await find_available_command(visit, "turn-away")) is None:
        return visit.redirect(back)
    return await render_command_form(visit, offer, prefill_missing_documents_form(register, submitted), back)


def _respond_to_successful_command(sent: SentCommand, result: CommandResult, back: str) -> Response:
    """Redirect to the page that follows a successful command.

    If the result has a one-time code or remarks on an uploaded table, show the result instead, so that it stays out of
    URLs.
    """
    visit, offer = sent.visit, sent.offer
    if "code" in result:  # Show a one-time code in the response body, never in a URL.
        return visit.render_page("offices/operator/code.html", code=result, says=offer["says"], back=back)
    if offer["name"] == "import-staff":
        return visit.render_page("regulations/region/staff_codes.html", result=result)
    next_page = REDIRECT_PATH_BY_COMMAND.get(offer["name"], back).format_map({**visit.request.path_params, **result})
    parts = urlsplit(next_page)
    next_path, query = parts._replace(query="").geturl(), parts.query
    message = _build_success_message(sent, result)
    next_query = {"after": result.get("after", ""), **QueryParams(query)}
    if result.get("remarks") or "stopped" in result:  # Names and a table's headings do not belong in a URL either.
        onward = f"{next_path}?{QueryParams(next_query)}"
        return visit.render_page("table_result.html", command=offer, message=message, result=result, onward=onward)
    return visit.redirect_with_message(message, next_path, **next_query)


def _build_success_message(sent: SentCommand, result: CommandResult) -> str:
    """Return the message that tells the user that a command succeeded.

    For an uploaded table, it says how many organisations were imported.
    """
    visit, offer = sent.visit, sent.offer
    if offer.get("followed_by") and SEND_TOO_BUTTON_NAME in sent.submitted:
        return visit.translate("admitted-and-sent")
    if "conclusion_href" in offer:
        return visit.translate("sole-opinion-done")
    if any(line["format"] == "pending" for line in offer.get("says", ())):
        return visit.translate("passed-for-confirmation")
    if offer["name"] == "draw-pay-list" and not result.get("id"):
        return visit.translate("all-withheld")
    if "organisations" not in result:
        text = load_command_texts().commands.get(offer["name"])
        return text.done.render(visit.language, {}) if text else visit.translate("done")
    return (
        visit.translate("taken-before")
        if result["again"]
        else visit.translate("taken").format(result["organisations"], result["new"])
    )


async def _render_cleared_form(
    visit: PortalRequestContext, offer: AvailableCommandResponse, back: str, status: int
) -> Response:
    """Show an empty form, because the user has reused an already submitted form for another person.

    Anything that the user did not overwrite, such as scans and consent, would still belong to the previous person.
    """
    fresh = await find_available_command(visit) or offer  # its defaults, such as the time of receipt, have moved on
    return await render_command_form(visit, fresh, {}, back, visit.build_portal_error("sent-for-another"), status)


async def _handle_rejected_command(
    visit: PortalRequestContext,
    offer: AvailableCommandResponse,
    submitted: dict[str, list[FormValue]],
    back: str,
    problem: ApiError,
) -> Response:
    """Show the form again with the user's input and the error."""
    if problem.status == 401:
        return await session.render_login(visit, 401, to=back, kept=submitted)
    is_draft_changed = "draft" in visit.request.path_params and problem.status in (404, 409)
    if is_draft_changed or problem.details.get("code") in REFUSALS_OF_OUTDATED_OFFER:
        fresh = await none_if_forbidden_or_not_found(find_available_command(visit))
        offer = fresh or offer
    if problem.is_idempotency_key_reused:
        submitted = {name: values for name, values in submitted.items() if name != "key"}
    if problem.details.get("code") == "expert-draft-changed":  # No field conflicts, so the next try may save.
        submitted = {name: values for name, values in submitted.items() if name != DRAFT_DIGEST_INPUT}
    status = eds.HTTP_STATUS_OVERRIDE_BY_ERROR_CODE.get(problem.details.get("code", ""), problem.status)
    return await render_command_form(visit, offer, submitted, back, visit.describe_error(problem), status)
