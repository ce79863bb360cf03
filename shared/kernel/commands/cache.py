"""In-process cache of events and aggregates. Stored events never change, so each is validated only once.

Cached entries contain decrypted personal data. Three rules protect a person whose data was erased:

- An entry is returned only to a caller that still holds the keys which decrypted it.
- The cache is cleared when the process is notified of an erasure.
- An entry that nobody reads for a minute expires, in case that notification is lost.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextvars import ContextVar
from functools import cache
from threading import Thread
from time import sleep
from typing import Any, NamedTuple, cast
from uuid import UUID

from shared.kernel.commands.aggregate import Aggregate, DomainEvent, replay_events
from shared.kernel.commands.snapshot import AggregateSnapshot
from shared.kernel.store.event_store import EventRow, NewEventRow
from shared.kernel.store.vault import KeyRing, find_person_ids_in_encrypted_values

CACHE_ROTATION_INTERVAL_SECONDS = 30.0
"""How often unused entries are removed from the event and aggregate cache.

Each removal starts a new period (generation). An entry that nobody reads is dropped at the second removal.
"""
MAX_ENTRIES_PER_CACHE_GENERATION = 1_000
"""Unused cache entries are removed early if this many entries have been used since the last removal.

This limits memory use. A cached event takes about 13 KB.
"""
MAX_PERSONS_PER_CACHED_EVENT = 30
"""An event about more people than this is not cached: such a batch of a list takes 300 KB and is rarely read twice."""

EMPTY_KEY_RING = KeyRing({})
BYPASS_CACHE = ContextVar("once", default=False)
"""True while code reads each event only once, as a read model rebuild does.

Such reads skip the cache, so they do not push out useful entries.
"""


class _CachedEvent(NamedTuple):
    """A validated event and the keys that decrypted it."""

    keys: KeyRing
    event: Any


class _BuiltFromEvents(NamedTuple):
    events: Mapping[UUID, object]
    value: Any

    def has_same_events(self, events: Mapping[UUID, object]) -> bool:
        return len(self.events) == len(events) and all(self.events.get(id_) is event for id_, event in events.items())


_current_cache_generation = dict[UUID | str, Any]()
"""Cached events by id, aggregate snapshots by stream, and the results of `get_cached_or_build` by its key."""
_previous_cache_generation = dict[UUID | str, Any]()


def get_cached_or_parse_event[EventT](row: EventRow, keys: KeyRing | None, validate: Callable[[], EventT]) -> EventT:
    """Return the row's event from the cache, or build it with `validate`. The event is shared, so do not modify it."""
    if BYPASS_CACHE.get():
        return validate()
    caller_keys, cached = keys or EMPTY_KEY_RING, _get_cache_entry(row.id)
    if cached is None or not caller_keys.contains_all_keys_of(cached.keys):
        event, person_ids = validate(), find_person_ids_in_encrypted_values([row.data])
        if len(person_ids) > MAX_PERSONS_PER_CACHED_EVENT or not all(map(caller_keys.has_key, person_ids)):
            evict_from_cache(row.id)
            return event
        cached = _CachedEvent(caller_keys.select_keys_for_persons(person_ids), event)
    _put_cache_entry(row.id, cached)
    return cast("EventT", cached.event)


def get_cached_or_build[EventT](cache_key: str, events: Mapping[UUID, object], build: Callable[[], EventT]) -> EventT:
    """Return what was last built from exactly these parsed events, or build it. It is shared, so do not modify it.

    Only a caller with the right keys gets an event's cached object, so comparing identities also checks the keys.
    """
    if BYPASS_CACHE.get():
        return build()
    entry = _get_cache_entry(cache_key)
    if not (entry and entry.has_same_events(events)):
        evict_from_cache(cache_key)
        entry = _BuiltFromEvents(events, build())
        if not all((cached := _get_cache_entry(id_)) and cached.event is e for id_, e in events.items()):
            return cast("EventT", entry.value)  # An uncached event is a new object each time, so it would never match.
    _put_cache_entry(cache_key, entry)
    return cast("EventT", entry.value)


def find_person_ids_in_events(rows: Iterable[EventRow]) -> set[UUID]:
    """Return the ids of all persons whose encrypted data appears in these events."""
    person_ids, texts = set[UUID](), []
    for row in rows:
        if cached := _get_cache_entry(row.id):
            person_ids |= cached.keys.person_ids
        else:
            texts.append(row.data)
    return person_ids | find_person_ids_in_encrypted_values(texts)


def get_cached_snapshot(stream: str) -> AggregateSnapshot | None:
    return cast("AggregateSnapshot | None", _get_cache_entry(stream))


def replay_aggregate_using_snapshot_cache[AggregateT: Aggregate](
    cls: type[AggregateT],
    snapshot: AggregateSnapshot | None,
    rows: Sequence[EventRow],
    keys: KeyRing,
    parse_event: Callable[[EventRow], DomainEvent],
) -> AggregateT | None:
    """Replay the rows and return an aggregate that the caller may modify.

    `rows` is the whole stream or, if there is a snapshot, the stream from the snapshot's last event on.
    """
    if snapshot and not cls.is_cached:  # It is a stored one, which belongs to this caller alone.
        return replay_events(cls, map(parse_event, rows[1:]), snapshot.aggregate)
    if not (cls.is_cached and rows) or (BYPASS_CACHE.get() and not snapshot):
        return replay_events(cls, map(parse_event, rows))
    if snapshot is None or len(rows) > 1:
        before, newer, person_ids = (
            (snapshot.copy(), rows[1:], snapshot.persons) if snapshot else (None, rows, frozenset[UUID]())
        )
        person_ids = find_person_ids_in_events(newer) | person_ids
        snapshot = AggregateSnapshot(
            cast("AggregateT", replay_events(cls, map(parse_event, newer), before)),
            rows[-1].id,
            person_ids,
            keys.select_keys_for_persons(person_ids),
        )
    _put_cache_entry(rows[0].stream, snapshot)
    return cast("AggregateT", snapshot.copy())


def cache_committed_aggregate(aggregate: Aggregate, rows: Sequence[NewEventRow], keys: KeyRing) -> None:
    """Cache an aggregate whose new events were just committed, for the next command. Do not modify it afterwards."""
    snapshot, person_ids = (
        get_cached_snapshot(aggregate.id),
        find_person_ids_in_encrypted_values(row.data for row in rows),
    )
    if snapshot and snapshot.aggregate.version == rows[0].version - 1:
        person_ids |= snapshot.persons
    elif rows[0].version > 1:
        return
    _put_cache_entry(
        aggregate.id, AggregateSnapshot(aggregate, rows[-1].id, person_ids, keys.select_keys_for_persons(person_ids))
    )


def evict_from_cache(cache_key: UUID | str) -> None:
    _current_cache_generation.pop(cache_key, None)
    _previous_cache_generation.pop(cache_key, None)


def clear_cache() -> None:
    _current_cache_generation.clear()
    _previous_cache_generation.clear()


def rotate_cache_generations() -> None:
    """Rotate the cache: drop the entries that were not read since the previous rotation, and start a new generation."""
    global _current_cache_generation, _previous_cache_generation
    _current_cache_generation, _previous_cache_generation = {}, _current_cache_generation


def _get_cache_entry(cache_key: UUID | str) -> Any:
    return _current_cache_generation.get(cache_key) or _previous_cache_generation.get(cache_key)


def _put_cache_entry(cache_key: UUID | str, entry: _CachedEvent | AggregateSnapshot | _BuiltFromEvents) -> None:
    _start_cache_rotation_thread()
    if len(_current_cache_generation) >= MAX_ENTRIES_PER_CACHE_GENERATION:
        rotate_cache_generations()
    _current_cache_generation[cache_key] = entry


@cache
def _start_cache_rotation_thread() -> Thread:
    """Start the thread that removes unused cache entries, unless it is already running.

    It is a thread because a process may have no event loop, or several.
    """

    def rotate_cache_forever() -> None:
        while True:
            sleep(CACHE_ROTATION_INTERVAL_SECONDS)
            rotate_cache_generations()

    thread = Thread(target=rotate_cache_forever, name="lately", daemon=True)
    thread.start()
    return thread
