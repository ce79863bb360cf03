"""An aggregate as one of its facts left it: who needs it again reads its stream from that fact on."""

from collections.abc import Sequence, Set
from dataclasses import is_dataclass
from functools import cache
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.events import Aggregate
from shared.kernel.log import Row
from shared.kernel.vault import Keys


class Replayed(NamedTuple):
    """`last`: the id of that fact. `persons`: whose sealed values stand in its facts; `keys`: those that there were of them."""

    aggregate: Aggregate
    last: UUID
    persons: Set[UUID]
    keys: Keys

    def goes_on_with(self, rows: Sequence[Row], keys: Keys) -> bool:
        """Not where somebody was erased since, nor in a store that was brought back from before that fact."""
        return bool(rows) and rows[0].id == self.last and keys.only(self.persons) == self.keys

    def copy(self) -> Aggregate:
        """To decide on: whatever is done to it, this one stays what the log says."""
        twin = object.__new__(type(self.aggregate))
        twin.__dict__ = _copy(vars(self.aggregate))
        return twin


def _copy(value: Any) -> Any:
    """What can't change is shared: `deepcopy` would cost more than the replay."""
    if isinstance(value, dict) and not any(map(_changes, set(map(type, value.values())))):
        return value.copy()  # a body's sittings by the hundred
    if isinstance(value, dict):
        return value | {key: _copy(part) for key, part in value.items() if _changes(part.__class__)}
    if isinstance(value, set):
        return value.copy()
    if isinstance(value, list):
        return [_copy(part) if _changes(part.__class__) else part for part in value]
    return type(value)(**_copy({name: getattr(value, name) for name in value.__dataclass_fields__}))


@cache
def _changes(kind: Any) -> bool:
    return issubclass(kind, dict | set | list) or (is_dataclass(kind) and kind.__hash__ is None)
