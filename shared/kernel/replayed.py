"""An aggregate as one of its facts left it: who needs it again reads its stream from that fact on."""

from collections.abc import Sequence, Set
from dataclasses import is_dataclass
from functools import cache
from itertools import compress, count
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.events import Aggregate
from shared.kernel.log import Row
from shared.kernel.vault import Keys

_CONTAINERS = dict, set, list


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
    if not isinstance(value, _CONTAINERS):
        return type(value)(**_copy({name: getattr(value, name) for name in value.__dataclass_fields__}))
    twin: Any = value.copy()
    if not value or isinstance(value, set):
        return twin
    places, parts = (value, value.values()) if isinstance(value, dict) else (count(), value)
    for place, part in compress(zip(places, parts, strict=False), map(_changes, map(type, parts))):
        twin[place] = _copy(part)
    return twin


@cache
def _changes(kind: Any) -> bool:
    return issubclass(kind, _CONTAINERS) or (is_dataclass(kind) and kind.__hash__ is None)
