"""Describe an object's JSON Schema as a table of its fields."""

import json
import re
from collections.abc import Callable, Iterator
from typing import Any

from docs.builder.reference.markup import escape_text, format_codes, format_table

Schema = dict[str, Any]
FormatReference = Callable[[str], str]
"""Takes the name of a definition, and returns what to show as its type."""

FIELD_ITEM_PATTERN = re.compile(r"^- ((?:`\w+`(?:, )?)+): (.*(?:\n  .*)*)\n?", re.MULTILINE)
BOUNDS = {"minimum": "from", "exclusiveMinimum": "above", "maximum": "up to", "exclusiveMaximum": "below"}


def render_object(schema: Schema, format_reference: FormatReference) -> Iterator[str]:
    """Yield the description and the table. A list item of the description that explains a field moves into its row."""
    description, fields = schema.get("description", ""), schema["properties"]
    meanings = {name: field.get("description", "") for name, field in fields.items()}
    for item in FIELD_ITEM_PATTERN.finditer(description):
        names = re.findall(r"\w+", item[1])
        if fields.keys() >= set(names):
            meanings |= dict.fromkeys(names, item[2][0].upper() + item[2][1:])
            description = description.replace(item[0], "")
    rows = [
        (
            f"**`{name}`**" if name in schema.get("required", ()) else f"`{name}`",
            format_type(field, format_reference) + _format_default(field),
            meanings[name],
        )
        for name, field in fields.items()
    ]
    columns = 3 if any(meanings.values()) else 2
    yield escape_text(description)
    yield format_table(("Field", "Type", "Meaning")[:columns], [row[:columns] for row in rows])


def format_type(schema: Schema, format_reference: FormatReference) -> str:
    match schema:
        case {"$ref": reference}:
            return format_reference(reference.rpartition("/")[2])
        case {"anyOf": variants} | {"oneOf": variants}:
            return " or ".join(dict.fromkeys(format_type(variant, format_reference) for variant in variants))
        case {"enum": values}:
            return format_codes(values)
        case {"const": value}:
            return f"`{value}`"
        case {"items": items}:
            return f"list of {format_type(items, format_reference)}"
        case {"additionalProperties": dict(values)}:
            return f"map of {format_type(values, format_reference)}"
        case {"patternProperties": patterns}:
            return f"map of {format_type({'anyOf': patterns.values()}, format_reference)}"
    bounds = [f"{words} {schema[key]:,.15g}" for key, words in BOUNDS.items() if key in schema]
    return " ".join([schema.get("format") or schema.get("type") or "any", *bounds])


def _format_default(field: Schema) -> str:
    return f"; by default `{json.dumps(field['default'], ensure_ascii=False)}`" if field.get("default") else ""
