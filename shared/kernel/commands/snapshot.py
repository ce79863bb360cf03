"""In-memory snapshots of aggregates. The next load reads the stream only from the snapshot's last event on."""

from collections.abc import Sequence, Set
from dataclasses import is_dataclass
from functools import cache
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.vault import KeyRing


class AggregateSnapshot(NamedTuple):
    """An aggregate's state after the event `last_event_id`.

    - `persons`: the people whose encrypted data appears in the aggregate's events.
    - `keys`: the encryption keys that these people had when the snapshot was taken.
    """

    aggregate: Aggregate
    last_event_id: UUID
    persons: Set[UUID]
    keys: KeyRing

    def is_valid_for(self, rows: Sequence[EventRow], keys: KeyRing) -> bool:
        """Return True if this aggregate snapshot can be used as the starting point for replaying these event rows.

        It cannot be used if a person's data has since been erased. It also cannot if the event store was restored to a
        point before the snapshot's last event.
        """
        return (
            bool(rows) and rows[0].id == self.last_event_id and keys.select_keys_for_persons(self.persons) == self.keys
        )

    def copy(self) -> Aggregate:
        """Return a copy of the aggregate that a command may modify without affecting the snapshot."""
        clone = object.__new__(type(self.aggregate))
        clone.__dict__ = _copy_mutable_values(vars(self.aggregate))
        return clone


def _copy_mutable_values(value: Any) -> Any:
    """Copy the mutable parts of a value and share the immutable ones.

    `deepcopy` would cost more than replaying the events.
    """
    if isinstance(value, dict) and not any(map(_is_mutable_type, set(map(type, value.values())))):
        return value.copy()  # fast path, for example for a body's hundreds of sittings
    if isinstance(value, dict):
        return value | {
            key: _copy_mutable_values(part) for key, part in value.items() if _is_mutable_type(part.__class__)
        }
    if isinstance(value, set):
        return value.copy()
    if isinstance(value, list):
        return [_copy_mutable_values(part) if _is_mutable_type(part.__class__) else part for part in value]
    return type(value)(**_copy_mutable_values({name: getattr(value, name) for name in value.__dataclass_fields__}))


@cache
def _is_mutable_type(value_type: Any) -> bool:
    return issubclass(value_type, dict | set | list) or (is_dataclass(value_type) and value_type.__hash__ is None)
