"""The vault: one key per person, in a database of its own. Without its key a personal value can never be read again."""

import base64
import os
import re
from collections.abc import Iterable, Sequence, Set
from uuid import UUID, uuid5

import asyncpg
from asyncpg.pgproto import pgproto
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from shared.contracts.personal import NoKeys
from shared.kernel.postgres.pool import Pool
from shared.kernel.store.read_batching import ReadBatcher

ENCRYPTED_VALUE_PATTERN = re.compile(r'"person":\s*"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})",\s*"sealed"')
CREATE_KEYS_TABLE_SQL = (
    "create table if not exists keys("
    "person uuid primary key, key bytea not null, created timestamptz not null default now())"
)
SELECT_KEYS_SQL = "select person, key from keys where person = any($1::uuid[])"
INSERT_KEY_SQL = "insert into keys(person, key) values($1, $2) on conflict do nothing returning key"
INSERT_KEYS_SQL = "insert into keys(person, key) select * from unnest($1::uuid[], $2::bytea[]) on conflict do nothing"
DELETE_KEY_SQL = "delete from keys where person = $1"
NONCE_BYTES = 12
PROVIDER_KEY_NAMESPACE = UUID("0d7f3c55-6f0e-4c1b-8d0c-5f6a0c1f4e2b")


def derive_provider_key_id(provider: str) -> UUID:
    """Under whose key a provider keeps papers that concern no applicant. It is never forgotten: what officials did in office
    stays."""
    return uuid5(PROVIDER_KEY_NAMESPACE, provider)


def extract_person_ids(texts: Iterable[str]) -> set[UUID]:
    """Everyone whose sealed values stand in these texts."""
    person_ids = {person for text in texts for person in ENCRYPTED_VALUE_PATTERN.findall(text)}
    return {pgproto.UUID(person) for person in person_ids}  # as the vault's rows have them: hashed and compared in C


class KeyRing:
    """The keys that one unit of work reads and writes with; a snapshot, so that an erasure is seen by the next one."""

    def __init__(self, keys: dict[UUID, bytes]) -> None:
        self._keys = keys

    def __eq__(self, other: object) -> bool:
        return isinstance(other, KeyRing) and self._keys == other._keys

    def seal(self, person: UUID, text: str) -> str:
        if person not in self._keys:
            raise NoKeys(f"there is no key for person {person}")
        nonce = os.urandom(NONCE_BYTES)
        ciphertext = AESGCM(self._keys[person]).encrypt(nonce, text.encode(), person.bytes)
        return base64.b64encode(nonce + ciphertext).decode()

    def open(self, person: UUID, sealed: str) -> str | None:
        if person not in self._keys:
            return None
        raw = base64.b64decode(sealed)
        try:
            return AESGCM(self._keys[person]).decrypt(raw[:NONCE_BYTES], raw[NONCE_BYTES:], person.bytes).decode()
        except InvalidTag:
            return None

    def encrypt_bytes(self, person: UUID, content: bytes) -> bytes:
        if person not in self._keys:
            raise NoKeys(f"there is no key for person {person}")
        nonce = os.urandom(NONCE_BYTES)
        return nonce + AESGCM(self._keys[person]).encrypt(nonce, content, person.bytes)

    def decrypt_bytes(self, person: UUID, ciphertext: bytes) -> bytes | None:
        if person not in self._keys:
            return None
        return AESGCM(self._keys[person]).decrypt(ciphertext[:NONCE_BYTES], ciphertext[NONCE_BYTES:], person.bytes)

    def has_key(self, person: UUID) -> bool:
        """Whether there is a key of this person among them."""
        return person in self._keys

    @property
    def persons(self) -> Set[UUID]:
        return self._keys.keys()

    def subset(self, persons: Iterable[UUID]) -> "KeyRing":
        """Those of these persons, as far as there are any."""
        return KeyRing({person: key for person in persons if (key := self._keys.get(person))})

    def contains_all(self, other: "KeyRing") -> bool:
        """Whether all of the other keys are among these."""
        return other._keys.items() <= self._keys.items()

    def merge(self, other: "KeyRing") -> "KeyRing":
        return KeyRing({**self._keys, **other._keys})


class Vault:
    """Access to the keys. Intake creates and deletes them; others may only read: the database's grants say so."""

    def __init__(self, pool: Pool[asyncpg.Record]) -> None:
        self.pool = pool
        self._read_batcher = ReadBatcher(self._fetch_batch)

    async def load_keys(self, persons: Iterable[UUID]) -> KeyRing:
        person_ids = set(persons)
        return (await self._read_batcher.read(person_ids)).subset(person_ids) if person_ids else KeyRing({})

    async def _fetch_batch(self, requests: Sequence[Set[UUID]]) -> KeyRing:
        rows = await self.pool.fetch(SELECT_KEYS_SQL, [*set[UUID]().union(*requests)])
        return KeyRing({r["person"]: r["key"] for r in rows})

    async def load_keys_for_texts(self, texts: Iterable[str]) -> KeyRing:
        """The keys of everyone whose sealed values stand in these texts."""
        return await self.load_keys(extract_person_ids(texts))

    async def create_key(self, person: UUID) -> KeyRing:
        """Who has a key keeps it."""
        key = await self.pool.fetchval(INSERT_KEY_SQL, person, AESGCM.generate_key(bit_length=256))
        return KeyRing({person: key}) if key else await self.load_keys([person])

    async def create_keys(self, persons: Iterable[UUID]) -> None:
        """In one statement: lists have people by the hundred."""
        person_ids = list(persons)
        await self.pool.execute(INSERT_KEYS_SQL, person_ids, [AESGCM.generate_key(bit_length=256) for _ in person_ids])

    async def delete_key(self, person: UUID) -> None:
        await self.pool.execute(DELETE_KEY_SQL, person)

    async def close(self) -> None:
        await self.pool.close()


class NoVault(Vault):
    """What a service has that may not read keys: to it everything sealed stays sealed, and it can seal nothing."""

    def __init__(self) -> None: ...

    async def load_keys(self, _: Iterable[UUID]) -> KeyRing:
        return KeyRing({})

    async def close(self) -> None: ...
