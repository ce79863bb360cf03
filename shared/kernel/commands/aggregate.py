"""Aggregates and their domain events: frozen pydantic models on the domain layer of the `eventsourcing` library.

An event does not contain its id, time or actor. The unit of work stores these next to it.
"""

import json
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from typing import Any, ClassVar, TypeVar, cast

from eventsourcing.domain import BaseAggregate, CanInitAggregate, CanMutateAggregate
from eventsourcing.utils import get_topic
from pydantic import BaseModel, ConfigDict

from shared.contracts.personal import Keys

EVENT_ENVELOPE_FIELDS = {"originator_id", "originator_version", "originator_topic", "timestamp"}
PLACEHOLDER_TIMESTAMP = datetime(1970, 1, 1, tzinfo=UTC)


class DomainEvent(BaseModel, CanMutateAggregate[str]):
    """An event that is private to one service.

    When its fields change, increase `class_version` and add `upcast_v1_v2(data)`.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    class_version: ClassVar[int] = 1

    originator_id: str
    originator_version: int
    timestamp: datetime

    @staticmethod
    def create_timestamp() -> datetime:
        return PLACEHOLDER_TIMESTAMP

    def _as_dict(self) -> dict[str, Any]:
        return dict(self.__dict__)


class Aggregate(BaseAggregate[str]):
    """Base class of aggregates. The id is the stream name, `<kind>:<id>`, built by the subclass's `create_id`.

    Set `is_lockable` if commands that write to other streams depend on this aggregate (`UnitOfWork.lock_aggregate_version`). Its
    own writers then wait for those commands.

    Set `is_cached` if many commands read the aggregate. The process then caches it and replays only newer events. Each
    command gets a copy of the mutable state. That state must consist of dicts, lists, sets and dataclasses, and none of
    them may be referenced twice or sit inside a frozen object. The cache holds the aggregate as the last command left
    it, so its state must come from its events only. `created_on` and `modified_on` are meaningless.
    """

    is_lockable = False
    is_cached = False

    class Event(DomainEvent):
        pass

    class Created(DomainEvent, CanInitAggregate[str]):
        originator_topic: str


AggregateT = TypeVar("AggregateT", bound=Aggregate)


class EventRegistry:
    """Maps domain event classes to their stored names. The names are not import paths, so the classes can move."""

    def __init__(self, *tables: Mapping[str, type[Any]]) -> None:
        self.classes: dict[str, type[DomainEvent]] = {name: cls for table in tables for name, cls in table.items()}
        self.names = {cls: name for name, cls in self.classes.items()}

    def serialize_event(self, event: DomainEvent, keys: Keys) -> str:
        return event.model_dump_json(exclude=EVENT_ENVELOPE_FIELDS, context=keys)

    def deserialize_event(
        self, stored_name: str, version: int, data: str, envelope: dict[str, Any], keys: Keys
    ) -> DomainEvent:
        cls = self.classes[stored_name]
        fields = json.loads(data)
        for old_version in range(version, cls.class_version):
            getattr(cls, f"upcast_v{old_version}_v{old_version + 1}")(fields)
        return cls.model_validate({**fields, **envelope}, context=keys)


def replay_events(
    _: type[AggregateT], events: Iterable[DomainEvent], snapshot: Aggregate | None = None
) -> AggregateT | None:
    """Apply the events to `snapshot`, or build the aggregate from them. Return None if there is neither."""
    aggregate: Any = snapshot
    for event in events:
        aggregate = event.mutate(aggregate)
    return cast("AggregateT | None", aggregate)


def build_event_envelope(cls: type[Aggregate], stream: str, version: int, at: datetime) -> dict[str, Any]:
    """Return the fields that the `eventsourcing` library needs, besides the event's data, to replay an event."""
    created = {"originator_topic": get_topic(cls)} if version == 1 else {}
    return {"originator_id": stream, "originator_version": version, "timestamp": at, **created}
