"""The page on which an operator edits a procedure's regional values, such as amounts, time limits and documents.

It is used to introduce an act in a region, and to amend the act later. A submitted form is first checked and shown
again with the changes and their amounts in tenge. Only exactly the checked values can then be published.
"""

import json
from dataclasses import dataclass, field
from hashlib import sha256
from typing import Final, NotRequired, TypedDict
from uuid import uuid4

from starlette.responses import Response

from services.portal import session
from services.portal.api_client import ApiError
from services.portal.api_types import (
    AvailableCommandResponse,
    CommandAcceptedResponse,
    ProcedureValuesResponse,
    ValueLineResponse,
)
from services.portal.command import render_command_form
from services.portal.command_sending import command_form_page
from services.portal.form_types import FormValues, SubmittedForm
from services.portal.forms import build_form_fields, build_request_body
from services.portal.regulations.region import contract, value_form
from services.portal.regulations.region.contacts import (
    describe_faults_in_contacts,
    lacks_contacts,
    save_contacts_of_new_act,
)
from services.portal.regulations.region.stale_values import list_shown_values, merge_present_values
from services.portal.regulations.region.value_form import Inputs, select_inputs_by_name_prefix
from services.portal.stale_forms import HTTP_STATUS_OF_STALE_FORM
from services.portal.visit import GET_AND_POST, LANGUAGE_NAMES, PageRoute, PortalRequestContext

CHECKS_ROUTE: Final = "/api/intake/v1/procedures/{act}/{procedure}/values/checks"
SIGNED_FORM_STATE_INPUT_NAME = "values-of"
"""The name of the hidden, signed input that carries the form's state between requests.

The state names the act and the procedures being edited, and holds the input from the form's first page.
"""
CONTACTS_INPUT_PREFIX = "_contacts"
"""Stands in place of a procedure's code in the inputs for the provider's contacts, which are no values of the act."""
EXPAND_BUTTON_NAME = "open"
"""The name of the buttons that expand a row or add a new one. A button's value is the id of the row or list."""


class TakeoverCommand(AvailableCommandResponse):
    """`kept_values` saves the second page's inputs while the operator is back on the first page."""

    kept_values: NotRequired[Inputs]


class FormState(TypedDict):
    """What the signed input carries. `takeover` is the first page's request, and `checked` a digest of the checked values.

    `shown` holds each procedure's stored values, as far as the form has inputs for them.
    """

    act: str
    codes: list[str]
    takeover: NotRequired[FormValues]
    first_page: NotRequired[SubmittedForm]
    checked: NotRequired[str | None]
    version: NotRequired[int | None]
    key: NotRequired[str]
    shown: NotRequired[dict[str, Inputs]]


@dataclass
class RegionalValuesForm:
    """The form in which an operator edits one procedure's regional values, such as amounts and time limits.

    - `inputs`: what the operator typed.
    - `before`: the API's response with the values before editing. For a new act, they are those of the copied act.
    - `after`: the API's response with the edited values. It equals `before` until they are valid.
    - `errors`: an error message for each invalid row of the form.
    """

    code: str
    before: ProcedureValuesResponse
    after: ProcedureValuesResponse
    inputs: Inputs
    errors: dict[str, str] = field(default_factory=dict)

    def list_rows(self, part: str) -> list[str]:
        return value_form.list_rows(self.inputs, part)

    def get_line(self, key: str) -> ValueLineResponse | None:
        return self.after["lines"].get(key) or self.before["lines"].get(key)

    def list_languages_with_old_title(self, key: str) -> list[str]:
        """Return the languages that the operator passed over when renaming the service or a criterion."""
        old, new = (_find_regional_value(shown, key) or {} for shown in (self.before, self.after))
        name = "name" if key == "title" else "title"
        if key.partition("/")[0] not in ("title", "expertise", "scores") or not (old and new) or old[name] == new[name]:
            return []
        return [LANGUAGE_NAMES[language] for language, text in new[name].items() if text in old[name].values()]

    def list_changed_regional_values(self) -> list[tuple[str, ValueLineResponse | None, ValueLineResponse | None]]:
        """Return each regional value that the operator changed, as (key, old description or None, new description or None)."""
        old, new = self.before["lines"], self.after["lines"]
        changed = (
            key for key in old | new if _find_regional_value(self.before, key) != _find_regional_value(self.after, key)
        )
        return [(key, old.get(key), new.get(key)) for key in changed]


def _find_regional_value(shown: ProcedureValuesResponse, key: str) -> FormValues | None:
    part, _, code = key.partition("/")
    value: FormValues | None = shown["values"][part].get(code) if code else shown["values"][part]
    return value


async def show_second_page_of_copy_legal_act_form(visit: PortalRequestContext) -> Response:
    """Validate the first page of the form that copies a legal act for another region, and show the second page.

    On the second page, the operator edits the act's amounts, time limits and documents. Nothing is published yet.
    """
    if "check" in visit.request.query_params or visit.api.token is None:
        return await command_form_page(visit)
    form, params = await visit.request.form(), visit.request.path_params
    submitted = {name: [str(value) for value in form.getlist(name)] for name in form}
    offer: TakeoverCommand = visit.signer.verify(visit.account_id, submitted.get("command", [""])[0])
    fields = await build_form_fields(offer["form"], visit.api.read_supplied_url)
    body = build_request_body(offer["form"], fields, submitted, offer["zone"])
    back = visit.request.url.path.rpartition("/")[0]
    try:
        await visit.api.send_command("POST", offer["href"], uuid4().hex, "1", json=body)
    except ApiError as problem:
        if problem.status == 401:
            return await session.render_login(visit, 401, to=back, kept=submitted)
        return await render_command_form(visit, offer, submitted, back, visit.describe_error(problem), problem.status)
    codes = list(dict.fromkeys([params["procedure"], *body.get("also", ())]))
    answers = {name: texts for name, texts in submitted.items() if name != "command"}
    subject: FormState = {"act": params["act"], "codes": codes, "takeover": body, "first_page": answers}
    return await _render_regional_values_page(visit, subject, offer.get("kept_values", {}))


async def regional_values_page(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    if visit.request.method != "POST":
        return await _render_regional_values_page(visit, {"act": params["act"], "codes": [params["procedure"]]}, {})
    form = await visit.request.form()
    submitted = {name: form.getlist(name) for name in form}
    try:
        if visit.api.token is not None:
            return await _handle_regional_values_form(visit, submitted)
    except ApiError as problem:
        if problem.status != 401:
            raise
    return await session.render_login(visit, 401, to=visit.request.url.path, kept=submitted)


async def restore_regional_values_form_after_login(visit: PortalRequestContext, submitted: SubmittedForm) -> Response:
    """Show the form that the operator was filling in when the session ended. Raises ForgedForm."""
    return await _render_regional_values_page(visit, *_read_regional_values_form(visit, submitted))


def _read_regional_values_form(visit: PortalRequestContext, submitted: SubmittedForm) -> tuple[FormState, Inputs]:
    typed = {name: str(values[-1]).strip() for name, values in submitted.items()}
    return visit.signer.verify(visit.account_id, typed.get(SIGNED_FORM_STATE_INPUT_NAME, "")), typed


async def _handle_regional_values_form(visit: PortalRequestContext, submitted: SubmittedForm) -> Response:
    subject, typed = _read_regional_values_form(visit, submitted)
    if "first-page" in typed and "first_page" in subject:
        return await _render_form_to_copy_act_for_region(visit, subject, typed)
    contacts = _read_contacts(subject, typed)
    is_checked = subject.get("checked") == _compute_values_digest(subject, typed)
    if "publish" not in typed or not is_checked or describe_faults_in_contacts(visit, contacts):
        return await _render_regional_values_page(visit, subject, typed)
    try:
        result = await _publish_regional_values(visit, subject, typed)
    except ApiError as problem:
        if problem.status == 401:
            raise
        return await _render_regional_values_page(visit, subject, typed, problem)
    message = visit.translate("act-introduced" if "takeover" in subject else "values-amended")
    act = result["id"].partition("/")[0]
    if contacts:
        try:
            if refused := await save_contacts_of_new_act(visit, act, contacts, f"{subject['key']}:contacts"):
                return refused
        except ApiError:
            message = visit.translate("act-introduced-without-contacts")
    return visit.redirect_with_message(message, f"/acts/{act}", after=result["after"])


def _read_contacts(subject: FormState, typed: Inputs) -> Inputs:
    """Return the inputs of the contacts' form, if any was typed here. The address is that of the provider's requisites."""
    contacts = select_inputs_by_name_prefix(typed, CONTACTS_INPUT_PREFIX)
    if "takeover" not in subject or not any(contacts.values()):
        return {}
    return contacts | {"address.ru": typed.get(f"{subject['codes'][0]}/requisites/provider/address", "")}


async def _render_form_to_copy_act_for_region(
    visit: PortalRequestContext, subject: FormState, typed: Inputs
) -> Response:
    code = subject["codes"][0]
    offers = await visit.api.read(
        "/api/intake/v1/procedures/{act}/{procedure}/commands", act=subject["act"], procedure=code
    )
    if (offer := next((offer for offer in offers if offer["name"] == "take-over-act"), None)) is None:
        raise ApiError(404, {})
    kept = {name: text for name, text in typed.items() if "/" in name or name == "compared"}
    command: TakeoverCommand = {**offer, "kept_values": kept}
    return await render_command_form(visit, command, subject["first_page"], f"/services/{subject['act']}/{code}")


async def _publish_regional_values(
    visit: PortalRequestContext, subject: FormState, typed: Inputs
) -> CommandAcceptedResponse:
    (code, values), *others = _parse_regional_values_by_procedure(subject, typed).items()
    act, headers = subject["act"], {"Idempotency-Key": subject["key"]}
    if "takeover" in subject:
        takeover: Final = "/api/intake/v1/procedures/{act}/{procedure}/takeover"
        body = subject["takeover"] | {"values": values, "also_values": dict(others)}
        return await visit.api.post(takeover, act=act, procedure=code, headers=headers, json=body)
    amendments: Final = "/api/intake/v1/procedures/{act}/{procedure}/amendments"
    headers["If-Match"] = f'"{subject["version"]}"'
    body = {"values": values, "since": typed.get("since") or None}
    return await visit.api.post(amendments, act=act, procedure=code, headers=headers, json=body)


async def _render_regional_values_page(
    visit: PortalRequestContext, subject: FormState, typed: Inputs, problem: ApiError | None = None
) -> Response:
    """Render the page of a procedure's values, after checking any inputs in `typed`. `problem` says why publishing failed."""
    stored = {code: await _fetch_stored_values(visit, subject, code) for code in subject["codes"]}
    for code, shown in subject.get("shown", {}).items():
        typed = merge_present_values(visit, code, shown, stored[code], typed)
    forms = [await _check_regional_values_form(visit, subject, code, stored[code], typed) for code in subject["codes"]]
    if "takeover" not in subject and not forms[0].before["amendable"]:
        return visit.redirect(f"/acts/{subject['act']}")
    if faults := describe_faults_in_contacts(visit, _read_contacts(subject, typed)):
        forms[0].errors.setdefault("requisites/provider", faults)
    is_wrong = any(form.errors for form in forms)
    is_complete = EXPAND_BUTTON_NAME not in typed and all(
        select_inputs_by_name_prefix(typed, code) for code in subject["codes"]
    )
    checked = _compute_values_digest(subject, typed) if is_complete and not is_wrong else None
    signed: FormState = {**subject, "checked": checked, "version": forms[0].before["version"], "key": uuid4().hex}
    if "takeover" not in subject:
        signed["shown"] = {form.code: list_shown_values(visit, form.before, form.inputs) for form in forms}
    if visit.form_changes:
        problem = None  # The notice says more than the API's refusal of the old version.
    return visit.render_page(
        "regulations/region/values.html",
        HTTP_STATUS_OF_STALE_FORM if visit.form_changes else problem.status if problem else 422 if is_wrong else 200,
        forms=forms,
        act=subject["act"],
        takeover=subject.get("takeover"),
        subject=visit.signer.sign(visit.account_id, signed),
        is_checked=checked is not None,
        since=typed.get("since", ""),
        opened=typed.get(EXPAND_BUTTON_NAME),
        new_code=f"own-{uuid4().hex[:6]}",
        problem=problem and visit.describe_error(problem),
        contacts=select_inputs_by_name_prefix(typed, CONTACTS_INPUT_PREFIX),
        asks_contacts="takeover" in subject and await lacks_contacts(visit, subject["takeover"]["name"].values()),
    )


def _build_check_request(subject: FormState) -> FormValues:
    return {"takeover": True, "since": subject["takeover"]["since"]} if "takeover" in subject else {}


async def _fetch_stored_values(visit: PortalRequestContext, subject: FormState, code: str) -> ProcedureValuesResponse:
    return await visit.api.post(CHECKS_ROUTE, act=subject["act"], procedure=code, json=_build_check_request(subject))


async def _check_regional_values_form(
    visit: PortalRequestContext, subject: FormState, code: str, before: ProcedureValuesResponse, typed: Inputs
) -> RegionalValuesForm:
    original = value_form.convert_regional_values_to_form_inputs(before["values"], visit.language)
    if not select_inputs_by_name_prefix(typed, code):
        return RegionalValuesForm(code, before, before, value_form.collapse_rows(original))
    opened = typed.get(EXPAND_BUTTON_NAME, "").removeprefix(f"{code}/")
    form = RegionalValuesForm(
        code, before, before, value_form.expand_row(_select_inputs_of_procedure(typed, code), original, opened)
    )
    request = {
        "since": typed.get("since") or None,
        **_build_check_request(subject),
        "values": value_form.convert_form_inputs_to_regional_values(form.inputs),
    }
    try:
        form.after = await visit.api.post(CHECKS_ROUTE, act=subject["act"], procedure=code, json=request)
    except ApiError as problem:
        if problem.status != 422:
            raise
        first = next(iter(problem.field_errors), None)
        general = {"since": f"{first['what']}. {first['how']}" if first else problem.details["title"]}
        form.errors = value_form.group_errors_by_row(problem.details, form.inputs) or general
    return form


def _select_inputs_of_procedure(typed: Inputs, code: str) -> Inputs:
    """Return one procedure's form inputs, plus the checkbox that confirms that the values were compared with the act."""
    return select_inputs_by_name_prefix(typed, code) | ({"compared": "yes"} if "compared" in typed else {})


def _parse_regional_values_by_procedure(subject: FormState, typed: Inputs) -> dict[str, FormValues]:
    return {
        code: value_form.convert_form_inputs_to_regional_values(_select_inputs_of_procedure(typed, code))
        for code in subject["codes"]
    }


def _compute_values_digest(subject: FormState, typed: Inputs) -> str:
    """Return a digest of the form's values, to detect an edit that the operator made after reviewing them."""
    values = [{**values, "compared": None} for values in _parse_regional_values_by_procedure(subject, typed).values()]
    return sha256(json.dumps([values, typed.get("since", "")], sort_keys=True).encode()).hexdigest()


ROUTES: tuple[PageRoute, ...] = (
    ("/services/{act}/{procedure}/take-over-act", show_second_page_of_copy_legal_act_form, ("POST",)),
    ("/acts/{act}/{procedure}/values", regional_values_page, GET_AND_POST),
    *contract.ROUTES,
)
