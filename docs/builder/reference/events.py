"""The reference of the feed's events and the integration events."""

from collections.abc import Iterator

from pydantic import BaseModel
from pydantic.json_schema import models_json_schema

from docs.builder.reference.json_schema import Schema, format_type, render_object
from docs.builder.reference.markup import format_codes
from shared.contracts.agency_events import EVENT_DATA_CLASSES
from shared.contracts.schema import FACTS
from shared.contracts.topics import TOPICS


def render_blocks() -> Iterator[str]:
    models: list[type[BaseModel]] = [*EVENT_DATA_CLASSES, *FACTS]
    references, document = models_json_schema([(model, "validation") for model in models], ref_template="{model}")
    definitions: dict[str, Schema] = document["$defs"]
    names = {model: reference["$ref"] for (model, _), reference in references.items()}
    nested = {name for name, schema in definitions.items() if "properties" in schema} - set(names.values())

    def format_reference(name: str) -> str:
        return f"[{name}](#{name.lower()})" if name in nested else format_type(definitions[name], format_reference)

    yield "## Events of the feed"
    for data in EVENT_DATA_CLASSES:
        yield f"### {data.get_type()}"
        yield from render_object(definitions[names[data]], format_reference)
        if data.rights:
            yield f"An agency needs one of these rights: {format_codes(data.rights)}."
    yield "## Integration events"
    for event in sorted(FACTS, key=lambda event: (event.name(), event.version)):
        yield f"### {event.name()}" + (f", version {event.version}" if event.version > 1 else "")
        yield from render_object(definitions[names[event]], format_reference)
        topics = [f"by {topic.owner} to `{topic.name}`" for topic in TOPICS if topic.fact is event]
        yield f"It is published {', and '.join(topics)}."
    yield "## Objects inside events"
    for name in sorted(nested):
        yield f"### {name}"
        yield from render_object(definitions[name], format_reference)
