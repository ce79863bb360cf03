"""Records the schemas of all stored events, so that later releases can be checked against them.

`python -m tests.released.stored` writes the current schemas to stored.json, unless an event of a recorded schema would
become unreadable.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from pydantic import BaseModel
from pydantic.json_schema import models_json_schema

from reglament.service_apps import import_service
from shared.calendar.clock import SystemClock
from shared.contracts.topics import OWNED
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import DisabledKeyVault
from tests.released.breaking_changes import Schema, SchemaComparison, SchemaDocument

RECORDED_SCHEMAS_FILE = Path(__file__).with_name("stored.json")
ANNOTATION_KEYS = ("title", "description", "examples")


def all_event_classes() -> dict[str, type[BaseModel]]:
    """Return the domain and integration event classes of every service, by stored name and version."""
    by_name: dict[str, type[BaseModel]] = {}
    for service, public in OWNED.items():
        events = (
            import_service(service)
            .build(EventStore(service, ""), DisabledKeyVault(), SystemClock())
            .service.event_registry
        )
        by_name |= {f"{service} {name} v{cls.class_version}": cls for name, cls in events.classes.items()}
        by_name |= {f"{service} {cls.name()} v{cls.version}": cls for cls in public}
    return by_name


def build_schemas(event_classes: dict[str, type[BaseModel]]) -> Schema:
    named, shared = models_json_schema([(cls, "validation") for cls in event_classes.values()])
    return {
        "facts": {name: named[cls, "validation"] for name, cls in event_classes.items()},
        "$defs": _strip_annotations(shared["$defs"]),
    }


def find_unreadable_events(recorded: Schema, event_classes: dict[str, type[BaseModel]]) -> Iterator[str]:
    """Yield the reasons why a recorded event could not be read by these classes. Upcasters are tested separately."""
    now = build_schemas(event_classes)
    comparison = SchemaComparison(SchemaDocument(recorded), SchemaDocument(now))
    for name, form in recorded["facts"].items():
        stored, version = name.rsplit(" v", 1)
        later = (cls for other, cls in event_classes.items() if other.startswith(f"{stored} v"))
        if name in event_classes:
            yield from comparison.compare_schemas(form, now["facts"][name], name, is_input=True)
        elif not any(hasattr(cls, f"upcast_v{version}_v{int(version) + 1}") for cls in later):
            yield f"{name} is gone"


def _strip_annotations(schema: Any) -> Any:
    """Remove titles, descriptions and examples from a schema, but keep properties that have those names."""
    if isinstance(schema, list):
        return [_strip_annotations(item) for item in schema]
    if not isinstance(schema, dict):
        return schema
    return {
        key: _strip_annotations(value)
        for key, value in schema.items()
        if key not in ANNOTATION_KEYS or isinstance(value, dict)
    }


def main() -> None:
    event_classes = all_event_classes()
    if faults := list(find_unreadable_events(json.loads(RECORDED_SCHEMAS_FILE.read_text()), event_classes)):
        sys.exit("\n".join(faults))
    parts = (
        f'"{part}": {{\n'
        + ",\n".join(f'"{name}": {json.dumps(form)}' for name, form in sorted(schemas.items()))
        + "\n}"
        for part, schemas in build_schemas(event_classes).items()
    )
    RECORDED_SCHEMAS_FILE.write_text("{" + ",\n".join(parts) + "}\n")


if __name__ == "__main__":
    main()
