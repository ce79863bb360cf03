"""The vault: one encryption key per person, stored in a separate database.

Deleting a key makes that person's data unreadable forever (crypto-shredding).
"""

import asyncio
import base64
import binascii
import hmac
import os
import re
from collections.abc import Iterable, Sequence, Set
from uuid import UUID

import asyncpg
from asyncpg.pgproto import pgproto
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from shared.contracts.personal import NoKeys
from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.runtime.read_batching import ReadBatcher
from shared.kernel.store.restoration import Restoration
from shared.kernel.store.revocations import RevocationList
from shared.refusal import DatabaseUnavailable

ENCRYPTED_VALUE_PATTERN = re.compile(r'"person":\s*"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})",\s*"sealed"')
CREATE_KEYS_TABLE_SQL = (
    "create table if not exists keys("
    "person uuid primary key, key bytea not null, created timestamptz not null default now())"
)
# The subselect hides the array's length from the planner, which would otherwise plan the query again every time.
SELECT_KEYS_SQL = "select person, key from keys where person = any((select $1::uuid[])::uuid[])"
INSERT_KEY_SQL = "insert into keys(person, key) values($1, $2) on conflict do nothing returning key"
INSERT_KEYS_SQL = "insert into keys(person, key) select * from unnest($1::uuid[], $2::bytea[]) on conflict do nothing"
DELETE_KEY_SQL = "delete from keys where person = $1"
# Without this, PostgreSQL copies sample keys into its statistics. Setting the type drops the samples that it has.
DISABLE_KEY_COLUMN_STATISTICS_SQL = "alter table keys alter key type bytea, alter key set statistics 0"
HAS_KEY_COLUMN_STATISTICS_SQL = (
    "select attstattarget is distinct from 0 from pg_attribute where attrelid = 'keys'::regclass and attname = 'key'"
)
SELECT_NEXT_TRANSACTION_ID_SQL = "select pg_snapshot_xmax(pg_current_snapshot())::text"
HAVE_OLDER_TRANSACTIONS_ENDED_SQL = """select pg_snapshot_xmin(pg_current_snapshot()) >= $1::text::xid8 and not exists(
  select from pg_stat_activity where datname = current_database() and backend_type = 'client backend'
  and age(backend_xmin) > age($1::text::xid8::xid))"""
REWRITE_KEYS_TABLE_SQL = "vacuum (full) keys"
SET_LOCK_TIMEOUT_FOR_VACUUM_SQL = "set lock_timeout = '2s'"
MAX_WAIT_FOR_OLDER_TRANSACTIONS_SECONDS = 10.0
OLDER_TRANSACTIONS_POLL_SECONDS = 0.02
NONCE_BYTES = 12
PADDING_BYTE = b"\xff"
"""The byte that pads a text before encryption. UTF-8 never contains it, so it cannot be mistaken for text."""


def find_person_ids_in_encrypted_values(texts: Iterable[str]) -> set[UUID]:
    """Return the ids of all persons whose encrypted values appear in these JSON texts."""
    person_ids = {person for text in texts for person in ENCRYPTED_VALUE_PATTERN.findall(text)}
    # the same type as in the vault's rows: it is hashed and compared in C
    return {pgproto.UUID(person) for person in person_ids}


def _decrypt_text(cipher: AESGCM, owner: bytes, sealed: str) -> str | None:
    ciphertext = binascii.a2b_base64(sealed)
    try:
        return cipher.decrypt(ciphertext[:NONCE_BYTES], ciphertext[NONCE_BYTES:], owner).rstrip(PADDING_BYTE).decode()
    except InvalidTag:
        return None


class KeyRing:
    """The per-person encryption keys that one unit of work has loaded.

    Each unit of work loads its own copy, so the next one notices if a key was deleted to erase a person's data.
    """

    def __init__(self, keys: dict[UUID, bytes]) -> None:
        self._keys = keys
        self._last_cipher: tuple[bytes, AESGCM] | None = None

    def __reduce__(self) -> tuple[type[KeyRing], tuple[dict[UUID, bytes]]]:
        """A cipher cannot be pickled or copied."""
        return KeyRing, (self._keys,)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, KeyRing) and self._keys == other._keys

    def seal(self, person: UUID, text: str, block_bytes: int = 1) -> str:
        """Encrypt a text with the person's key and return it as base64. Raises NoKeys if the key is missing.

        The text is first padded to a multiple of `block_bytes`, which hides its exact length.
        """
        content = text.encode()
        padded = content + PADDING_BYTE * (-len(content) % block_bytes)
        return base64.b64encode(self.encrypt_bytes(person, padded)).decode()

    def open(self, person: UUID, sealed: str) -> str | None:
        """Decrypt a text with the person's key. Return None if the key is missing or does not match."""
        cipher = self._find_cipher(person)
        return _decrypt_text(cipher, person.bytes, sealed) if cipher else None

    def _find_cipher(self, person: UUID) -> AESGCM | None:
        if (key := self._keys.get(person)) is None:
            return None
        last = self._last_cipher  # An event has many values with one key, and a new cipher costs more than one value.
        if last is None or last[0] is not key:
            last = self._last_cipher = key, AESGCM(key)
        return last[1]

    def decrypt_texts(self, person: UUID, values: Sequence[str | None]) -> list[str | None]:
        """Decrypt several texts with one person's key. A result is None if its input is None or cannot be decrypted."""
        if (key := self._keys.get(person)) is None:
            return [None] * len(values)
        cipher, owner = AESGCM(key), person.bytes
        return [None if sealed is None else _decrypt_text(cipher, owner, sealed) for sealed in values]

    def encrypt_bytes(self, person: UUID, content: bytes) -> bytes:
        if (cipher := self._find_cipher(person)) is None:
            raise NoKeys(f"there is no key for person {person}")
        nonce = os.urandom(NONCE_BYTES)
        return nonce + cipher.encrypt(nonce, content, person.bytes)

    def decrypt_bytes(self, person: UUID, ciphertext: bytes) -> bytes | None:
        if person not in self._keys:
            return None
        return AESGCM(self._keys[person]).decrypt(ciphertext[:NONCE_BYTES], ciphertext[NONCE_BYTES:], person.bytes)

    def compute_digest(self, key_id: UUID, text: str) -> UUID:
        """Return a digest by which equal texts can be found. It reveals nothing without the key. Raises NoKeys."""
        if key_id not in self._keys:
            raise NoKeys(f"there is no key {key_id}")
        digest_key = hmac.digest(self._keys[key_id], b"digest", "sha256")
        return UUID(bytes=hmac.digest(digest_key, text.encode(), "sha256")[:16])

    def has_key(self, person: UUID) -> bool:
        return person in self._keys

    @property
    def person_ids(self) -> Set[UUID]:
        return self._keys.keys()

    def select_keys_for_persons(self, persons: Iterable[UUID]) -> KeyRing:
        """Return a new key ring with only these persons' encryption keys.

        Persons whose key is not in this ring are skipped.
        """
        return KeyRing({person: key for person in persons if (key := self._keys.get(person))})

    def contains_all_keys_of(self, other: KeyRing) -> bool:
        """Return True if this key ring contains every key of the other."""
        return other._keys.items() <= self._keys.items()

    def merge(self, other: KeyRing) -> KeyRing:
        return KeyRing({**self._keys, **other._keys})


class KeyVault:
    """Reads, creates and deletes per-person encryption keys.

    Database permissions allow only the intake service to create and delete them. The vault's database also holds the
    list of revoked tokens, `revocations`, and says whether the installation is a restored one, `restoration`.
    """

    def __init__(self, pool: DatabaseConnectionPool[asyncpg.Record]) -> None:
        self.pool = pool
        self.revocations = RevocationList(pool)
        self.restoration = Restoration(pool)
        self._read_batcher = ReadBatcher(self._fetch_encryption_keys_in_batch)

    async def load_keys(self, persons: Iterable[UUID]) -> KeyRing:
        person_ids = set(persons)
        return (
            (await self._read_batcher.read(person_ids)).select_keys_for_persons(person_ids)
            if person_ids
            else KeyRing({})
        )

    async def _fetch_encryption_keys_in_batch(self, requests: Sequence[Set[UUID]]) -> KeyRing:
        rows = await self.pool.fetch(SELECT_KEYS_SQL, [*set[UUID]().union(*requests)])
        return KeyRing({r["person"]: r["key"] for r in rows})

    async def load_keys_to_decrypt_texts(self, texts: Iterable[str]) -> KeyRing:
        """Load the keys of all persons whose encrypted values appear in these JSON texts."""
        return await self.load_keys(find_person_ids_in_encrypted_values(texts))

    async def create_key(self, person: UUID) -> KeyRing:
        """Create a key for the person and return it. If the person already has a key, return that one."""
        key = await self.pool.fetchval(INSERT_KEY_SQL, person, AESGCM.generate_key(bit_length=256))
        return KeyRing({person: key}) if key else await self.load_keys([person])

    async def create_keys(self, persons: Iterable[UUID]) -> None:
        """Create keys for many persons in one statement. Uploaded lists contain hundreds of people."""
        person_ids = list(persons)
        await self.pool.execute(INSERT_KEYS_SQL, person_ids, [AESGCM.generate_key(bit_length=256) for _ in person_ids])

    async def delete_key(self, person: UUID) -> None:
        await self.pool.execute(DELETE_KEY_SQL, person)

    async def purge_deleted_keys(self) -> None:
        """Remove the remains of deleted encryption keys from the table's file, by rewriting the table.

        A rewrite keeps the rows that an older transaction can still see, so it waits for those transactions. Raises
        DatabaseUnavailable if they do not end, or if the table stays locked, for example by a backup.
        """
        async with self.pool.acquire() as connection:
            next_transaction = await connection.fetchval(SELECT_NEXT_TRANSACTION_ID_SQL)
            for _ in range(int(MAX_WAIT_FOR_OLDER_TRANSACTIONS_SECONDS / OLDER_TRANSACTIONS_POLL_SECONDS)):
                if await connection.fetchval(HAVE_OLDER_TRANSACTIONS_ENDED_SQL, next_transaction):
                    break
                await asyncio.sleep(OLDER_TRANSACTIONS_POLL_SECONDS)
            else:
                raise DatabaseUnavailable
            await connection.execute(SET_LOCK_TIMEOUT_FOR_VACUUM_SQL)
            try:
                await connection.execute(REWRITE_KEYS_TABLE_SQL)
            except asyncpg.LockNotAvailableError as error:
                raise DatabaseUnavailable from error
            finally:
                await connection.execute("reset lock_timeout")

    async def close(self) -> None:
        await self.pool.close()


class DisabledKeyVault(KeyVault):
    """A key vault without keys, for a service that may not decrypt personal data.

    It cannot encrypt or decrypt. It only provides the revoked tokens and the state of a restoration.
    """

    def __init__(self, pool: DatabaseConnectionPool[asyncpg.Record] | None = None) -> None:
        self._pool = pool
        self.revocations = RevocationList(pool)
        self.restoration = Restoration(pool)

    async def load_keys(self, _: Iterable[UUID]) -> KeyRing:
        return KeyRing({})

    async def close(self) -> None:
        if self._pool:
            await self._pool.close()
