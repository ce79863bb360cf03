"""Offers a known person's details on the registration form, and warns of their running cases and this year's help.

Without JavaScript, a button sends the form and gets it back with the offer. The script asks as soon as the IIN is typed.
"""

import json

from markupsafe import Markup
from pydantic import TypeAdapter, ValidationError
from starlette.responses import HTMLResponse, Response

from services.portal.api_client import ApiError
from services.portal.api_types import KnownApplicantDetails, KnownApplicantResponse
from services.portal.form_types import SubmittedForm
from services.portal.forms import FormField, list_all_fields
from services.portal.stale_forms import are_alike
from services.portal.templating import TEMPLATES
from services.portal.visit import PAGE_RESPONSE_HEADERS, PageRoute, PortalRequestContext
from shared.texts.pasted import remove_separators_from_pasted_number

NUMBER_FIELD_NAME = "applicant.number"
FIND_BUTTON_NAME, USE_BUTTON_NAME = "find-applicant", "use-known-details"
KNOWN_APPLICANT_BUTTON_NAMES = frozenset({FIND_BUTTON_NAME, USE_BUTTON_NAME})
"""The buttons that show the form again instead of sending its command."""
FILLED_INPUT_NAME = "known-details"
"""A hidden input with the texts that were filled in, and the IIN of the person whom they belong to."""
_FILLED_TEXTS_ADAPTER = TypeAdapter(dict[str, str])


async def known_applicant_fragment(visit: PortalRequestContext) -> Response:
    number = (await visit.read_form()).get("number", "")
    return HTMLResponse(_render_offer(visit, *await _search(visit, number)), headers=PAGE_RESPONSE_HEADERS)


async def offer_known_applicant(visit: PortalRequestContext, fields: list[FormField], submitted: SubmittedForm) -> None:
    """Put the offer below the field of the IIN. If the clerk has accepted it, also fill in the fields."""
    by_name = {field.name: field for field in list_all_fields(fields)}
    if (field := by_name.get(NUMBER_FIELD_NAME)) is None:
        return
    if not submitted and (previous := visit.request.query_params.get("previous")):
        field.value = await _fetch_applicant_number(visit, previous)
        submitted = {NUMBER_FIELD_NAME: [field.value], USE_BUTTON_NAME: [""]}
    is_asked = not KNOWN_APPLICANT_BUTTON_NAMES.isdisjoint(submitted)
    number = submitted.get(NUMBER_FIELD_NAME, [""])[0]
    known, failure = await _search(visit, number) if is_asked or number else (None, None)
    is_used, filled = USE_BUTTON_NAME in submitted, _read_filled_texts(submitted)
    if is_used and known and known["details"]:
        filled |= {NUMBER_FIELD_NAME: number, **_fill_untouched_fields(by_name, known["details"], submitted)}
    offer = _render_offer(visit, known, failure if is_asked else None, is_used, json.dumps(filled) if filled else "")
    field.schema = {**field.schema, "below": Markup(offer)}  # noqa: S704 (the template has escaped it)


async def _fetch_applicant_number(visit: PortalRequestContext, application: str) -> str:
    """A link names the previous application, because an IIN does not belong in a URL."""
    found = await visit.api.read("/api/intake/v1/applications/{application}", application=application)
    return found["applicant"]["number"] or ""


def list_inputs_of_another_person(submitted: SubmittedForm) -> list[str]:
    """If the IIN has changed since the details were filled in, return the inputs that still hold them."""
    filled = _read_filled_texts(submitted)
    former, typed = filled.pop(NUMBER_FIELD_NAME, ""), str(submitted.get(NUMBER_FIELD_NAME, [""])[0])
    if remove_separators_from_pasted_number(former) == remove_separators_from_pasted_number(typed):
        return []
    return [name for name, text in filled.items() if are_alike([text], [*map(str, submitted.get(name, ()))])]


def _read_filled_texts(submitted: SubmittedForm) -> dict[str, str]:
    try:
        return _FILLED_TEXTS_ADAPTER.validate_json(submitted.get(FILLED_INPUT_NAME, ["{}"])[0])
    except ValidationError:
        return {}


async def _search(visit: PortalRequestContext, number: str) -> tuple[KnownApplicantResponse | None, str | None]:
    """Return the answer, or else the key of a text that says why there is none. The form must open in either case."""
    search = {"who": remove_separators_from_pasted_number(number)}
    try:
        return await visit.api.post("/api/intake/v1/applicants/searches", json=search), None
    except ApiError as problem:
        return None, {401: "held-ended", 422: "known-wrong-number"}.get(problem.status, "known-failed")


def _render_offer(
    visit: PortalRequestContext,
    known: KnownApplicantResponse | None,
    failure: str | None,
    is_used: bool = False,
    filled: str = "",
) -> str:
    say = visit.build_formatter()
    template = TEMPLATES.get_template("cases/person/known.html")
    return template.render(say=say, t=say.translate, known=known, failure=failure, is_used=is_used, filled=filled)


def _fill_untouched_fields(
    fields: dict[str, FormField], details: KnownApplicantDetails, submitted: SubmittedForm
) -> dict[str, str]:
    """Return the texts that were put in, by input. Whatever the clerk has typed stays."""
    filled = {}
    values = {f"applicant.{name}": details.get(name) for name in ("kind", "name", "phone", "email", "language")}
    for name, value in (values | {"unit": details["unit"], "address": details["address"]}).items():
        if (field := fields.get(name)) is None or not value or value == field.value:
            continue
        is_untouched = (field.value or "").strip() in ("", field.schema.get("default"))
        if is_untouched and (not field.options or any(option["const"] == value for option in field.options)):
            field.value = filled[name] = str(value)
    typed_household = (text for name, texts in submitted.items() if name.startswith("household.") for text in texts)
    if "household" in fields and not any(text.strip() for text in typed_household):
        members = enumerate(details["household"])
        fields["household"].value = {f"{row}.{part}": text for row, member in members for part, text in member.items()}
        filled |= {f"household.{part}": text for part, text in fields["household"].value.items()}
    return filled


ROUTES: tuple[PageRoute, ...] = (("/known-applicant", known_applicant_fragment, ("POST",)),)
