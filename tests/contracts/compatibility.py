"""Checks backward and forward compatibility of two versions of an event, using only their JSON Schemas."""

import json
from typing import Any, cast

from jsoncompat import check_compat

Schema = dict[str, Any]


def as_writer_schema(schema: Schema) -> Schema:
    """Return the schema of what a producer writes: every field and no others. Consumers ignore unknown fields."""

    def make_strict(node: Any) -> Any:
        if isinstance(node, list):
            return [make_strict(item) for item in node]
        if not isinstance(node, dict):
            return node
        inner = {name: make_strict(value) for name, value in node.items()}
        if "properties" in node:
            inner |= {"additionalProperties": False, "required": list(node["properties"])}
        return inner

    return cast("Schema", make_strict(schema))


def is_backward_compatible(old: Schema, new: Schema) -> bool:
    return check_compat(json.dumps(as_writer_schema(old)), json.dumps(new), "deserializer")


def is_forward_compatible(old: Schema, new: Schema) -> bool:
    return check_compat(json.dumps(old), json.dumps(as_writer_schema(new)), "serializer")
