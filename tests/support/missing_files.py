"""Runs the check of `reglament verify` for missing files, in small pages."""

from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.checks.signed_documents import find_documents_with_missing_file
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault


async def list_missing_files(store: EventStore, vault: KeyVault) -> list[ConsistencyProblem]:
    found = []
    after: str | None = ""
    while after is not None:
        problems, after = await find_documents_with_missing_file(store, vault, after, limit=7)
        found += problems
    return found
