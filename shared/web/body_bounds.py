"""Compute size limits for a request body from its JSON Schema, and find the parts of a body that exceed them.

Validation costs time for every wrong item and unknown field, so these bounds are checked before it.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from math import inf
from typing import Any

from shared.refusal import RequestNestedTooDeeply
from shared.web.problem import MAX_REPORTED_FIELD_ERRORS

MAX_NESTING_LEVELS = 32
DEFAULT_MAX_JSON_COLLECTION_ENTRIES = 5000
"""The most entries in a list or mapping whose model states no maximum."""
MAX_BYTES_PER_CHARACTER = 12
"""The most bytes that one character can take in JSON: two escapes, such as `\\ud83d\\ude00`."""
JSON_BYTES_ALLOWED_PER_BASE64_CHARACTER = 2
"""The bytes allowed per character of base64 text in JSON. Only a few characters, such as `/`, are escaped."""
MAX_SCALAR_BYTES = 100
"""The size allowed for the JSON text of a number, a boolean, an id or a date."""
JSON_FORMATTING_BYTES_PER_ENTRY = 64
"""Room for the quotes, separators and indentation around one field or item."""
SHORT_STRING_FORMATS = ("uuid", "date", "date-time", "time")
LENGTH_LIMIT_IN_REGEX_PATTERN = re.compile(r"\^\[[^\]]+\]\{(?:\d+,)?(\d+)\}\$")
"""Matches a regular expression such as `^[0-9]{12}$`, and captures the greatest length that it allows."""

JsonSchema = Mapping[str, Any]
ValidationErrorDetails = dict[str, Any]
"""One validation error in pydantic's format."""


@dataclass(frozen=True, slots=True)
class JsonSizeBounds:
    """Upper limits on the size of a JSON value that is valid under a schema.

    - `max_bytes`: the size of its JSON text. It is infinite if the schema sets no bound.
    - `max_entries`: the number of items in a list, or of freely named entries in a mapping.
    - `fields`: the bounds of an object's declared fields. It is empty for other values.
    - `entry`: the bounds of each item or freely named entry, if they are known.
    """

    max_bytes: float = inf
    max_entries: int = DEFAULT_MAX_JSON_COLLECTION_ENTRIES
    fields: Mapping[str, JsonSizeBounds] = field(default_factory=dict)
    entry: JsonSizeBounds | None = None


DEFAULT_JSON_SIZE_BOUNDS = JsonSizeBounds()


def derive_size_bounds_from_schema(schema: JsonSchema, definitions: Mapping[str, JsonSchema]) -> JsonSizeBounds:
    """Return upper limits on the size of any JSON value that a schema accepts.

    `definitions` holds the schemas that `$ref` names.
    """
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        return derive_size_bounds_from_schema(
            definitions[name], {**definitions, name: {}}
        )  # A recursive model has no bound.
    if "type" not in schema and (variants := schema.get("anyOf") or schema.get("oneOf")):
        return _merge_size_bounds_of_union_variants(
            [derive_size_bounds_from_schema(variant, definitions) for variant in variants]
        )
    match schema.get("type"):
        case "object":
            return _derive_json_object_size_bounds(schema, definitions)
        case "array":
            item = derive_size_bounds_from_schema(schema.get("items", {}), definitions)
            size = schema.get("maxItems", inf) * (item.max_bytes + JSON_FORMATTING_BYTES_PER_ENTRY)
            return JsonSizeBounds(size, schema.get("maxItems", DEFAULT_MAX_JSON_COLLECTION_ENTRIES), entry=item)
        case "string":
            return JsonSizeBounds(_calculate_max_string_bytes(schema), 0)
        case "integer" | "number" | "boolean" | "null":
            return JsonSizeBounds(MAX_SCALAR_BYTES, 0)
    return DEFAULT_JSON_SIZE_BOUNDS


def _derive_json_object_size_bounds(schema: JsonSchema, definitions: Mapping[str, JsonSchema]) -> JsonSizeBounds:
    fields = {
        name: derive_size_bounds_from_schema(inner, definitions) for name, inner in schema.get("properties", {}).items()
    }
    other_entries = schema.get("additionalProperties", True)
    if other_entries is False and "patternProperties" not in schema:
        size = sum(len(name) + bounds.max_bytes + JSON_FORMATTING_BYTES_PER_ENTRY for name, bounds in fields.items())
        return JsonSizeBounds(size, 0, fields)
    entry = derive_size_bounds_from_schema(other_entries, definitions) if isinstance(other_entries, Mapping) else None
    return JsonSizeBounds(inf, schema.get("maxProperties", DEFAULT_MAX_JSON_COLLECTION_ENTRIES), fields, entry)


def _calculate_max_string_bytes(schema: JsonSchema) -> float:
    if choices := [schema["const"]] if "const" in schema else schema.get("enum"):
        return max(map(len, choices)) * MAX_BYTES_PER_CHARACTER
    if schema.get("format") in SHORT_STRING_FORMATS:
        return MAX_SCALAR_BYTES
    fixed_length = LENGTH_LIMIT_IN_REGEX_PATTERN.fullmatch(schema.get("pattern", ""))
    length: float = schema.get("maxLength", int(fixed_length[1]) if fixed_length else inf)
    return length * (
        JSON_BYTES_ALLOWED_PER_BASE64_CHARACTER if schema.get("format") == "signature" else MAX_BYTES_PER_CHARACTER
    )


def _merge_size_bounds_of_union_variants(variants: Sequence[JsonSizeBounds]) -> JsonSizeBounds:
    """Return size limits that are large enough for every variant of a union type."""
    names = {name for variant in variants for name in variant.fields}
    entries = [variant.entry for variant in variants if variant.entry]
    return JsonSizeBounds(
        max(variant.max_bytes for variant in variants),
        max(variant.max_entries for variant in variants),
        {
            name: _merge_size_bounds_of_union_variants([v.fields[name] for v in variants if name in v.fields])
            for name in names
        },
        _merge_size_bounds_of_union_variants(entries) if entries else None,
    )


def find_oversized_lists_and_objects(body: object, bounds: JsonSizeBounds) -> list[ValidationErrorDetails]:
    """Return the errors of a body that has an overlong list or very many unknown fields, or else an empty list.

    A few unknown fields are left to validation, which reports them together with the other mistakes. Raises
    RequestNestedTooDeeply.
    """
    errors = list(islice(_iter_oversized_lists_and_objects(body, bounds, ("body",)), MAX_REPORTED_FIELD_ERRORS))
    is_excessive = len(errors) == MAX_REPORTED_FIELD_ERRORS or any(error["type"] == "too_long" for error in errors)
    return errors if is_excessive else []


def _iter_oversized_lists_and_objects(
    value: object, bounds: JsonSizeBounds, location: tuple[str | int, ...]
) -> Iterator[ValidationErrorDetails]:
    if not isinstance(value, list | dict):
        return
    if len(location) > MAX_NESTING_LEVELS:
        raise RequestNestedTooDeeply(levels=MAX_NESTING_LEVELS)
    has_fixed_fields = isinstance(value, dict) and bool(bounds.fields) and not bounds.max_entries
    max_entries = bounds.max_entries or DEFAULT_MAX_JSON_COLLECTION_ENTRIES
    if not has_fixed_fields and len(value) > max_entries:
        yield {"type": "too_long", "loc": location, "input": value, "ctx": {"max_length": max_entries}}
        return
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
        if has_fixed_fields and key not in bounds.fields:
            yield {"type": "extra_forbidden", "loc": (*location, key), "input": None}
        inner_bounds = bounds.fields.get(str(key)) or bounds.entry or DEFAULT_JSON_SIZE_BOUNDS
        yield from _iter_oversized_lists_and_objects(inner, inner_bounds, (*location, key))
