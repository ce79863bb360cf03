"""Aggregates and their domain events: frozen pydantic models on the domain layer of the `eventsourcing` library.

An event does not contain its id, time or actor. The unit of work stores these next to it.
"""

import json
from collections.abc import Callable, Iterable, Mapping
from datetime import UTC, datetime
from typing import Any, ClassVar, cast
from uuid import UUID

from eventsourcing.domain import BaseAggregate, CanInitAggregate, CanMutateAggregate
from eventsourcing.utils import get_topic
from pydantic import BaseModel, ConfigDict

from shared.contracts.personal import Keys
from shared.contracts.sensitive import DataOwner, EncryptionContext
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.vault import KeyRing

EVENT_ENVELOPE_FIELDS = {"originator_id", "originator_version", "originator_topic", "timestamp"}
PLACEHOLDER_TIMESTAMP = datetime(1970, 1, 1, tzinfo=UTC)

ApplicantLookup = Callable[[str], DataOwner | None]
"""Returns the applicant of the application with this id, or None if the unit of work has not loaded that case."""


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

    A subclass may set these attributes:

    - `is_lockable`: a command that only reads this aggregate may lock it with `UnitOfWork.require_aggregate_unchanged_at_commit`.
      Commands that change the aggregate then wait for that command.
    - `is_cached`: the process caches the aggregate and replays only newer events. Use it if many commands read the
      aggregate.
    - `change_signal`: one word. A command that changes the aggregate sets the event store's signal of that name, so a
      loop that depends on such aggregates need not wake for other commits.

    Each command gets a copy of a cached aggregate's mutable state. For the copy to work, that state must consist of
    dicts, lists, sets and dataclasses. None of them may be referenced twice or sit inside a frozen object.

    Change a cached aggregate only through events, because the cache keeps it as the last command left it. Do not use
    the inherited `created_on` and `modified_on`: their values are meaningless.
    """

    is_lockable = False
    is_cached = False
    change_signal = ""

    class Event(DomainEvent):
        pass

    class Created(DomainEvent, CanInitAggregate[str]):
        originator_topic: str

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner | None:
        """Return the person whose key encrypts the event's sensitive fields.

        By default it is the applicant of the case named in the event's `application` field or, failing that, the
        aggregate's.
        """
        application = vars(event).get("application") or vars(self).get("application")
        return get_applicant(str(application)) if application else None

    def list_applications(self) -> Iterable[UUID]:
        """Return the ids of the applications that this aggregate is about.

        They are added to a command's tracing span.
        """
        return [application] if (application := vars(self).get("application")) else []


class EventRegistry:
    """Maps domain event classes to their stored names. The names are not import paths, so the classes can move."""

    def __init__(self, *tables: Mapping[str, type[Any]]) -> None:
        self.classes: dict[str, type[DomainEvent]] = {name: cls for table in tables for name, cls in table.items()}
        self.names = {cls: name for name, cls in self.classes.items()}

    def serialize_event(self, event: DomainEvent, context: Keys | EncryptionContext) -> str:
        return event.model_dump_json(exclude=EVENT_ENVELOPE_FIELDS, context=context)

    def deserialize_event(
        self, stored_name: str, version: int, data: str, envelope: dict[str, Any], keys: Keys
    ) -> DomainEvent:
        cls = self.classes[stored_name]
        fields = json.loads(data)
        for old_version in range(version, cls.class_version):
            getattr(cls, f"upcast_v{old_version}_v{old_version + 1}")(fields)
        return cls.model_validate({**fields, **envelope}, context=keys)

    def replay[AggregateT: Aggregate](
        self, cls: type[AggregateT], rows: Iterable[EventRow], keys: KeyRing | None = None
    ) -> AggregateT:
        """Rebuild an aggregate from the rows of its stream. Without `keys`, its encrypted fields read as erased."""
        events = (
            self.deserialize_event(
                row.type,
                json.loads(row.meta)["class_version"],
                row.data,
                build_event_envelope(cls, row.stream, row.version, row.at),
                keys or KeyRing({}),
            )
            for row in rows
        )
        aggregate = replay_events(cls, events)
        assert aggregate
        return aggregate


def replay_events[AggregateT: Aggregate](
    _: type[AggregateT], events: Iterable[DomainEvent], snapshot: Aggregate | None = None
) -> AggregateT | None:
    """Rebuild an aggregate from its events and an optional `snapshot`. Return None if there is neither."""
    aggregate: Any = snapshot
    for event in events:
        aggregate = event.mutate(aggregate)
    return cast("AggregateT | None", aggregate)


def build_event_envelope(cls: type[Aggregate], stream: str, version: int, at: datetime) -> dict[str, Any]:
    """Return the fields that the `eventsourcing` library needs, besides the event's data, to replay an event."""
    created = {"originator_topic": get_topic(cls)} if version == 1 else {}
    return {"originator_id": stream, "originator_version": version, "timestamp": at, **created}
