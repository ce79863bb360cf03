"""The event handler that removes a person's documents after their personal data is erased.

Every service that stores applicants' documents uses it.
"""

from uuid import UUID

from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.kernel.store.event_store import EventRow


async def when_a_person_is_erased_then_remove_their_documents(work: UnitOfWork, row: EventRow) -> None:
    await documents.delete_documents(work.store.pool, UUID(row.subject))
