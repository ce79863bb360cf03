"""Build the JSON Schema of a command's request body from its route's own model.

A command's `form` tells a page what to ask, in keywords of our own. This schema says what the route accepts, and uses
only standard keywords.
"""

from collections.abc import Mapping
from functools import cache
from typing import Any

from pydantic import TypeAdapter

from shared.contracts.open_schemas import map_schema
from shared.web.available_commands.form import JsonSchemaDict
from shared.web.available_commands.offer import CandidateCommand
from shared.web.fastapi_internals import find_request_body
from shared.web.openapi import mark_file_as_binary

JSON_SCHEMA_DIALECT = "https://json-schema.org/draft/2020-12/schema"
NO_BODY_SCHEMA = {"type": "object", "properties": {}}
DROPPED_KEYWORDS = frozenset({"title", "description", "default", "discriminator", "send_blank"})
"""The models' texts are for developers, and a form library would answer a verdict with its default.

Strict validators refuse the other two keywords.
"""


def build_body_schema(offer: CandidateCommand, route: object, form: JsonSchemaDict) -> JsonSchemaDict:
    """Return the schema of the route's body, narrowed by the offer's `body_rules` and labelled with the form's texts."""
    body = find_request_body(route)
    accepted = _derive_model_schema(body.annotation) if body else NO_BODY_SCHEMA
    return {"$schema": JSON_SCHEMA_DIALECT, **_merge_schemas(_annotate(accepted, form), offer.body_rules)}


@cache
def _derive_model_schema(model: Any) -> JsonSchemaDict:
    """Return the model's schema without references. The result is shared, so do not modify it."""
    schema = TypeAdapter(model).json_schema()
    definitions = schema.pop("$defs", {})

    def simplify(node: JsonSchemaDict) -> JsonSchemaDict:
        may_be_blank = node.get("send_blank")
        node = {keyword: value for keyword, value in node.items() if keyword not in DROPPED_KEYWORDS}
        if reference := node.pop("$ref", None):
            return map_schema(definitions[reference.rpartition("/")[2]], simplify) | node
        if node.get("format") == "signature":
            del node["format"]  # Strict validators refuse a format that they do not know.
        if "patternProperties" in node:
            node["additionalProperties"] = False  # Pydantic refuses other keys, but does not say so.
        node = _flatten_nullable(mark_file_as_binary(node))
        return node | {"pattern": f"^$|{node['pattern']}"} if may_be_blank and "pattern" in node else node

    return map_schema(schema, simplify)


def _flatten_nullable(schema: JsonSchemaDict) -> JsonSchemaDict:
    """Write "this or null" as a list of two types. For `anyOf`, a form library would make the user choose a variant."""
    match schema:
        case {"anyOf": [{"type": str(kind)} as variant, {"type": "null"}], **rest} if not (
            variant.keys() & {"const", "oneOf", "anyOf"}
        ):
            choices = {"enum": [*variant["enum"], None]} if "enum" in variant else {}
            return {**variant, **rest, **choices, "type": [kind, "null"]}
    return schema


def _annotate(schema: Mapping[str, Any], form_field: Mapping[str, Any]) -> JsonSchemaDict:
    """Return a copy with the form's texts, its preset values as `default` and its choices as `examples`.

    These keywords refuse nothing. A route often accepts more than its form proposes.
    """
    annotated = {**schema, **{text: form_field[text] for text in ("title", "description") if text in form_field}}
    if form_field.get("const") is not None:
        annotated["default"] = form_field["const"]
    if "oneOf" in form_field and "type" in schema and "properties" not in schema:
        annotated |= _describe_choices(schema["type"], [choice["const"] for choice in form_field["oneOf"]])
    if "properties" in schema:
        inner_fields = form_field.get("properties", {})
        annotated["properties"] = {
            name: _annotate(inner, inner_fields.get(name, {})) for name, inner in schema["properties"].items()
        }
    # The choices of a `documents` field are not its items: they name the documents whose files it holds.
    if isinstance(schema.get("items"), dict) and form_field.get("format") != "documents":
        annotated["items"] = _annotate(schema["items"], form_field.get("items", {}))
    return annotated


def _describe_choices(json_type: str | list[str], choices: list[object]) -> JsonSchemaDict:
    """A form writes the choices of an integer as texts. The route accepts those too, so its schema must."""
    types = [json_type] if isinstance(json_type, str) else json_type
    if "integer" in types and any(isinstance(choice, str) for choice in choices):
        return {"examples": choices, "type": [*types, "string"], "pattern": "^[0-9]+$"}
    return {"examples": choices}


def _merge_schemas(schema: Mapping[str, Any], rules: Mapping[str, Any]) -> JsonSchemaDict:
    merged = dict(schema)
    for key, rule in rules.items():
        is_nested = isinstance(rule, dict) and isinstance(schema.get(key), dict)
        merged[key] = _merge_schemas(schema[key], rule) if is_nested else rule
    return merged
