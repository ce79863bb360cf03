"""The forms in which facts lie in the logs. `python -m tests.released.stored` writes today's into stored.json, unless a fact of
a form that stands there could no longer be read."""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from pydantic import BaseModel
from pydantic.json_schema import models_json_schema

from reglament.service_apps import BUILD
from shared.calendar.clock import SystemClock
from shared.contracts.topics import OWNED
from shared.kernel.log import Log
from shared.kernel.vault import NoVault
from tests.released.narrowing import Comparison, Document, Schema

WRITTEN = Path(__file__).with_name("stored.json")
TOLD = ("title", "description", "examples")


def classes() -> dict[str, type[BaseModel]]:
    """Private and public facts of every service, by stored name and version."""
    found: dict[str, type[BaseModel]] = {}
    for service, public in OWNED.items():
        events = BUILD[service](Log(service, ""), NoVault(), SystemClock()).service.events
        found |= {f"{service} {name} v{cls.class_version}": cls for name, cls in events.classes.items()}
        found |= {f"{service} {cls.name()} v{cls.version}": cls for cls in public}
    return found


def forms(facts: dict[str, type[BaseModel]]) -> Schema:
    named, shared = models_json_schema([(cls, "validation") for cls in facts.values()])
    return {"facts": {name: named[cls, "validation"] for name, cls in facts.items()}, "$defs": _untold(shared["$defs"])}


def unreadable(was: Schema, facts: dict[str, type[BaseModel]]) -> Iterator[str]:
    """Why a fact of one of these forms can't be read as one of these classes. What an upcaster makes of it is its own test's."""
    now = forms(facts)
    comparison = Comparison(Document(was), Document(now))
    for name, form in was["facts"].items():
        stored, version = name.rsplit(" v", 1)
        later = (cls for other, cls in facts.items() if other.startswith(f"{stored} v"))
        if name in facts:
            yield from comparison.values(form, now["facts"][name], name, taken=True)
        elif not any(hasattr(cls, f"upcast_v{version}_v{int(version) + 1}") for cls in later):
            yield f"{name} is gone"


def _untold(schema: Any) -> Any:
    """Without what only describes; a field may have such a name."""
    if isinstance(schema, list):
        return [_untold(one) for one in schema]
    if not isinstance(schema, dict):
        return schema
    return {key: _untold(value) for key, value in schema.items() if key not in TOLD or isinstance(value, dict)}


def main() -> None:
    facts = classes()
    if faults := list(unreadable(json.loads(WRITTEN.read_text()), facts)):
        sys.exit("\n".join(faults))
    parts = (
        f'"{part}": {{\n' + ",\n".join(f'"{name}": {json.dumps(form)}' for name, form in sorted(said.items())) + "\n}"
        for part, said in forms(facts).items()
    )
    WRITTEN.write_text("{" + ",\n".join(parts) + "}\n")


if __name__ == "__main__":
    main()
