"""Dry runs: a command is validated and run as usual, but cannot write, because the event store and key vault are
read-only.
"""

import asyncio
from collections.abc import Iterable
from uuid import UUID

from asyncpg import ReadOnlySQLTransactionError

from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyRing, KeyVault

DRY_RUN_POOL_SIZE = 4


class DryRunSucceeded(Exception):
    """Signals that a dry run ended and the command would be accepted.

    `would_write` says whether it would change anything.
    """

    def __init__(self, would_write: bool) -> None:
        self.would_write = would_write


class DryRunStores:
    """The read-only event store and encryption key vault for a service's dry runs. The first dry run opens them."""

    def __init__(self, store: EventStore, vault: KeyVault) -> None:
        self._writable_store, self._vault = store, ReadOnlyVault(vault)
        self._open_lock = asyncio.Lock()
        self._read_only_store: EventStore | None = None

    async def get_read_only_stores(self) -> tuple[EventStore, KeyVault]:
        """Return the read-only event store and vault. If connecting fails, the next dry run tries again."""
        async with self._open_lock:
            if self._read_only_store is None:
                read_only_store = EventStore(self._writable_store.service, self._writable_store.dsn, DRY_RUN_POOL_SIZE)
                self._read_only_store = await read_only_store.open(default_transaction_read_only="on")
        return self._read_only_store, self._vault

    async def close(self) -> None:
        if self._read_only_store:
            await self._read_only_store.close()
            self._read_only_store = None


class ReadOnlyVault(KeyVault):
    """A vault that reads keys but refuses to create or delete them."""

    def __init__(self, vault: KeyVault) -> None:
        self._vault = vault

    async def load_keys(self, persons: Iterable[UUID]) -> KeyRing:
        return await self._vault.load_keys(persons)

    async def create_key(self, person: UUID) -> KeyRing:
        raise ReadOnlySQLTransactionError(f"{person} would get a key")

    async def create_keys(self, _: Iterable[UUID]) -> None:
        raise ReadOnlySQLTransactionError("people would get keys")

    async def delete_key(self, person: UUID) -> None:
        raise ReadOnlySQLTransactionError(f"{person} would be erased")
