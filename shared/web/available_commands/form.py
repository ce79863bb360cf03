"""Build a command's form: the fields that a page asks for, in an extended JSON Schema with references inlined.

Field labels, hints and the labels of selectable options are in the user's language.
"""

from collections.abc import Callable, Mapping
from functools import cache
from inspect import signature
from typing import Any, get_type_hints

from fastapi.params import File, Form
from pydantic import BaseModel, TypeAdapter

from shared.contracts.schema_names import apply_pinned_names
from shared.eds.trust import SignaturePolicy
from shared.texts.commands import (
    find_command_field_text,
    get_choice_titles,
    get_command_field_texts,
    load_command_texts,
)
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand

JsonSchemaDict = dict[str, Any]
BACKDATING_FIELD = "at"
"""The field that dates a command in the past. Every form marks it as `rare`, so that a page can hide it at first."""


def build_command_form_schema(offer: CandidateCommand, language: Language) -> JsonSchemaDict:
    """Return the JSON Schema of the form that a user fills in to run a command.

    A field whose value is fixed in advance becomes a `const`. The schema's `required` list also gives the order in
    which fields are shown.
    """
    schema = get_request_body_schema(offer.endpoint)
    route_properties = {name: s for name, s in schema["properties"].items() if name not in offer.omitted_fields}
    all_properties = {**route_properties, **offer.schema}
    for name in all_properties.keys() & {BACKDATING_FIELD, *load_command_texts().commands[offer.name].rare}:
        all_properties[name] = {**all_properties[name], "rare": True}
    verdicts = _build_verdict_fields(all_properties, offer, language)
    all_properties |= verdicts
    described = [name for name, s in offer.schema.items() if s.get("required") != [] or s.get("ordered")]
    form = {
        "type": "object",
        **({"partial": True} if offer.is_partial else {}),
        "required": list(dict.fromkeys([*schema["required"], *described, *offer.required_fields, *verdicts])),
        "properties": {
            name: _localize_field(name, field_schema, offer, language) for name, field_schema in all_properties.items()
        },
    }
    return prefill_schema_defaults(form, offer.present_values) if offer.present_values else form


def _build_verdict_fields(
    properties: Mapping[str, JsonSchemaDict], offer: CandidateCommand, language: Language
) -> dict[str, JsonSchemaDict]:
    """Return the fields that decide something, each as a choice without a default.

    A missed checkbox or an overlooked default would otherwise decide. The route keeps its default for programs.
    """
    verdicts = {}
    for name, schema in properties.items():
        text = find_command_field_text(offer.name, offer.field_texts.get(name, name))
        if text and text.verdict and name not in offer.preset_fields:
            verdicts[name] = {key: value for key, value in schema.items() if key != "default"}
            if isinstance(text.verdict, tuple):
                yes, no = get_choice_titles(text.verdict, language).values()
                verdicts[name]["oneOf"] = [{"const": True, "title": yes}, {"const": False, "title": no}]
    return verdicts


def prefill_schema_defaults(schema: Mapping[str, Any], entered: Any) -> JsonSchemaDict:
    """Return the schema with previously entered values as its defaults."""
    if "properties" in schema:
        defaults = entered or {}
        properties = {
            name: prefill_schema_defaults(s, _select_entered(name, s, defaults))
            for name, s in schema["properties"].items()
        }
        return {**schema, "properties": properties}
    return {**schema, **({} if entered is None or "const" in schema else {"default": entered})}


def _select_entered(name: str, schema: Mapping[str, Any], entered: Mapping[str, Any]) -> Any:
    """Typed rows get their number under an empty key, and their cells under keys such as `2.born`."""
    if schema.get("format") != "rows":
        return entered.get(name)
    parts = ((path.partition("."), text) for path, text in entered.items())
    return {cell: text for (rows, _, cell), text in parts if rows == name} or None


def apply_signature_policy(form: JsonSchemaDict, signatures: SignaturePolicy) -> JsonSchemaDict:
    """Make a form's `signature` field optional, required or absent, as the installation's signature policy demands."""
    if "signature" not in form["properties"] or signatures == "either":
        return form
    if signatures == "eds":
        return {**form, "required": [*form["required"], "signature"]}
    return {
        **form,
        "properties": {name: field_schema for name, field_schema in form["properties"].items() if name != "signature"},
    }


def get_request_body_media_type(offer: CandidateCommand) -> str:
    return "multipart/form-data" if _get_multipart_fields(offer.endpoint) else "application/json"


# -- the route's request body


@cache
def get_request_body_schema(endpoint: Callable[..., Any]) -> JsonSchemaDict:
    for name, hint in get_type_hints(endpoint).items():
        if name != "return" and isinstance(hint, type) and issubclass(hint, BaseModel):
            schema = apply_pinned_names(hint.model_json_schema())
            properties = {
                name: _simplify_schema(field_schema, schema)
                for name, field_schema in schema.get("properties", {}).items()
            }
            return {"required": schema.get("required", []), "properties": properties}
    parts, parameters = _get_multipart_fields(endpoint), signature(endpoint).parameters
    return {
        "required": [name for name in parts if parameters[name].default is parameters[name].empty],
        "properties": {name: _simplify_schema(field_schema, field_schema) for name, field_schema in parts.items()},
    }


@cache
def _get_multipart_fields(endpoint: Callable[..., Any]) -> dict[str, JsonSchemaDict]:
    """Return the schemas of a route's multipart form fields, by name."""
    hints = get_type_hints(endpoint, include_extras=True)
    markers = {name: marker for name, hint in hints.items() for marker in getattr(hint, "__metadata__", ())}
    return {
        name: {"format": "file"} if isinstance(marker, File) else TypeAdapter(hints[name]).json_schema()
        for name, marker in markers.items()
        if isinstance(marker, Form)
    }


def _simplify_schema(schema: JsonSchemaDict, root: JsonSchemaDict) -> JsonSchemaDict:
    """Inline references, drop developer documentation, and replace each nullable type with its non-null alternative."""
    if "$ref" in schema:
        schema = {**root["$defs"][schema["$ref"].rsplit("/", 1)[-1]], **schema}
    if "anyOf" in schema:
        schema = {
            **next(field_schema for field_schema in schema["anyOf"] if field_schema.get("type") != "null"),
            **schema,
        }
        return _simplify_schema({k: v for k, v in schema.items() if k not in ("anyOf", "default")}, root)
    if "properties" in schema:
        schema = {
            **schema,
            "properties": {
                name: _simplify_schema(field_schema, root) for name, field_schema in schema["properties"].items()
            },
        }
    if isinstance(schema.get("items"), dict):
        schema = {**schema, "items": _simplify_schema(schema["items"], root)}
    return {k: v for k, v in schema.items() if k not in ("title", "description", "$defs", "$ref")}


# -- texts for users


def _localize_field(
    name: str, schema: Mapping[str, Any], offer: CandidateCommand, language: Language
) -> JsonSchemaDict:
    if schema.get("typed"):  # The act chose its code and its texts, so nothing that is known by that name applies.
        return dict(schema)
    if name in offer.preset_fields:
        return {"const": offer.preset_fields[name]}
    localized = {**_get_field_texts(name, schema, offer, language), **schema}
    if "properties" in localized:
        localized["properties"] = {
            n: _localize_field(n, field_schema, offer, language) for n, field_schema in localized["properties"].items()
        }
    choices = offer.choices.get(name)
    if choices is None and "enum" in localized:
        choices = get_choice_titles(localized.pop("enum"), language)
    if choices is None:
        return localized
    choice_schema = {"options": choices} if isinstance(choices, str) else {"oneOf": _build_field_options(choices)}
    return {**localized, "items": choice_schema} if localized.get("type") == "array" else {**localized, **choice_schema}


def _get_field_texts(
    name: str, schema: Mapping[str, Any], offer: CandidateCommand, language: Language
) -> JsonSchemaDict:
    """Return a form field's translated title and hint.

    Fields normally need an entry in the translations. A field that a procedure defines, such as an expert's scoring
    criterion, may instead bring its own title.
    """
    try:
        return get_command_field_texts(offer.name, offer.field_texts.get(name, name), language)
    except KeyError:
        if "title" not in schema:
            raise
        return {}


def _build_field_options(choices: Mapping[str, str]) -> list[JsonSchemaDict]:
    return [{"const": value, "title": title} for value, title in choices.items()]
