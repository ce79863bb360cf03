"""A command that is only tried: read, checked and decided as ever, over connections and a vault that can't write."""

import asyncio
from collections.abc import Iterable
from uuid import UUID

from asyncpg import ReadOnlySQLTransactionError

from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyRing, Vault

DRY_RUN_POOL_SIZE = 4


class DryRunSucceeded(Exception):
    """The command was only tried, and would be taken. `changes`: whether it would change anything."""

    def __init__(self, would_write: bool) -> None:
        self.would_write = would_write


class DryRunStores:
    """What a service's commands are tried on; opened by the first trial."""

    def __init__(self, store: EventStore, vault: Vault) -> None:
        self._writable_store, self._vault = store, ReadOnlyVault(vault)
        self._open_lock = asyncio.Lock()
        self._read_only_store: EventStore | None = None

    async def get_stores(self) -> tuple[EventStore, Vault]:
        """Where the store can't be reached, the next trial tries again."""
        async with self._open_lock:
            if self._read_only_store is None:
                read_only_store = EventStore(self._writable_store.service, self._writable_store.dsn, DRY_RUN_POOL_SIZE)
                self._read_only_store = await read_only_store.open(default_transaction_read_only="on")
        return self._read_only_store, self._vault

    async def close(self) -> None:
        if self._read_only_store:
            await self._read_only_store.close()
            self._read_only_store = None


class ReadOnlyVault(Vault):
    """The keys, as they are: none is made, none forgotten."""

    def __init__(self, vault: Vault) -> None:
        self._vault = vault

    async def load_keys(self, persons: Iterable[UUID]) -> KeyRing:
        return await self._vault.load_keys(persons)

    async def create_key(self, person: UUID) -> KeyRing:
        raise ReadOnlySQLTransactionError(f"{person} would get a key")

    async def create_keys(self, _: Iterable[UUID]) -> None:
        raise ReadOnlySQLTransactionError("people would get keys")

    async def delete_key(self, person: UUID) -> None:
        raise ReadOnlySQLTransactionError(f"{person} would be forgotten")
