"""The unit of work of one command or reaction. It reads first, then writes everything in one commit.

Handlers load aggregates, decide and save. The service's `publish` function translates the saved domain events into
integration events, which are written in the same transaction.
"""

import json
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from itertools import chain
from typing import Any, Protocol, cast
from uuid import UUID, uuid4

from pydantic_core import from_json

from shared.contracts.common import CaseFact, PublicFact
from shared.contracts.sensitive import DataOwner, EncryptionContext
from shared.identity.roles import Role
from shared.kernel.commands import cache
from shared.kernel.commands.aggregate import Aggregate, DomainEvent, EventRegistry, build_event_envelope
from shared.kernel.commands.idempotency import IdempotencyKey, read_events_unless_duplicate_command
from shared.kernel.commands.snapshot import AggregateSnapshot
from shared.kernel.commands.stored_snapshots import MIN_REPLAYED_EVENTS, NO_SNAPSHOTS, SealedSnapshot, SnapshotStore
from shared.kernel.runtime.priority import give_way
from shared.kernel.store import documents
from shared.kernel.store.event_store import (
    Conflict,
    EventAppendBatch,
    EventRow,
    EventStore,
    IdempotencyRecord,
    NewEventRow,
)
from shared.kernel.store.hash_chain import StreamHead, compute_event_hash, get_stream_head
from shared.kernel.store.prefetch import PrefetchHint
from shared.kernel.store.read_scope import ReadScope
from shared.kernel.store.read_sql import READ_LAST_EVENTS_SQL
from shared.kernel.store.security_log import LoginWay, SecurityEntry, SecurityEntryKind, build_security_entry
from shared.kernel.store.size_limit import check_event_size
from shared.kernel.store.stream_locks import StreamLock
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.refusal import NotFound
from shared.telemetry.spans import cache_application_numbers_from_events, is_exporting_spans, link_event_spans
from shared.telemetry.tracing import current_traceparent


@dataclass(frozen=True, slots=True)
class EventActor:
    """The user who caused an event, or the system itself.

    - `account`: the user's account, or None for the system.
    - `role`: the role in which the user acted.
    - `provider`: the government office in which the user has that role, if any.
    - `on_behalf`: the person for whom the user acted, if any.
    - `via`: the name of another agency's portal through which the user acted, if any.
    """

    account: UUID | None
    role: Role
    provider: str | None = None
    on_behalf: UUID | None = None
    via: str | None = None


SYSTEM_ACTOR = EventActor(None, Role.SYSTEM)


class ExistingEventsNotReadBeforeWrite(Exception):
    """Code added an event about an existing subject (such as an application) without first reading that subject's
    events.
    """


class EventObserver(Protocol):
    """An in-memory object, such as a case, that must be updated when the current unit of work records a new event about
    it.
    """

    def add_event(self, event_id: UUID, version: int, event: PublicFact) -> None: ...

    def copy(self) -> EventObserver: ...


EventTranslator = Callable[[DomainEvent, Any, "UnitOfWork"], Iterable[tuple[str, PublicFact]]]


@dataclass(frozen=True, slots=True)
class ServiceDefinition:
    """A service's name, its registry of domain events, and the function that translates them into integration
    events.
    """

    name: str
    event_registry: EventRegistry
    publish: EventTranslator
    snapshots: SnapshotStore = NO_SNAPSHOTS


@dataclass(slots=True)
class UnitOfWork:
    """Collects what one command or event handler (reaction) reads and writes, and commits the writes atomically.

    - `now`: the time used for legal deadlines. It is read once, at the start.
    - `cause`: the id of the event being handled.
    - `idempotency_key`: the command's key. It is cleared after the check for a duplicate command.
    - `loaded_subjects`: objects built from integration events, such as cases, keyed by id.
    - `read_scope`: what this request's other reads and dry runs have loaded. With it, nothing can be committed.
    - `checks_before_release`: checks that need the loaded cases, and so cannot wait for the end of work in chunks.
    - `is_bulk`: the work covers many cases. It gives way to requests before each load. Only such work uses stored
      snapshots, because they cost a query.
    - `item_count`: how many items bulk work has.
    """

    store: EventStore
    service: ServiceDefinition
    vault: KeyVault
    now: datetime
    actor: EventActor = SYSTEM_ACTOR
    correlation: str = ""
    cause: UUID | None = None
    idempotency_key: IdempotencyKey | None = None
    loaded_subjects: dict[str, Any] = field(default_factory=dict)
    read_scope: ReadScope | None = None
    pending_rows: list[NewEventRow] = field(default_factory=list)
    checks_before_release: list[Callable[[], Awaitable[None]]] = field(default_factory=list)
    is_bulk: bool = False
    item_count: int = 0
    _released: set[str] = field(default_factory=set)
    _adopted_versions: dict[str, int] = field(default_factory=dict)
    _rows_before_rehearsal: Sequence[NewEventRow] = ()
    _consistency_token: str = ""
    _pending_documents: list[tuple[UUID, bytes]] = field(default_factory=list)
    _security_entries: list[SecurityEntry] = field(default_factory=list)
    _stream_heads: dict[str, StreamHead] = field(default_factory=dict)
    _keys: KeyRing = field(default_factory=lambda: KeyRing({}))
    _aggregates: dict[str, Aggregate | None] = field(default_factory=dict)
    _rows_for_tracing: dict[UUID, EventRow] = field(default_factory=dict)
    _prefetched: dict[str, list[EventRow]] = field(default_factory=dict)
    _snapshots: dict[str, AggregateSnapshot] = field(default_factory=dict)
    _new_snapshots: list[SealedSnapshot] = field(default_factory=list)
    _stream_locks: set[StreamLock] = field(default_factory=set)
    _assumed_new_streams: set[str] = field(default_factory=set)
    _change_signals: tuple[str, ...] = ()
    _first_stream: str = ""
    _prefetch_hint: PrefetchHint = field(default_factory=PrefetchHint)

    # -- reading

    async def find_aggregate[AggregateT: Aggregate](self, cls: type[AggregateT], stream: str) -> AggregateT | None:
        """Return the aggregate of this stream, or None if the stream has no events."""
        if self.is_bulk:
            await give_way(self.item_count)
        if stream in self._aggregates:
            return cast("AggregateT | None", self._aggregates[stream])
        if stream not in self._prefetched:
            hint = self._get_prefetch_hint_on_first_read(stream)
            await self.prefetch_events(hint.subjects, [stream, *hint.streams])
        self._prefetch_hint.streams.append(stream)
        rows = self._prefetched.pop(stream)
        self._remember_stream_head(stream, rows)
        if stream in self._released:
            rows = self._add_queued_rows(stream, rows)
        snapshot = self._snapshots.pop(stream, None)
        aggregate = cache.replay_aggregate_using_snapshot_cache(
            cls, snapshot, rows, self._keys, partial(self._get_domain_event, cls)
        )
        if aggregate and self._uses_stored_snapshot(stream):
            self._queue_snapshot(aggregate, snapshot, rows)
        self._aggregates[stream] = aggregate
        return aggregate

    async def load_aggregate[AggregateT: Aggregate](self, cls: type[AggregateT], stream: str) -> AggregateT:
        """Return the aggregate of this stream. Raises NotFound if the stream has no events."""
        if (aggregate := await self.find_aggregate(cls, stream)) is None:
            raise NotFound
        return aggregate

    async def prefetch_events(self, subjects: Iterable[str], streams: Iterable[str] = ()) -> None:
        """Read in one query the events of these streams and subjects (such as applications).

        Later loads reuse the result.
        """
        new_subjects = [
            subject for subject in subjects if subject not in self.loaded_subjects and subject not in self._prefetched
        ]
        new_streams = [
            stream for stream in streams if stream not in self._aggregates and stream not in self._prefetched
        ]
        # Results are keyed by name, so a subject that is named like a stream is read later.
        if new_subjects and new_streams:
            new_subjects = [subject for subject in new_subjects if subject not in new_streams]
        if new_subjects or new_streams:
            await self._fetch_events(new_subjects, new_streams)

    def select_unread_subjects(self, subjects: Iterable[str]) -> list[str]:
        """Return the subjects whose events `adopt_events` may supply. None may if other readers share this work's reads."""
        known = {*self.loaded_subjects, *self._prefetched, *self._released}
        return [] if self.read_scope else [subject for subject in dict.fromkeys(subjects) if subject not in known]

    async def adopt_events(self, rows_by_subject: Mapping[str, list[EventRow]]) -> None:
        """Use these rows for the next load of their subjects. They must include this service's last event about each."""
        await self.load_person_keys(cache.find_person_ids_in_events(chain(*rows_by_subject.values())))
        self._prefetched |= rows_by_subject
        for subject, rows in rows_by_subject.items():
            stream = self._get_integration_event_stream_name(subject)
            self._adopted_versions[stream] = max((row.version for row in rows if row.stream == stream), default=0)
        cache_application_numbers_from_events(chain(*rows_by_subject.values()))

    async def require_adopted_events_current(self) -> None:
        """Raise Conflict if this service has written about a subject since its rows were chosen, so they may not suffice."""
        if versions := self._adopted_versions:
            rows = await self.store.pool.fetch(READ_LAST_EVENTS_SQL, list(versions))
            if any(row.version != versions[row.stream] for row in rows):
                raise Conflict

    async def require_not_duplicate_command(self) -> None:
        """Raise DuplicateCommand or IdempotencyKeyReused if the command's idempotency key was used before.

        If this unit of work has already read any events, the key was checked then.
        """
        if self.idempotency_key:
            await self._fetch_events([], [])

    async def _fetch_events(self, subjects: list[str], streams: list[str]) -> None:
        if self.read_scope:
            await self._fetch_events_through_scope(self.read_scope, subjects, streams)
        else:
            await self._query_events(subjects, streams)

    async def _fetch_events_through_scope(self, scope: ReadScope, subjects: list[str], streams: list[str]) -> None:
        new_subjects = [subject for subject in subjects if subject not in scope.subjects]
        new_streams = [stream for stream in streams if stream not in scope.streams]
        if new_subjects or new_streams:
            await self._query_events(new_subjects, new_streams)
            scope.subjects |= {subject: self._prefetched[subject] for subject in new_subjects}
            scope.streams |= {stream: (self._prefetched[stream], self._snapshots.get(stream)) for stream in new_streams}
        self._keys = scope.keys
        self._prefetched |= {subject: scope.subjects[subject].copy() for subject in subjects}
        for stream in streams:
            rows, snapshot = scope.streams[stream]
            latest = cache.get_cached_snapshot(stream)
            if latest and latest.is_valid_for(rows[-1:], self._keys):  # An earlier reader has replayed these rows.
                rows, snapshot = rows[-1:], latest
            self._prefetched[stream] = rows
            if snapshot:
                self._snapshots[stream] = snapshot

    async def _query_events(self, subjects: list[str], streams: list[str], *, is_retry: bool = False) -> None:
        key, self.idempotency_key = self.idempotency_key, None
        snapshots = {stream: snapshot for stream in streams if (snapshot := cache.get_cached_snapshot(stream))}
        if self.is_bulk and not is_retry:
            snapshots |= await self._load_stored_snapshots(filter(self._uses_stored_snapshot, streams))
        since = {stream: snapshots[stream].aggregate.version if stream in snapshots else 1 for stream in streams}
        rows = await read_events_unless_duplicate_command(self.store, key, subjects, since)
        person_ids = cache.find_person_ids_in_events(chain(*rows.values()))
        await self.load_person_keys(person_ids.union(*(snapshot.persons for snapshot in snapshots.values())))
        self._prefetched |= rows
        cache_application_numbers_from_events(row for subject in subjects for row in rows[subject])
        for stream, snapshot in snapshots.items():
            if snapshot.is_valid_for(self._prefetched[stream], self._keys):
                self._snapshots[stream] = snapshot
            else:
                cache.evict_from_cache(stream)
                await self._query_events([], [stream], is_retry=True)

    def _uses_stored_snapshot(self, stream: str) -> bool:
        """A released stream is read at its first version again, with the queued events on top."""
        is_alone = self.is_bulk and not (self.read_scope or self._rows_before_rehearsal)
        return is_alone and stream not in self._released and self.service.snapshots.find_schema(stream) is not None

    async def _load_stored_snapshots(self, streams: Iterable[str]) -> dict[str, AggregateSnapshot]:
        stored = await self.service.snapshots.fetch(self.store.pool, streams)
        await self.load_person_keys(one.person for one in stored)
        return {one.stream: snapshot for one in stored if (snapshot := self.service.snapshots.unseal(one, self._keys))}

    def _queue_snapshot(self, aggregate: Aggregate, old: AggregateSnapshot | None, rows: Sequence[EventRow]) -> None:
        """The aggregate has only committed events yet, so its snapshot need not wait for this work's commit."""
        if len(replayed := rows[1:] if old else rows) >= MIN_REPLAYED_EVENTS:
            persons = cache.find_person_ids_in_events(replayed).union(old.persons if old else ())
            if sealed := self.service.snapshots.seal(aggregate, rows[-1].id, persons, self._keys):
                self._new_snapshots.append(sealed)

    async def load_events(self, subject: str) -> list[EventRow]:
        """Return all integration events in this service's event store about one subject, such as an application.

        The unit of work also remembers the last version that this service wrote about the subject. New events about the
        subject are appended after that version.
        """
        if subject not in self._prefetched:
            await self._fetch_events([subject], [])
        self._prefetch_hint.subjects.append(subject)
        rows = self._prefetched.pop(subject)
        if is_exporting_spans():
            self._rows_for_tracing |= {r.id: r for r in rows}
        own_stream = self._get_integration_event_stream_name(subject)
        self._remember_stream_head(own_stream, [row for row in rows if row.stream == own_stream])
        return rows

    async def load_events_to_observe(self, subject: str) -> list[EventRow]:
        """Return the events for an entry of `loaded_subjects`. After its release, they include the queued ones."""
        if self.is_bulk:
            await give_way(self.item_count)
        rows = await self.load_events(subject)
        if subject in self._released:
            return self._add_queued_rows(self._get_integration_event_stream_name(subject), rows)
        return rows

    def list_loaded_names(self) -> set[str]:
        """Return the subjects and streams that are in memory."""
        shared = (*self.read_scope.subjects, *self.read_scope.streams) if self.read_scope else ()
        return {*self.loaded_subjects, *self._aggregates, *self._prefetched, *shared}

    async def release_loaded(self, names: Iterable[str]) -> None:
        """Free these subjects and streams, but remember the versions that were read. Use `iter_releasing_chunks`.

        An aggregate stays if it has unsaved events, or is a cached one, such as a budget, that many cases share.
        """
        for check in self.checks_before_release:
            await check()
        snapshots, self._new_snapshots = self._new_snapshots, []
        await self.service.snapshots.save(self.store.pool, snapshots)
        holders: list[dict[str, Any]] = [self.loaded_subjects, self._aggregates, self._prefetched, self._snapshots]
        if scope := self.read_scope:
            holders += [scope.subjects, scope.streams, scope.built]
        for name in names:
            aggregate = self._aggregates.get(name)
            if aggregate and (aggregate.is_cached or aggregate.pending_events):
                continue
            if aggregate or name in self.loaded_subjects:
                self._released.add(name)
            for holder in holders:
                holder.pop(name, None)
        self._rows_for_tracing = {
            id_: row for id_, row in self._rows_for_tracing.items() if row.subject in self.loaded_subjects
        }

    def parse_event[IntegrationEventT: PublicFact](
        self, cls: type[IntegrationEventT], row: EventRow
    ) -> IntegrationEventT:
        """Parse an integration event, and decrypt its personal fields if the vault has the keys."""
        return cache.get_cached_or_parse_event(
            row, self._keys, lambda: cls.model_validate_json(row.data, context=self._keys)
        )

    async def load_stream_version_before_append(self, subject: str) -> None:
        """Read the stored events about a subject (such as an application), so that new events are appended after
        them. They are read only once.
        """
        if self._get_integration_event_stream_name(subject) not in self._stream_heads:
            await self.load_events(subject)

    async def load_stream_heads(self, subjects: Iterable[str]) -> None:
        """Read only this service's last event about each subject. That is enough to append one that needs no keys."""
        streams = list(map(self._get_integration_event_stream_name, subjects))
        rows = await self.store.pool.fetch(READ_LAST_EVENTS_SQL, streams)
        for stream in streams:
            self._remember_stream_head(stream, [row for row in rows if row.stream == stream])

    async def load_person_keys(self, persons: Iterable[UUID]) -> None:
        """Load these persons' encryption keys.

        Call this before writing about a person whose data has not been read here.
        """
        scope = self.read_scope
        self._keys = scope.keys if scope else self._keys
        if unknown := set(persons).difference(self._keys.person_ids):
            loaded = await self.vault.load_keys(unknown)
            self._keys = self._keys.merge(loaded)
            if scope:
                scope.keys = self._keys = scope.keys.merge(loaded)

    async def create_person_key(self, person: UUID) -> None:
        """Create the key that encrypts this person's data."""
        self._keys = self._keys.merge(await self.vault.create_key(person))

    @property
    def loaded_subject_ids(self) -> Sequence[str]:
        """The subjects, such as applications, whose events this unit of work has loaded."""
        return self._prefetch_hint.subjects

    def list_application_ids_of_loaded_aggregates(self) -> list[str]:
        """Return the ids of the applications that the loaded aggregates are about."""
        return [str(id_) for loaded in self._aggregates.values() if loaded for id_ in loaded.list_applications()]

    @property
    def key_ring(self) -> KeyRing:
        return self._keys

    def begin_rehearsal(self) -> UnitOfWork:
        """Return a unit of work for trying a handler. It sees what this one has saved, and must not be committed."""
        changed = {row.stream for row in chain(self._rows_before_rehearsal, self.pending_rows)}
        return UnitOfWork(
            self.store,
            self.service,
            self.vault,
            self.now,
            self.actor,
            loaded_subjects={
                subject: cast("EventObserver", loaded).copy()
                for subject, loaded in self.loaded_subjects.items()
                if self._get_integration_event_stream_name(subject) in changed
            },
            _aggregates={stream: deepcopy(loaded) for stream, loaded in self._aggregates.items() if stream in changed},
            _stream_heads={stream: self._stream_heads[stream] for stream in changed},
            _keys=self._keys,
            _released=self._released.copy(),
            _rows_before_rehearsal=(*self._rows_before_rehearsal, *self.pending_rows),
            read_scope=self.read_scope,
        )

    # -- writing

    def require_aggregate_unchanged_at_commit(self, aggregate: Aggregate) -> None:
        """Make the commit succeed only if this aggregate is still at the version that was read.

        The aggregate's class must set `is_lockable`, so that its writers wait for the lock.
        """
        self._stream_locks.add(StreamLock(aggregate.id, self._stream_heads[aggregate.id].version))

    def save_aggregate(self, aggregate: Aggregate) -> None:
        """Queue the aggregate's new domain events, and the integration events that they translate to."""
        is_current = aggregate.id not in self._released or self._aggregates.get(aggregate.id) is aggregate
        assert is_current, "the aggregate was released: load it again"
        self._aggregates[aggregate.id] = aggregate
        if aggregate.change_signal and aggregate.pending_events:
            self._change_signals += (aggregate.change_signal,)
        if aggregate.is_lockable and aggregate.pending_events:
            self._stream_locks.add(StreamLock(aggregate.id, None))
        for event in cast("Sequence[DomainEvent]", aggregate.collect_events()):
            self._queue_event_row(aggregate.id, None, *self._serialize_domain_event(event, aggregate))
            for subject, stored_event in self.service.publish(event, aggregate, self):
                self.record_integration_event(subject, stored_event)

    def record_integration_event(self, subject: str, event: PublicFact, *, is_awaited: bool = True) -> UUID:
        """Queue an integration event for the commit, and return the event's id.

        `subject` is what the event is about, such as an application. If it already has events, they must be read first.
        The read-your-writes token names the last event that `is_awaited`.
        """
        stream = self._get_integration_event_stream_name(subject)
        if stream not in self._stream_heads:
            self._assumed_new_streams.add(stream)
        data = self._serialize_integration_event(subject, event)
        check_event_size(data)
        row = self._queue_event_row(stream, subject, event.name(), data, event.version)
        if is_awaited:
            self._consistency_token = f"{stream}@{row.version}"
        link_event_spans(
            self._rows_for_tracing[i] for i in get_causal_dependencies(event) if i in self._rows_for_tracing
        )
        if subject in self.loaded_subjects:
            cast("EventObserver", self.loaded_subjects[subject]).add_event(row.id, row.version, event)
        return row.id

    def record_security_log_entry(
        self, kind: SecurityEntryKind, *, subject: UUID | None = None, way: LoginWay | None = None, **details: object
    ) -> None:
        """Queue a security log entry in the actor's name. It is committed together with the events, or not at all."""
        self._security_entries.append(build_security_entry(kind, self.actor.account, subject, way, details))

    def add_document(self, person: UUID, document: bytes) -> None:
        """Queue a person's document, to be stored before the events that refer to it.

        If the commit then fails, the unused document is never read, and it is deleted with the person's other
        documents.
        """
        self._pending_documents.append((person, document))

    async def commit(self, idempotency_record: IdempotencyRecord | None = None) -> None:
        """Write everything atomically.

        Raises Conflict, after which the handler must run again in a new unit of work.
        """
        assert self.read_scope is None, "a unit of work with shared reads cannot commit"
        await documents.store_documents(self.store.pool, self._keys, self._pending_documents)
        cacheable = [aggregate for aggregate in self._aggregates.values() if aggregate and aggregate.is_cached]
        hint = PrefetchHint() if self.is_bulk else self._prefetch_hint  # Long work reads each chunk in its own way.
        for stream in filter(
            None, (self._first_stream, *(a.id for a in cacheable if a.id not in self._prefetch_hint.streams))
        ):
            self.store.prefetch_hints.remember_prefetch_hint(stream, hint)
        if self.pending_rows or idempotency_record or self._security_entries:
            await self.store.append(self.build_append_batch(idempotency_record))
        for signal in self._change_signals:
            self.store.wake_aggregate_watchers(signal)
        for aggregate in cacheable:
            if not aggregate.pending_events and (
                rows := [row for row in self.pending_rows if row.stream == aggregate.id]
            ):
                cache.cache_committed_aggregate(aggregate, rows, self._keys)

    async def require_events_loaded_before_write(self) -> None:
        """Check that the command read a subject's existing events (such as an application's) before adding new ones.

        Raises ExistingEventsNotReadBeforeWrite otherwise. That is a bug in the handler, so a retry would not help.
        """
        if self._assumed_new_streams and (
            existing_stream := await self.store.find_existing_stream(self._assumed_new_streams)
        ):
            raise ExistingEventsNotReadBeforeWrite(
                f"{existing_stream} isn't new: `await work.load_stream_version_before_append(subject)` before recording"
            )

    def has_changes(self, row_count_before: int) -> bool:
        """Return True if more than `row_count_before` events are queued, or if a loaded aggregate has unsaved
        events.
        """
        return len(self.pending_rows) > row_count_before or any(
            a.pending_events for a in self._aggregates.values() if a
        )

    def build_append_batch(self, idempotency_record: IdempotencyRecord | None = None) -> EventAppendBatch:
        return EventAppendBatch(
            tuple(self.pending_rows),
            (idempotency_record,) if idempotency_record else (),
            tuple(sorted(self._stream_locks, key=str)),
            tuple(self._security_entries),
        )

    def build_consistency_token(self) -> str:
        """Return the read-your-writes token, `service:subject@version`, of the last awaited integration event.

        Return an empty string if no such event is queued.
        """
        return self._consistency_token

    # -- internals

    def _get_prefetch_hint_on_first_read(self, stream: str) -> PrefetchHint:
        """Return the streams and subjects that an earlier command read along with this stream, to load them together.

        The result is empty unless this is the first stream that the unit of work reads.
        """
        if self._first_stream:
            return PrefetchHint()
        self._first_stream = stream
        return self.store.prefetch_hints.get_prefetch_hint(stream)

    def _get_integration_event_stream_name(self, subject: str) -> str:
        return f"{self.service.name}:{subject}"

    def _add_queued_rows(self, stream: str, stored: list[EventRow]) -> list[EventRow]:
        """Leave out what another writer has added to the stream since its first read. Writing to it raises Conflict."""
        queued = [row for row in chain(self._rows_before_rehearsal, self.pending_rows) if row.stream == stream]
        version_read = self._stream_heads[stream].version - len(queued)
        earlier = [row for row in stored if row.stream != stream or row.version <= version_read]
        return earlier + cast("list[EventRow]", queued)

    def _get_domain_event(self, cls: type[Aggregate], row: EventRow) -> DomainEvent:
        if cls.is_cached:  # Its snapshot is cached instead.
            return self._parse_domain_event(cls, row)
        return cache.get_cached_or_parse_event(row, self._keys, lambda: self._parse_domain_event(cls, row))

    def _parse_domain_event(self, cls: type[Aggregate], row: EventRow) -> DomainEvent:
        envelope_fields = build_event_envelope(cls, row.stream, row.version, row.at)
        return self.service.event_registry.deserialize_event(
            row.type, from_json(row.meta)["class_version"], row.data, envelope_fields, self._keys
        )

    def _serialize_domain_event(self, event: DomainEvent, aggregate: Aggregate) -> tuple[str, str, int]:
        registry = self.service.event_registry
        context = EncryptionContext.for_event(
            event, self._keys, aggregate.get_data_owner(event, self._get_applicant_of_loaded_case)
        )
        return registry.names[type(event)], registry.serialize_event(event, context), event.class_version

    def _serialize_integration_event(self, subject: str, event: PublicFact) -> str:
        return event.model_dump_json(
            context=EncryptionContext.for_event(event, self._keys, self._get_applicant_of_loaded_case(subject))
        )

    def _get_applicant_of_loaded_case(self, subject: str) -> DataOwner | None:
        """Return the applicant whose key encrypts a case's sensitive fields, or None if no such case is loaded."""
        return getattr(self.loaded_subjects.get(subject), "data_owner", None)

    def _remember_stream_head(self, stream: str, rows: Sequence[EventRow]) -> None:
        """Remember the stream's last version and hash, but only the first time that the stream is read.

        New events must directly follow the state on which the command based its decision.
        """
        self._stream_heads.setdefault(stream, get_stream_head(rows))

    def _queue_event_row(
        self, stream: str, subject: str | None, event_type: str, data: str, class_version: int
    ) -> NewEventRow:
        head = self._stream_heads.setdefault(stream, StreamHead())
        row = NewEventRow(uuid4(), stream, head.version + 1, subject, event_type, data, "", datetime.now(UTC))
        meta = {
            "class_version": class_version,
            "account": str(self.actor.account) if self.actor.account else None,
            "role": self.actor.role,
            "provider": self.actor.provider,
            "on_behalf": str(self.actor.on_behalf) if self.actor.on_behalf else None,
            "via": self.actor.via,
            "correlation": self.correlation,
            "cause": str(self.cause) if self.cause else None,
            "traceparent": current_traceparent(),
        }
        present_meta = {k: v for k, v in meta.items() if v is not None}
        event_hash = compute_event_hash(head.hash, row, present_meta)
        stored = row._replace(meta=json.dumps({**present_meta, "hash": event_hash}))
        self._stream_heads[stream] = StreamHead(stored.version, event_hash)
        self.pending_rows.append(stored)
        return stored


def get_causal_dependencies(event: PublicFact) -> tuple[UUID, ...]:
    """Return the ids of the events that this event depends on."""
    return event.grounds if isinstance(event, CaseFact) else ()
