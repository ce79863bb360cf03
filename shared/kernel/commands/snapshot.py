"""An aggregate as one of its facts left it: who needs it again reads its stream from that fact on."""

from collections.abc import Sequence, Set
from dataclasses import is_dataclass
from functools import cache
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.vault import KeyRing


class AggregateSnapshot(NamedTuple):
    """`last`: the id of that fact. `persons`: whose sealed values stand in its facts; `keys`: those that there were of them."""

    aggregate: Aggregate
    last_event_id: UUID
    persons: Set[UUID]
    keys: KeyRing

    def is_valid_for(self, rows: Sequence[EventRow], keys: KeyRing) -> bool:
        """Not where somebody was erased since, nor in a store that was brought back from before that fact."""
        return bool(rows) and rows[0].id == self.last_event_id and keys.subset(self.persons) == self.keys

    def copy(self) -> Aggregate:
        """To decide on: whatever is done to it, this one stays what the log says."""
        clone = object.__new__(type(self.aggregate))
        clone.__dict__ = _copy_mutable(vars(self.aggregate))
        return clone


def _copy_mutable(value: Any) -> Any:
    """What can't change is shared: `deepcopy` would cost more than the replay."""
    if isinstance(value, dict) and not any(map(_is_mutable_type, set(map(type, value.values())))):
        return value.copy()  # a body's sittings by the hundred
    if isinstance(value, dict):
        return value | {key: _copy_mutable(part) for key, part in value.items() if _is_mutable_type(part.__class__)}
    if isinstance(value, set):
        return value.copy()
    if isinstance(value, list):
        return [_copy_mutable(part) if _is_mutable_type(part.__class__) else part for part in value]
    return type(value)(**_copy_mutable({name: getattr(value, name) for name in value.__dataclass_fields__}))


@cache
def _is_mutable_type(value_type: Any) -> bool:
    return issubclass(value_type, dict | set | list) or (is_dataclass(value_type) and value_type.__hash__ is None)
