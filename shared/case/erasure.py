"""Handles the erasure of a person's data in every service: deletes their documents and blanks their fields in events."""

from collections.abc import Iterable
from contextlib import suppress
from uuid import UUID

from pydantic_core import from_json, to_json

from shared.case.loading import load_case
from shared.contracts.sensitive import SensitiveModel, get_blank_values
from shared.contracts.topics import topic_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing


async def when_a_person_is_erased_then_remove_their_documents(work: UnitOfWork, row: EventRow) -> None:
    await documents.delete_all_documents_of_person(work.store.pool, UUID(row.subject))


async def build_redacted_events_of_erased_persons(work: UnitOfWork, rows: Iterable[EventRow]) -> dict[UUID, str]:
    """Return redacted JSON, by event id, for the integration events about people whose data was erased.

    The sensitive fields are replaced with blank values. The stored events are not changed.
    """
    blanked: dict[UUID, str] = {}
    for row in rows:
        event_type = topic_of(row.source_service, row.type, row.meta).fact
        if issubclass(event_type, SensitiveModel):
            with suppress(EventDependencyMissing):  # the case has not arrived yet
                if blanks := await _find_blank_values_for_erased_fields(
                    work, row, event_type.model_validate_json(row.data)
                ):
                    blanked[row.id] = to_json(from_json(row.data) | blanks).decode()
    return blanked


async def _find_blank_values_for_erased_fields(
    work: UnitOfWork, row: EventRow, event: SensitiveModel
) -> dict[str, object]:
    """Return the blank values that replace the event's sensitive fields, or nothing if its owner was not erased."""
    owner = event.get_data_owner() or (await load_case(work, row.subject or "")).data_owner
    await work.load_person_keys([owner.person])
    return {} if work.key_ring.has_key(owner.person) else get_blank_values(type(event), owner)
