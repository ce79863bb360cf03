"""Dead letters ("parked" records): Kafka records that could not be stored as events.

Each is kept raw and encrypted, with the reason, for the operator. Other records continue.
"""

import os
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from pydantic import ConfigDict, TypeAdapter

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import EventStore
from shared.refusal import NotFound
from shared.transport.inbox_insert import insert_valid_events
from shared.transport.wire import InvalidKafkaRecord, KafkaRecord, decode_record

INSERT_DEAD_LETTER_SQL = (
    "insert into parked_records(cluster, topic, part, offs, reason, raw)"
    " values($1, $2, $3, $4, $5, $6) on conflict do nothing"
)
LIST_DEAD_LETTERS_SQL = (
    "select cluster, topic, part, offs, reason, raw is not null as kept, at from parked_records"
    " order by at, topic, part, offs"
)
RECORD_LOCATION_CONDITION_SQL = "cluster = $1 and topic = $2 and part = $3 and offs = $4"
SELECT_DEAD_LETTER_CONTENT_SQL = f"select raw from parked_records where {RECORD_LOCATION_CONDITION_SQL}"
UPDATE_DEAD_LETTER_REASON_SQL = f"update parked_records set reason = $5 where {RECORD_LOCATION_CONDITION_SQL}"
DELETE_DEAD_LETTER_SQL = f"delete from parked_records where {RECORD_LOCATION_CONDITION_SQL}"
KAFKA_RECORD_TYPE_ADAPTER = TypeAdapter(
    KafkaRecord, config=ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")
)
NONCE_BYTES = 12


class KafkaRecordLocation(NamedTuple):
    """Where a record came from: a Kafka cluster or, if `cluster` is `log:<service>`, that service's event store."""

    cluster: str
    topic: str
    partition: int
    offset: int


class RejectedKafkaRecord(NamedTuple):
    """A record that could not be stored, with the reason. `record` is None if its bytes could not be read."""

    location: KafkaRecordLocation
    record: KafkaRecord | None
    reason: str


@dataclass(frozen=True, slots=True)
class DeadLetter:
    """A received Kafka record that could not be stored as an event, as the operator sees it.

    If `has_content` is False, the record's bytes were not saved and exist only at its original location.
    """

    location: KafkaRecordLocation
    reason: str
    has_content: bool
    at: datetime


class DeadLetterCipher:
    """Encrypts raw records with a key derived from the installation's secret.

    The ciphertext is bound to the record's location.
    """

    def __init__(self, secret: bytes) -> None:
        self._aead = AESGCM(HKDF(SHA256(), 32, salt=None, info=b"reglament parked records").derive(secret))

    def encrypt(self, location: KafkaRecordLocation, record: KafkaRecord) -> bytes:
        nonce = os.urandom(NONCE_BYTES)
        return nonce + self._aead.encrypt(
            nonce, KAFKA_RECORD_TYPE_ADAPTER.dump_json(record), _encode_record_location(location)
        )

    def decrypt(self, location: KafkaRecordLocation, ciphertext: bytes) -> KafkaRecord:
        """Decrypt a record. Raises cryptography's InvalidTag if the secret or the location differs."""
        return KAFKA_RECORD_TYPE_ADAPTER.validate_json(
            self._aead.decrypt(ciphertext[:NONCE_BYTES], ciphertext[NONCE_BYTES:], _encode_record_location(location))
        )


def _encode_record_location(location: KafkaRecordLocation) -> bytes:
    return "/".join(map(str, location)).encode()


async def save_dead_letters(
    connection: DbConnection, cipher: DeadLetterCipher, rejected: Iterable[RejectedKafkaRecord]
) -> None:
    """Save the rejected records as dead letters. A record that is already saved stays unchanged."""
    for location, record, reason in rejected:
        raw = cipher.encrypt(location, record) if record else None
        await connection.execute(INSERT_DEAD_LETTER_SQL, *location, reason[:500], raw)


async def list_dead_letters(store: EventStore) -> list[DeadLetter]:
    """Return all of this service's dead letters, oldest first."""
    rows = await store.pool.fetch(LIST_DEAD_LETTERS_SQL)
    return [DeadLetter(KafkaRecordLocation(*tuple(r)[:4]), r["reason"], r["kept"], r["at"]) for r in rows]


async def load_dead_letter(
    store: EventStore, location: KafkaRecordLocation, cipher: DeadLetterCipher
) -> KafkaRecord | None:
    """Return the record as it was received, or None if only its location is known. Raises NotFound."""
    row = await store.pool.fetchrow(SELECT_DEAD_LETTER_CONTENT_SQL, *location)
    if row is None:
        raise NotFound
    return cipher.decrypt(location, row["raw"]) if row["raw"] else None


async def retry_dead_letter(store: EventStore, location: KafkaRecordLocation, cipher: DeadLetterCipher) -> None:
    """Try again to store a dead-lettered Kafka record as an event.

    If the record is still invalid, save the new reason and raise InvalidKafkaRecord. Raises NotFound for an unknown
    one.
    """
    record = await load_dead_letter(store, location, cipher)
    try:
        await _store_event_and_delete_dead_letter(store, location, record)
    except InvalidKafkaRecord as error:
        await store.pool.execute(UPDATE_DEAD_LETTER_REASON_SQL, *location, str(error)[:500])
        raise
    store.notify_commit()


async def _store_event_and_delete_dead_letter(
    store: EventStore, location: KafkaRecordLocation, record: KafkaRecord | None
) -> None:
    if record is None:
        raise InvalidKafkaRecord("the record could not be read, so its content exists only at its source")
    row = decode_record(record, store.service)
    async with store.pool.acquire() as connection, connection.transaction():
        if rejected := await insert_valid_events(connection, [row]):
            raise InvalidKafkaRecord(rejected[0])
        await connection.execute(DELETE_DEAD_LETTER_SQL, *location)


async def discard_dead_letter(store: EventStore, location: KafkaRecordLocation) -> None:
    """Delete a dead letter permanently. Raises NotFound."""
    if await store.pool.execute(DELETE_DEAD_LETTER_SQL, *location) == "DELETE 0":
        raise NotFound
