"""Convert between the inputs of the form that edits an outside agency and the fields of the agencies API."""

import json
from collections.abc import Mapping
from typing import Final

from starlette.datastructures import FormData

from services.portal.api_types import AgencyResponse, Problem, RequestFieldError
from services.portal.form_types import FormValues
from shared.texts.pasted import remove_invisible_characters

AGENCY_PERMISSIONS_BY_GROUP = {
    "nameless": ("cases", "terms", "money", "evaluations"),
    "personal": ("people", "lookup", "pay", "answers", "applications", "benefits", "portal"),
}
"""The permissions that an outside agency can have, grouped by whether they reveal personal data.

The form shows the groups separately, because access to personal data needs a stronger legal ground.
"""
AGENCY_QUESTION_CODES = ("alive", "resident", "small-business", "tax-arrears", "fee-paid")
TEXT_FIELDS: Final = ("title", "ground")
OPTIONAL_TEXT_FIELDS: Final = ("hook", "issuer", "audience", "other_clients", "iin_claim", "keys")
LIST_FIELDS: Final = ("rights", "procedures", "questions")
EXTRA_FIELDS_BY_PERMISSION = {
    "answers": ("questions",),
    "portal": ("issuer", "audience", "other_clients", "iin_claim", "keys"),
}
"""For each permission, the form fields that apply only if the agency has that permission."""
FIELD_NAMES = ("name", *TEXT_FIELDS, *LIST_FIELDS, *OPTIONAL_TEXT_FIELDS)


def read_agency_form_values(form: FormData) -> FormValues:
    """Return the values that the user entered in the agency form, in the shape that the form's template expects."""
    names = ("name", "version", *TEXT_FIELDS, *OPTIONAL_TEXT_FIELDS)
    texts = {name: remove_invisible_characters(str(form.get(name, ""))).strip() for name in names}
    lists = {name: [str(value) for value in form.getlist(name)] for name in LIST_FIELDS}
    return {**texts, **lists, "kafka": "kafka" in form}


def build_initial_agency_form_values(agency: AgencyResponse) -> FormValues:
    texts = {name: agency[name] or "" for name in (*TEXT_FIELDS, *OPTIONAL_TEXT_FIELDS)}
    texts["other_clients"] = ", ".join(agency["other_clients"] or ())
    keys = json.dumps(agency["keys"], indent=1) if agency["keys"] else ""
    return {**texts, **{name: agency[name] for name in (*LIST_FIELDS, "kafka", "version")}, "keys": keys}


def list_prefilled_inputs(agency: AgencyResponse) -> dict[str, list[str]]:
    """Return what the untouched form would send."""
    values = build_initial_agency_form_values(agency)
    texts = {name: [values[name]] for name in (*TEXT_FIELDS, *OPTIONAL_TEXT_FIELDS)}
    return texts | {name: list(values[name]) for name in LIST_FIELDS} | {"kafka": ["on"] if values["kafka"] else []}


def build_agency_request_body(typed: FormValues) -> FormValues:
    body = {name: typed[name] for name in (*TEXT_FIELDS, *LIST_FIELDS, "kafka")}
    body |= {name: typed[name] or None for name in OPTIONAL_TEXT_FIELDS}
    body["other_clients"] = typed["other_clients"].replace(",", " ").split() or None
    return body | {"keys": _parse_json_web_key_set(typed["keys"]) if typed["keys"] else None}


def build_agency_update_payload(typed: FormValues, agency: AgencyResponse) -> FormValues:
    """Return the request body that updates an agency.

    If the agency loses a permission, the fields of that permission are left out, so that the API removes them.
    """
    lost_rights = set(agency["rights"]).difference(typed["rights"])
    unused = {name for right in lost_rights for name in EXTRA_FIELDS_BY_PERMISSION.get(right, ())}
    return {name: value for name, value in build_agency_request_body(typed).items() if name not in unused}


def _parse_json_web_key_set(text: str) -> Mapping[str, object]:
    """Parse a pasted JSON Web Key Set. Invalid text becomes an empty set, which the API refuses with an explanation."""
    try:
        key_set = json.loads(text)
        json.dumps(key_set, allow_nan=False, ensure_ascii=False).encode()
    except ValueError, RecursionError:
        return {}
    return key_set if isinstance(key_set, dict) else {}


def list_field_errors(problem: Problem) -> dict[str, str]:
    """Return an error message for each input of the agency form that the API has rejected."""
    errors = {error["pointer"].strip("/").partition("/")[0]: error for error in problem.get("errors") or ()}
    return {name: _format_error(errors[name]) for name in FIELD_NAMES if name in errors}


def _format_error(error: RequestFieldError) -> str:
    return " ".join(f"{text.rstrip('. ')}." for text in dict.fromkeys((error["what"], error["how"])) if text)
