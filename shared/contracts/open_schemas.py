"""Relaxes the published JSON Schemas of responses and events, so that a later release can add values and fields.

A client that validates what it receives rejects any value outside an `enum`. An `enum` is therefore published as a
string with its known values in `x-extensible-enum`, unless it is in `CLOSED_LISTS`. The pydantic models stay strict.
"""

from collections.abc import Callable
from typing import Any

Schema = dict[str, Any]

KNOWN_VALUES_KEY = "x-extensible-enum"
CLOSED_LISTS = frozenset(
    frozenset(values)
    for values in (
        ("mon", "tue", "wed", "thu", "fri", "sat", "sun"),
        ("kk", "ru", "en"),
        ("yes", "no"),
        ("more", "less"),
        ("for", "against", "abstain"),
        ("granted", "refused"),
        ("positive", "negative"),
        ("body", "query", "path", "header", "cookie"),
        ("POST", "PUT", "PATCH", "DELETE"),
        ("entrepreneur", "legal-entity"),  # only in the first version of ApplicationRegistered, which never changes
    )
)
"""The enumerations that will never get new values. Clients may rely on that, so adding one is a breaking change."""
SUBSCHEMA_KEYS = ("items", "additionalProperties", "propertyNames")
SUBSCHEMA_LIST_KEYS = ("anyOf", "oneOf", "allOf", "prefixItems")
SUBSCHEMA_MAPPING_KEYS = ("properties", "patternProperties", "$defs")


def map_schema(schema: Schema, change: Callable[[Schema], Schema]) -> Schema:
    """Return a copy of a JSON Schema with `change` applied to it and to each schema inside it, innermost first."""
    copy = dict(schema)
    for key, inner in schema.items():
        if key in SUBSCHEMA_KEYS and isinstance(inner, dict):
            copy[key] = map_schema(inner, change)
        elif key in SUBSCHEMA_LIST_KEYS:
            copy[key] = [map_schema(one, change) for one in inner]
        elif key in SUBSCHEMA_MAPPING_KEYS:
            copy[key] = {name: map_schema(one, change) for name, one in inner.items()}
    return change(copy)


def open_schema(schema: Schema, tags: frozenset[str] = frozenset()) -> Schema:
    """Return a copy of a JSON Schema that also allows unknown fields, and unknown values in enumerations that may grow.

    A `const` is treated as an enumeration with one value. It stays fixed only if it is in `tags`, the values that tell
    the alternatives of a union apart.
    """

    def open_node(node: Schema) -> Schema:
        if node.get("additionalProperties") is False:
            del node["additionalProperties"]
        values = [node["const"]] if "const" in node else node.get("enum")
        if not values or not all(isinstance(value, str) for value in values):
            return node
        if frozenset(values) in CLOSED_LISTS or node.get("const") in tags:
            return node
        others = {key: value for key, value in node.items() if key not in ("enum", "const")}
        return others | {"type": "string", KNOWN_VALUES_KEY: values}

    return map_schema(schema, open_node)
