"""Sample events to send: the bodies of the golden examples, as their owner's event store would hold them."""

import json
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

from shared.contracts.schema import EXAMPLES
from shared.kernel.store.event_store import EventAppendBatch, EventStore, NewEventRow

BASE_TIME = datetime(2019, 9, 10, 10, 0, 0, 123457, UTC)


def read_example_body(name: str) -> str:
    return (EXAMPLES / f"{name}.v1.json").read_text()


def build_sample_event(owner: str, name: str, subject: UUID, version: int) -> NewEventRow:
    """Build the owner's event about the subject, recorded `version` seconds after BASE_TIME."""
    meta = json.dumps({"class_version": 1, "hash": f"hash {version}", "role": "executor"})
    at = BASE_TIME + timedelta(seconds=version)
    return NewEventRow(uuid4(), f"{owner}:{subject}", version, str(subject), name, read_example_body(name), meta, at)


async def append_sample_events(
    store: EventStore, *names: str, subject: UUID | None = None, first_version: int = 1
) -> list[NewEventRow]:
    """Append events with these names about one subject to the owner's event store, in one commit."""
    subject_id = subject or uuid4()
    rows = [
        build_sample_event(store.service, name, subject_id, version)
        for version, name in enumerate(names, first_version)
    ]
    await store.append(EventAppendBatch(tuple(rows)))
    return rows
