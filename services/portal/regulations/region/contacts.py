"""The pages on which a head or the operator enters an office's address, hours and telephone."""

import re
from collections.abc import Collection, Mapping
from typing import Final

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.api_types import OfficeDetailsResponse, Problem, TranslatedText
from services.portal.form_types import SubmittedForm
from services.portal.session import render_login
from services.portal.stale_forms import HTTP_STATUS_OF_STALE_FORM, describe_change, find_changed_texts, merge_texts
from services.portal.visit import GET_AND_POST, LANGUAGE_NAMES, PageRoute, PortalRequestContext
from shared.texts.languages import LANGUAGES
from shared.texts.phones import PHONE_PATTERN, format_phone, has_valid_phone_length, normalize_phone

TEXT_FIELDS: Final = ("address", "hours", "head_post")
ELIGIBILITY_INPUT_NAME_PREFIX = "eligibility."
OFFICE_CODE_INPUT_NAME = "details-of"
"""The name of the hidden, signed input that says which office the form edits, and what it showed at first."""


async def office_list_page(visit: PortalRequestContext) -> Response:
    """List the offices that the user may edit. The head of one office goes straight to its form."""
    offices = await _fetch_editable_offices(visit)
    if len(offices) == 1:
        return visit.redirect(f"/offices/{offices[0]['office']}")
    return visit.render_page("regulations/region/contacts/offices.html", offices=offices)


async def office_page(visit: PortalRequestContext) -> Response:
    code = visit.request.path_params["office"]
    if visit.request.method != "POST":
        office = await _fetch_editable_office(visit, code)
        return _render_office_form(visit, office, _build_initial_office_form_values(office))
    form = await visit.read_form()
    try:
        return await _save_office_details(visit, await _fetch_editable_office(visit, code), form)
    except ApiError as error:
        if error.status != 401:
            raise
    return await render_login(visit, 401, to=visit.request.url.path, kept={name: [text] for name, text in form.items()})


async def show_office_form_after_login(visit: PortalRequestContext, kept: SubmittedForm) -> Response:
    """Show the office's form again after a login, with what the user had entered before the session ended.

    Raises ForgedForm if the form belongs to another account.
    """
    typed = {name: texts[0] for name, texts in kept.items()}
    code = visit.signer.verify(visit.account_id, typed[OFFICE_CODE_INPUT_NAME])["office"]
    office = await _fetch_editable_office(visit, code)
    return _render_office_form(visit, office, _merge_present_values(visit, office, typed))


async def lacks_contacts(visit: PortalRequestContext, titles: Collection[str]) -> bool:
    """Find the office by its title, because a new act's provider has no code until the act is published."""
    offices = await visit.api.read("/api/intake/v1/offices")
    return not any(office["title"] in titles and office["address"] for office in offices)


def describe_faults_in_contacts(visit: PortalRequestContext, contacts: Mapping[str, str]) -> str:
    """The API cannot check a new act's contacts, because their office does not exist until the act is published."""
    if not contacts:
        return ""
    phone = str(normalize_phone(contacts.get("telephone", "")))
    is_valid_by_message = {
        "value-contacts-telephone": re.fullmatch(PHONE_PATTERN, phone) and has_valid_phone_length(phone),
        "value-contacts-hours": contacts.get("hours.ru"),
        "value-contacts-address": contacts.get("address.ru"),
    }
    return " ".join(visit.translate(message) for message, is_valid in is_valid_by_message.items() if not is_valid)


async def save_contacts_of_new_act(
    visit: PortalRequestContext, act: str, contacts: Mapping[str, str], key: str
) -> Response | None:
    """Save the contacts of the act's provider, and keep its other details. If they are refused, return their own form."""
    [procedures] = [one["procedures"] for one in await visit.api.read("/api/intake/v1/acts") if one["code"] == act]
    provider = procedures[0]["provider"]
    office = await _fetch_editable_office(visit, provider)
    stored = _build_initial_office_form_values(office)
    typed = {name: text for name, text in stored.items() if not name.startswith(("address.", "hours."))} | {**contacts}
    path, body = f"{INTAKE_API_PATH}/offices/{provider}/details", _build_office_request_body(typed, office)
    try:
        await visit.api.send_command("PUT", path, key, json=body)
    except ApiError as error:
        return _render_office_form(visit, office, typed, visit.describe_error(error), is_act_new=True)
    return None


def _merge_present_values(
    visit: PortalRequestContext, office: OfficeDetailsResponse, typed: Mapping[str, str]
) -> Mapping[str, str]:
    """Return the input with what others have changed since the form was opened, and note those changes for the page."""
    shown = visit.signer.verify(visit.account_id, typed.get(OFFICE_CODE_INPUT_NAME, "")).get("shown", {})
    changed = find_changed_texts(shown, _build_initial_office_form_values(office), typed)
    for change in changed:
        group, _, language = change.name.rpartition(".") if "." in change.name else (change.name, "", "")
        service = group.removeprefix(ELIGIBILITY_INPUT_NAME_PREFIX)
        title = office["services"].get(service, service) if service != group else visit.translate(f"office-{group}")
        title += f" ({LANGUAGE_NAMES[language]})" if language else ""
        visit.form_changes.append(describe_change(visit, change, title)._replace(anchor=group))
    return merge_texts(typed, changed)


async def _save_office_details(
    visit: PortalRequestContext, office: OfficeDetailsResponse, form: Mapping[str, str]
) -> Response:
    code, body = office["office"], _build_office_request_body(form, office)
    path, merged = f"{INTAKE_API_PATH}/offices/{code}/details", _merge_present_values(visit, office, form)
    try:
        await visit.api.send_command("PUT", path, form.get("key", ""), only_repeat=bool(visit.form_changes), json=body)
    except ApiError as error:
        if error.status == 401:
            raise
        if error.is_not_sent_before:
            return _render_office_form(visit, office, merged, status=HTTP_STATUS_OF_STALE_FORM)
        return _render_office_form(visit, office, merged, visit.describe_error(error), error.status)
    return visit.redirect_with_message(visit.translate("office-saved"), f"/offices/{code}")


def _render_office_form(
    visit: PortalRequestContext,
    office: OfficeDetailsResponse,
    typed: Mapping[str, str],
    problem: Problem | None = None,
    status: int = 200,
    *,
    is_act_new: bool = False,
) -> Response:
    wrong = {
        _get_input_group_of_error(error["pointer"]): ". ".join(dict.fromkeys((error["what"], error["how"]))).rstrip(
            ". "
        )
        for error in (problem or {}).get("errors") or ()
    }
    shown = _build_initial_office_form_values(office)
    seal = visit.signer.sign(visit.account_id, {"office": office["office"], "shown": shown})
    return visit.render_page(
        "regulations/region/contacts/office.html",
        status,
        office=office,
        typed=typed,
        problem=problem,
        wrong=wrong,
        seal=seal,
        is_act_new=is_act_new,
        has_own_eligibility=any(text for name, text in typed.items() if name.startswith(ELIGIBILITY_INPUT_NAME_PREFIX)),
    )


async def _fetch_editable_office(visit: PortalRequestContext, code: str) -> OfficeDetailsResponse:
    for office in await _fetch_editable_offices(visit):
        if office["office"] == code:
            return office
    raise ApiError(404, {})


async def _fetch_editable_offices(visit: PortalRequestContext) -> list[OfficeDetailsResponse]:
    """Return the offices that the user may edit: all for an operator, and their own for a head. The API checks this again."""
    if not visit.roles:
        raise ApiError(401, {})
    own = {grant.get("provider") for grant in visit.token_claims.grants if grant["role"] == "head"}
    offices = await visit.api.read("/api/intake/v1/offices")
    if editable := [office for office in offices if "operator" in visit.roles or office["office"] in own]:
        return editable
    raise ApiError(404, {})


def _build_initial_office_form_values(office: OfficeDetailsResponse) -> dict[str, str]:
    """Return the office's stored details by input name. A translation that equals the Russian text is left empty."""
    if not (translations := office["translations"]):
        return {}
    texts: dict[str, TranslatedText] = {name: text for name in TEXT_FIELDS if (text := translations[name])}
    texts |= {ELIGIBILITY_INPUT_NAME_PREFIX + service: text for service, text in translations["eligibility"].items()}
    values = {
        f"{name}.{language}": text[language]
        for name, text in texts.items()
        for language in LANGUAGES
        if language == "ru" or text[language] != text["ru"]
    }
    return values | {"telephone": format_phone(office["telephone"] or "")}


def _build_office_request_body(form: Mapping[str, str], office: OfficeDetailsResponse) -> dict[str, object]:
    def read_text(name: str) -> dict[str, str]:
        typed = {language: form.get(f"{name}.{language}", "").replace("\r\n", "\n") for language in LANGUAGES}
        return {language: text for language, text in typed.items() if text.strip()}

    eligibility = {service: read_text(ELIGIBILITY_INPUT_NAME_PREFIX + service) for service in office["services"]}
    return {
        "address": read_text("address"),
        "hours": read_text("hours"),
        "telephone": form.get("telephone", ""),
        "head_post": read_text("head_post") or None,
        "eligibility": {service: text for service, text in eligibility.items() if text},
    }


def _get_input_group_of_error(pointer: str) -> str:
    """Return the group of inputs that an error's JSON pointer lies in, such as `address` for `/address/kk`."""
    parts = [part for part in pointer.strip("/").replace("~1", "/").split("/") if part not in LANGUAGES]
    return ELIGIBILITY_INPUT_NAME_PREFIX + "/".join(parts[1:]) if parts[:1] == ["eligibility"] else "/".join(parts)


ROUTES: tuple[PageRoute, ...] = (
    ("/offices", office_list_page, ()),
    ("/offices/{office:path}", office_page, GET_AND_POST),
)
