"""Snapshots that outlive the process, so that bulk work such as a pay list replays only an aggregate's latest events.

The table is a cache, and may be emptied at any time. A snapshot is encrypted with its one person's key. It counts only
if the same code wrote it and its last event is still in the stream, which covers an upgrade and a restore.

Why: docs/decisions/0050-append-steady-payments.md
"""

import hashlib
from collections.abc import Collection, Iterable, Mapping, Set
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cache, cached_property
from importlib.util import find_spec
from pathlib import Path
from typing import Any, NamedTuple, TypedDict, get_args
from uuid import UUID

from asyncpg import PostgresError
from pydantic import GetCoreSchemaHandler, TypeAdapter
from pydantic_core import CoreSchema, core_schema

from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.commands.snapshot import AggregateSnapshot
from shared.kernel.postgres.pool import DbPoolOrConnection
from shared.kernel.store.vault import KeyRing
from shared.telemetry.log import log_failure

MIN_REPLAYED_EVENTS = 2
"""A load that replays fewer events leaves the snapshot as it is."""
PADDING_BLOCK_BYTES = 2048
SELECT_SQL = "select * from snapshots where stream = any((select $1::text[])::text[]) and code_digest = $2"
SAVE_SQL = """insert into snapshots select stream, event, person, $1, sealed
  from unnest($2::text[], $3::uuid[], $4::uuid[], $5::text[]) new(stream, event, person, sealed) order by stream
on conflict (stream) do update
  set event = excluded.event, person = excluded.person, code_digest = $1, sealed = excluded.sealed"""
DELETE_SQL = "delete from snapshots where person = $1"


class AggregateState(TypedDict):
    """The base class of a snapshot's schema, which must name every attribute of its aggregate."""

    _id: str
    _version: int
    _created_on: datetime
    _modified_on: datetime


class AsPairs:
    """Marks a dict whose keys JSON cannot hold, such as tuples: `Annotated[dict[K, V], AsPairs]`."""

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        pairs = core_schema.list_schema(core_schema.tuple_schema([*map(handler.generate_schema, get_args(source))]))
        to_pairs = core_schema.plain_serializer_function_ser_schema(lambda one: [*one.items()], return_schema=pairs)
        return core_schema.no_info_after_validator_function(dict, pairs, serialization=to_pairs)


class _PlainValues:
    """Stands in for the keys inside a snapshot, which is encrypted as a whole."""

    def seal(self, _: UUID, text: str) -> str:
        return text

    def open(self, _: UUID, sealed: str) -> str:
        return sealed


class SealedSnapshot(NamedTuple):
    stream: str
    event: UUID
    person: UUID
    sealed: str


@dataclass(frozen=True)
class SnapshotSchema:
    """Declares that the aggregates whose streams are named `<kind>:…` get snapshots, and what their `state` is."""

    kind: str
    aggregate: type[Aggregate]
    state: type[AggregateState]

    @cached_property
    def _adapter(self) -> TypeAdapter[Any]:
        return TypeAdapter(self.state)

    def serialize(self, aggregate: Aggregate) -> str:
        """Raises ValueError if the schema and the aggregate have different attributes."""
        state = {name: value for name, value in vars(aggregate).items() if name != "_pending_events"}
        if differing := state.keys() ^ self.state.__annotations__.keys():
            raise ValueError(f"{self.state.__name__} and its aggregate differ in {', '.join(sorted(differing))}")
        return self._adapter.dump_json(state, context=_PlainValues(), warnings="error").decode()

    def deserialize(self, text: str) -> Aggregate:
        aggregate = object.__new__(self.aggregate)
        vars(aggregate).update(self._adapter.validate_json(text, context=_PlainValues()), _pending_events=[])
        return aggregate


@dataclass(frozen=True, slots=True)
class SnapshotStore:
    """Reads and writes one service's snapshots. `code_digest` is that of the code which replays its events."""

    schemas: Mapping[str, SnapshotSchema]
    code_digest: str = ""

    @classmethod
    def for_package(cls, package: str, *schemas: SnapshotSchema) -> SnapshotStore:
        """Call this at the start, because an upgrade may replace the files while the old release runs."""
        return cls({schema.kind: schema for schema in schemas}, _compute_code_digest(package, "shared"))

    def find_schema(self, stream: str) -> SnapshotSchema | None:
        return self.schemas.get(stream.partition(":")[0])

    async def fetch(self, database: DbPoolOrConnection, streams: Iterable[str]) -> list[SealedSnapshot]:
        wanted = list(filter(self.find_schema, streams))
        rows = await database.fetch(SELECT_SQL, wanted, self.code_digest) if wanted else []
        return [SealedSnapshot(*(row[name] for name in SealedSnapshot._fields)) for row in rows]

    async def save(self, database: DbPoolOrConnection, snapshots: Collection[SealedSnapshot]) -> None:
        """A refusal is ignored, such as that of a dry run's read-only connection."""
        if snapshots:
            with suppress(PostgresError):
                await database.execute(SAVE_SQL, self.code_digest, *zip(*snapshots, strict=True))

    def seal(self, aggregate: Aggregate, last_event: UUID, persons: Set[UUID], keys: KeyRing) -> SealedSnapshot | None:
        """`persons` are those whose data is in the events. Return None unless that is one person, who has a key."""
        schema = self.find_schema(aggregate.id)
        owners = list({*persons, *filter(None, [vars(aggregate).get("person")])})
        if schema is None or len(owners) != 1 or not keys.has_key(owners[0]):
            return None
        try:
            text = schema.serialize(aggregate)
        except ValueError as error:  # A cache must not stop a payment.
            log_failure("snapshot-failed", error, kind=schema.kind)
            return None
        return SealedSnapshot(aggregate.id, last_event, owners[0], keys.seal(owners[0], text, PADDING_BLOCK_BYTES))

    def unseal(self, stored: SealedSnapshot, keys: KeyRing) -> AggregateSnapshot | None:
        """Return None if the person was erased, or if the row was damaged or belongs to another stream."""
        schema = self.find_schema(stored.stream)
        try:
            text = keys.open(stored.person, stored.sealed)
            if schema and text and (aggregate := schema.deserialize(text)).id == stored.stream:
                own_key = keys.select_keys_for_persons([stored.person])
                return AggregateSnapshot(aggregate, stored.event, {stored.person}, own_key)
        except ValueError as error:
            log_failure("snapshot-failed", error, kind=stored.stream.partition(":")[0])
        return None


NO_SNAPSHOTS = SnapshotStore({})


async def delete_snapshots_of_person(database: DbPoolOrConnection, person: UUID) -> None:
    await database.execute(DELETE_SQL, person)


@cache
def _compute_code_digest(*packages: str) -> str:
    digest = hashlib.sha256()
    for spec in map(find_spec, packages):
        assert spec
        for folder in spec.submodule_search_locations or ():
            for file in sorted(Path(folder).rglob("*.py")):
                digest.update(file.read_bytes())
    return digest.hexdigest()
