"""Store how far the delivery of events to each agency has got, and when a failed delivery is retried.

A delivery's checkpoint is a row of the table `cursors`. Restoring a backup deletes that row, because a restore may
change the order of the stored events. The delivery then starts again from the first event.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from pydantic_core import to_json

from services.intake.agencies.delivery.retry_schedule import compute_retry_delay
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import START_POSITION, EventStore, EventStorePosition

SELECT_PROGRESS_SQL = "select * from agency_deliveries left join cursors using (name) where name = $1"
SAVE_PROGRESS_SQL = """with checkpoints as (
  insert into cursors select name, tx, position from json_populate_recordset(null::cursors, $1)
  on conflict (name) do update set tx = excluded.tx, position = excluded.position
)
insert into agency_deliveries select * from json_populate_recordset(null::agency_deliveries, $1)
on conflict (name) do update set
  (channels, last_event, delivered_at, failing_since, reason, failures, retry_at, agency_version) = (
    excluded.channels, excluded.last_event, excluded.delivered_at, excluded.failing_since, excluded.reason,
    excluded.failures, excluded.retry_at, excluded.agency_version)"""


@dataclass
class DeliveryProgress:
    """The state of the delivery of events to one agency by one transport (webhook or Kafka). All times are system time.

    - `checkpoint`: the receiver has confirmed all events up to this position in the event store.
    - `last_event`: several events can share the next position. If only some of them are confirmed, this is the id of
      the last confirmed one.
    - `channels`: the channels (event types per procedure) that the agency was reading when the checkpoint was set.
    - `failures`: how many attempts have failed since the last success, or since the operator changed the agency.
    - `agency_version`: the agency's version at the last failure.
    """

    name: str
    channels: list[str] = field(default_factory=list)
    checkpoint: EventStorePosition = START_POSITION
    last_event: UUID | None = None
    delivered_at: datetime | None = None
    failing_since: datetime | None = None
    reason: str | None = None
    failures: int = 0
    retry_at: datetime | None = None
    agency_version: int = 0

    def set_feed_channels(self, channels: frozenset[str]) -> None:
        """Set the feed channels (event types per procedure) whose events are delivered to the agency.

        If one of them is new, start again from the first event, because that channel's earlier events were never sent.
        """
        if not channels.issubset(self.channels):
            self.reset_checkpoint_to_start()
        self.channels = sorted(channels)

    def reset_checkpoint_to_start(self) -> None:
        self.checkpoint, self.last_event = START_POSITION, None

    def record_failure(
        self,
        reason: str,
        agency_version: int,
        now: datetime,
        max_delay_seconds: float,
        requested_seconds: float | None = None,
    ) -> None:
        self.failures = self.failures + 1 if agency_version == self.agency_version else 1
        self.failing_since, self.reason, self.agency_version = self.failing_since or now, reason, agency_version
        self.retry_at = now + compute_retry_delay(self.name, self.failures, max_delay_seconds, requested_seconds)

    def clear_failure(self) -> None:
        self.failing_since, self.reason, self.failures, self.retry_at = None, None, 0, None

    def compute_seconds_until_retry(self, agency_version: int, now: datetime) -> float:
        """Return the seconds until a failed delivery is retried. Return 0 if the agency has changed since the failure."""
        if self.retry_at is None or agency_version != self.agency_version:
            return 0
        return max(0, (self.retry_at - now).total_seconds())


async def load_delivery_progress(store: EventStore, name: str) -> DeliveryProgress:
    row = await store.pool.fetchrow(SELECT_PROGRESS_SQL, name)
    if row is None:
        return DeliveryProgress(name)
    columns = {column: value for column, value in row.items() if column not in EventStorePosition._fields}
    if row.tx is None:
        return DeliveryProgress(**columns | {"last_event": None})
    return DeliveryProgress(**columns, checkpoint=row.global_position)


async def save_delivery_progress(connection: DbConnection, deliveries: Sequence[DeliveryProgress]) -> None:
    """Save the progress of several deliveries in one statement."""
    rows = [vars(progress) | progress.checkpoint._asdict() for progress in deliveries]
    await connection.execute(SAVE_PROGRESS_SQL, to_json(rows, fallback=str).decode())
