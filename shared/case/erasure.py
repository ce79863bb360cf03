"""Handles the erasure of a person's data in every service: deletes their documents and blanks their fields in events."""

from collections.abc import Iterable, Set
from uuid import UUID

from pydantic_core import from_json, to_json

from shared.case.case import get_case_data_owner
from shared.case.loading import load_registrations, load_regulation_editions
from shared.contracts.sensitive import DataOwner, SensitiveModel, get_blank_values
from shared.contracts.topics import topic_of
from shared.kernel.commands.stored_snapshots import delete_snapshots_of_person
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.kernel.store.event_store import EventRow, EventStore


async def when_a_person_is_erased_then_remove_their_documents(work: UnitOfWork, row: EventRow) -> None:
    await documents.delete_all_documents_of_person(work.store.pool, UUID(row.subject))
    await delete_snapshots_of_person(work.store.pool, UUID(row.subject))


async def build_redacted_events_of_erased_persons(work: UnitOfWork, rows: Iterable[EventRow]) -> dict[UUID, str]:
    """Return redacted JSON, by event id, for the integration events about people whose data was erased.

    The sensitive fields are replaced with blank values. The stored events are not changed.
    """
    events = list[tuple[EventRow, SensitiveModel]]()
    for row in rows:
        event_type = topic_of(row.source_service, row.type, row.meta).fact
        if issubclass(event_type, SensitiveModel):
            events.append((row, event_type.model_validate_json(row.data)))
    cases = {row.subject or "" for row, event in events if event.get_data_owner() is None}
    case_owners = await _load_data_owners_of_cases(work.store, cases)
    blanked: dict[UUID, str] = {}
    for row, event in events:
        if owner := event.get_data_owner() or case_owners.get(row.subject or ""):
            await work.load_person_keys([owner.person])
            if not work.key_ring.has_key(owner.person) and (blanks := get_blank_values(type(event), owner)):
                blanked[row.id] = to_json(from_json(row.data) | blanks).decode()
    return blanked


async def _load_data_owners_of_cases(store: EventStore, subjects: Set[str]) -> dict[str, DataOwner]:
    """Leave out a case whose registration or edition has not arrived yet."""
    registrations = await load_registrations(store, subjects)
    editions = await load_regulation_editions(store, {registered.edition for registered in registrations.values()})
    return {
        subject: get_case_data_owner(registered, editions[registered.edition].edition.procedure)
        for subject, registered in registrations.items()
        if registered.edition in editions
    }
