"""What a procedure demands of a request's body, as JSON Schema, for the `body_rules` of available commands.

Each rule repeats a check of the handlers. It may allow more than that check, but never less.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from shared.procedure.benefits import LIFE_EVENT_DATE_FIELD
from shared.procedure.format import Procedure
from shared.web.available_commands.typed_fields import build_typed_answers_rules

EXAMPLE_BY_REWRITTEN_ANSWER = {"amount": "3000000.00", LIFE_EVENT_DATE_FIELD: "25.11.2019"}
"""`normalize_form_answers` rewrites these answers before the form checks them, so the form's limits do not bind a sender."""
ANSWER_LIMIT_KEYWORDS = ("maxLength", "pattern", "enum")


def build_document_code_rules(procedure: Procedure) -> dict[str, Any]:
    return {"enum": [document.code for document in procedure.documents]}


def list_documents_always_required(procedure: Procedure) -> list[str]:
    return [document.code for document in procedure.documents if document.required and not document.when]


def build_documents_rules(procedure: Procedure, required_codes: Iterable[str] = ()) -> dict[str, Any]:
    """Return the rules for a list of documents, which has only the procedure's documents and all the required ones."""
    present = [{"contains": {"type": "object", "properties": {"code": {"const": code}}}} for code in required_codes]
    return {
        "type": "array",
        "items": {"type": "object", "properties": {"code": build_document_code_rules(procedure)}},
        **({"allOf": present} if present else {}),
    }


def build_form_answers_rules(form: Mapping[str, Any]) -> dict[str, Any]:
    """Return the rules for the answers to an application form. An empty answer counts as none."""
    required = form.get("required", [])
    is_closed = (
        form.get("additionalProperties") is False and "patternProperties" not in form and not form.get("ordered")
    )
    typed = build_typed_answers_rules(form)
    plain = {name: field for name, field in form["properties"].items() if not field.get("typed")}
    rows = {name for name, field in form["properties"].items() if field.get("format") == "rows"}
    properties = {name: _build_answer_rules(name, field, name in required) for name, field in plain.items()}
    return {
        **typed,
        "type": "object",
        "required": [name for name in required if name not in rows],
        "properties": properties | {name: {"type": "string"} for name in rows} | typed["properties"],
        **({"additionalProperties": {"type": "string", "maxLength": 0}} if is_closed else {}),
    }


def _build_answer_rules(name: str, field: Mapping[str, Any], is_required: bool) -> dict[str, Any]:
    rules = {"type": "string", **{text: field[text] for text in ("title", "description", "examples") if text in field}}
    if is_required:
        rules["minLength"] = 1
    if name in EXAMPLE_BY_REWRITTEN_ANSWER:
        return {"examples": [EXAMPLE_BY_REWRITTEN_ANSWER[name]], **rules}
    rules |= {keyword: field[keyword] for keyword in ANSWER_LIMIT_KEYWORDS if keyword in field}
    if "pattern" in rules and not is_required:
        rules["pattern"] += "|^$"
    if "enum" in rules and not is_required:
        rules["enum"] = [*rules["enum"], ""]
    return rules


def build_registration_rules(procedure: Procedure, form: Mapping[str, Any]) -> dict[str, Any]:
    """Return the rules for registering at the counter. A backdated registration may fall under another edition's."""
    of_this_edition = {
        "applicant": {"type": "object", "properties": {"kind": {"enum": list(procedure.applicants)}}},
        "project": build_form_answers_rules(form),
        "documents": build_documents_rules(procedure, list_documents_always_required(procedure)),
    }
    return {
        "properties": {"consent": {"const": True}},
        "if": {"properties": {"at": {"type": "null"}}},
        "then": {"properties": of_this_edition},
    }
