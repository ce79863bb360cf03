"""The reference of the regulation format. An object is headed by the key under which it occurs."""

import json
import re
from collections import defaultdict
from collections.abc import Iterator

from docs.builder.reference.json_schema import Schema, format_type, render_object
from shared.procedure.schema import render_schema_files

HEADINGS_OF_COMMON_OBJECTS = {"Names": "translations", "Term": "time limit", "Moment": "start", "Sourced": "source"}
"""The headings of objects that occur under many keys, by their name in the schema."""


def render_blocks() -> Iterator[str]:
    files = {path.name.partition(".")[0]: json.loads(text) for path, text in render_schema_files().items()}
    definitions = {name: schema for file in files.values() for name, schema in file["$defs"].items()}
    headings = dict(HEADINGS_OF_COMMON_OBJECTS)
    names_by_file = defaultdict(list)
    for file, schema in files.items():
        for name, key in _iter_objects(schema, definitions):
            if name not in headings:
                headings[name] = key
                names_by_file[file].append(name)

    def format_reference(name: str) -> str:
        if name == "Role":  # The schema lists all roles, but a procedure can use only some.
            return "[role](../regulations/procedures.md#kinds-of-steps)"
        if name not in headings:
            return format_type(definitions[name], format_reference)
        return f"[{headings[name]}](#{headings[name].replace('.', '').replace(' ', '-')})"

    def render_objects(names: list[str]) -> Iterator[str]:
        for name in names:
            yield f"### {headings[name]}"
            yield from render_object(definitions[name], format_reference)

    for file, schema in files.items():
        yield f"## The {file}"
        yield from render_object(schema, format_reference)
        yield from render_objects(names_by_file[file])
    yield "## Common objects"
    yield from render_objects(list(HEADINGS_OF_COMMON_OBJECTS))


def _iter_objects(schema: Schema, definitions: dict[str, Schema], prefix: str = "") -> Iterator[tuple[str, str]]:
    """Yield the name of each object below this one, with its key, such as `body.rules.quorum`."""
    for key, field in schema["properties"].items():
        for name in re.findall(r"#/\$defs/(\w+)", json.dumps(field)):
            if "properties" in definitions[name]:
                yield name, prefix + key
                yield from _iter_objects(definitions[name], definitions, f"{prefix}{key}.")
