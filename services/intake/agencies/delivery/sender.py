"""The interfaces that each way of sending events to an agency, such as webhooks or Kafka, must implement."""

import math
from collections.abc import Sequence
from typing import Protocol

from services.intake.agencies.agency.domain import Agency
from shared.contracts.agency_events import AgencyEvent


class DeliveryFailed(Exception):
    """Raised when an agency's webhook or Kafka topic has not acknowledged the events. They are sent again later.

    `reason` is a short code such as `timeout`. It is shown to the operator, logged and used as a metric's label.
    `is_paused` says that the sender has recorded a pause for the agency, so there is no retry until the agency changes.
    `max_retry_delay_seconds` shortens the wait before the next attempt. `requested_delay_seconds` is the wait that the
    receiver asked for.
    """

    def __init__(
        self,
        reason: str,
        *,
        is_paused: bool = False,
        max_retry_delay_seconds: float = math.inf,
        requested_delay_seconds: float | None = None,
    ) -> None:
        super().__init__(reason)
        self.reason, self.is_paused, self.max_retry_delay_seconds = reason, is_paused, max_retry_delay_seconds
        self.requested_delay_seconds = requested_delay_seconds


class Sender(Protocol):
    """Sends one agency's events to one address. Its calls never overlap, and any of them may be cancelled."""

    async def connect(self) -> bool:
        """Connect to the receiver, so that a failure is noticed even while there are no events. Raise DeliveryFailed.

        This is called before each page of events. Return True if the receiver turns out to be empty, as a new Kafka
        topic is. The delivery then starts again from the first event.
        """

    async def send(self, agency: Agency, events: Sequence[AgencyEvent], /) -> None:
        """Send the events in order, and return once the receiver has confirmed all. Raises DeliveryFailed.

        The sender must limit how long this takes.
        """

    async def close(self) -> None: ...


class Transport(Protocol):
    """A way to deliver events to agencies, such as webhooks or Kafka. Each agency's checkpoint is named `<name>:<agency>`."""

    name: str
    max_batch_size: int
    max_retry_delay_seconds: float

    def find_address(self, agency: Agency) -> str | None:
        """Return where the agency's events go, or None if it does not use this transport."""

    def is_paused(self, agency: Agency, /) -> bool: ...

    def create_sender(self, address: str) -> Sender:
        """Return a sender. It does not connect yet, so that a failure to connect is retried like any other."""
