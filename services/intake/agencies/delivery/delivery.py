"""The loop that sends one agency's events to its webhook or Kafka topic: in order, at least once, with unlimited retries."""

import asyncio
import logging
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from itertools import takewhile
from uuid import UUID

from opentelemetry.trace import SpanKind

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.delivery.feed_tail import SharedAgencyFeedReader
from services.intake.agencies.delivery.progress import DeliveryProgress
from services.intake.agencies.delivery.sender import DeliveryFailed, Sender, Transport
from services.intake.agencies.feed.access import list_feed_channels_of_agency
from services.intake.agencies.feed.reading import EventAtFeedPosition, FeedPage
from shared.contracts.agency_events import AgencyEvent
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import MAX_RETRY_SECONDS, TRANSIENT_ERRORS
from shared.telemetry.log import log, log_failure
from shared.telemetry.metrics import AGENCY_DELIVERY_ATTEMPTS, AGENCY_DELIVERY_FAILING_SINCE
from shared.telemetry.spans import is_recording_spans, mark_span_failed, start_span

INTERNAL_ERROR_FAILURE_REASON = "internal-error"
CHECKPOINT_SAVE_CHECK_INTERVAL_SECONDS = 0.05


class AgencyEventDelivery:
    """Sends one agency's events by one transport (webhook or Kafka).

    It holds no database connection while it sends or waits. It updates `progress` only in memory, and sets
    `needs_saving` after each attempt so that the supervisor stores the progress.
    """

    def __init__(
        self,
        agency: Agency,
        transport: Transport,
        progress: DeliveryProgress,
        tail: SharedAgencyFeedReader,
        needs_saving: asyncio.Event,
        is_saved: Callable[[DeliveryProgress], bool],
    ) -> None:
        self.agency, self.transport, self.progress = agency, transport, progress
        self.address, self.channels = (
            transport.find_address(agency) or "",
            frozenset(list_feed_channels_of_agency(agency)),
        )
        self._tail, self._needs_saving, self._agency_changed = tail, needs_saving, asyncio.Event()
        self._delivered_counter = AGENCY_DELIVERY_ATTEMPTS.labels(agency.name, transport.name, "delivered")
        self._failed_counter = AGENCY_DELIVERY_ATTEMPTS.labels(agency.name, transport.name, "failed")
        self._is_progress_saved = is_saved
        self._reported_reason: str | None = None
        self._sent_version = self._paused_version = 0  # versions of the agency
        progress.set_feed_channels(self.channels)

    def is_still_valid_for_agency(self, agency: Agency) -> bool:
        """Return False if this delivery must stop, because the agency's address or permitted events have changed."""
        return self.address == self.transport.find_address(agency) and self.channels == set(
            list_feed_channels_of_agency(agency)
        )

    def update_agency(self, agency: Agency) -> None:
        """Use the agency's new state, such as renewed secrets or a resumed webhook, without interrupting a running attempt."""
        self.agency = agency
        self._agency_changed.set()

    async def run(self) -> None:
        sender = self.transport.create_sender(self.address)
        try:
            self._update_failure_gauge(self.progress.reason)
            while True:
                await self._wait_until_next_attempt_is_due()
                await self._try_to_send_next_page_of_events(sender)
        finally:
            self._update_failure_gauge(None)
            await sender.close()

    async def _wait_until_next_attempt_is_due(self) -> None:
        while True:
            self._agency_changed.clear()
            if self.transport.is_paused(self.agency) or self.agency.version == self._paused_version:
                await self._agency_changed.wait()
            elif seconds := self.progress.compute_seconds_until_retry(self.agency.version, datetime.now(UTC)):
                await wait_for_wakeup(self._agency_changed, seconds)
            else:
                return

    async def _try_to_send_next_page_of_events(self, sender: Sender) -> None:
        """Send the agency's next page of events, or record why sending failed.

        All errors are caught, because an error in one agency's delivery must not stop the others.
        """
        try:
            if await sender.connect():
                await self._start_from_first_event()
            if self.progress.failing_since and await self._tail.is_end_of_feed(self.progress.checkpoint):
                self._clear_failure()  # only connecting had failed
            await self._send_page_of_events(
                sender, await self._tail.wait_for_page(self.agency, self.channels, self.progress.checkpoint)
            )
        except DeliveryFailed as failure:
            raise_if_cancelled()
            self._record_failure(failure)
            self._paused_version = self._sent_version if failure.is_paused else 0
        except TRANSIENT_ERRORS:
            raise_if_cancelled()
            await asyncio.sleep(MAX_RETRY_SECONDS)
        except Exception as error:
            raise_if_cancelled()
            log_failure("agency-delivery-error", error, agency=self.agency.name, transport=self.transport.name)
            self._record_failure(DeliveryFailed(INTERNAL_ERROR_FAILURE_REASON))

    async def _start_from_first_event(self) -> None:
        """Reset the delivery's checkpoint to the first event, and wait until the new checkpoint is stored.

        Without the wait, a crash after the first page would resume from the old checkpoint and skip the events in
        between.
        """
        self.progress.reset_checkpoint_to_start()
        self._needs_saving.set()
        while not self._is_progress_saved(self.progress):  # noqa: ASYNC110 - this happens once per topic
            await asyncio.sleep(CHECKPOINT_SAVE_CHECK_INTERVAL_SECONDS)

    async def _send_page_of_events(self, sender: Sender, page: FeedPage) -> None:
        progress, batch_size = self.progress, self.transport.max_batch_size
        pending = _drop_already_delivered_events(page.events, progress.last_event)
        for start in range(0, len(pending), batch_size):
            batch, following = pending[start : start + batch_size], pending[start + batch_size : start + batch_size + 1]
            await self._send_batch(sender, [placed.event for placed in batch])
            failpoints.trigger_test_failpoint("delivery: confirmed")
            open_place = following[0].place if following else None
            progress.checkpoint = max((p.place for p in batch if p.place != open_place), default=progress.checkpoint)
            progress.last_event = batch[-1].event.id if batch[-1].place == open_place else None
            progress.delivered_at = datetime.now(UTC)
            self._delivered_counter.inc()
            self._clear_failure()
            self._needs_saving.set()
        progress.checkpoint, progress.last_event = page.end, None
        self._clear_failure()  # the agency may have lost permission to read the event that was failing

    async def _send_batch(self, sender: Sender, events: Sequence[AgencyEvent]) -> None:
        self._sent_version = self.agency.version
        if not is_recording_spans():
            return await sender.send(self.agency, events)
        attributes: dict[str, str | int] = {
            "reglament.agency": self.agency.name,
            "reglament.event.count": len(events),
            "cloudevents.event_id": str(events[0].id),
            "cloudevents.event_type": events[0].type,
        }
        name, subjects = f"deliver {self.transport.name}", [event.subject for event in events]
        with start_span(name, attributes, SpanKind.PRODUCER, subjects=subjects, expected=(DeliveryFailed,)) as span:
            try:
                return await sender.send(self.agency, events)
            except DeliveryFailed as failure:
                mark_span_failed(span, failure.reason)
                raise

    def _record_failure(self, failure: DeliveryFailed) -> None:
        reason = failure.reason
        max_delay_seconds = min(failure.max_retry_delay_seconds, self.transport.max_retry_delay_seconds)
        self.progress.record_failure(
            reason, self.agency.version, datetime.now(UTC), max_delay_seconds, failure.requested_delay_seconds
        )
        self._failed_counter.inc()
        self._update_failure_gauge(reason)
        self._needs_saving.set()
        names = {"agency": self.agency.name, "transport": self.transport.name}
        log("agency-delivery-failed", level=logging.WARNING, **names, reason=reason, failures=self.progress.failures)

    def _clear_failure(self) -> None:
        if self.progress.failing_since:
            self.progress.clear_failure()
            self._update_failure_gauge(None)
            self._needs_saving.set()
            log("agency-delivery-recovered", agency=self.agency.name, transport=self.transport.name)

    def _update_failure_gauge(self, reason: str | None) -> None:
        labels = self.agency.name, self.transport.name
        if self._reported_reason:
            AGENCY_DELIVERY_FAILING_SINCE.remove(*labels, self._reported_reason)
        if reason and self.progress.failing_since:
            AGENCY_DELIVERY_FAILING_SINCE.labels(*labels, reason).set(self.progress.failing_since.timestamp())
        self._reported_reason = reason


def _drop_already_delivered_events(
    events: list[EventAtFeedPosition], last_event: UUID | None
) -> list[EventAtFeedPosition]:
    """Return a page's events without those that the receiver has already confirmed.

    Several events can share the page's first position in the event store. `last_event` is the last of them that was
    confirmed, if any.
    """
    ids = [placed.event.id for placed in takewhile(lambda placed: placed.place == events[0].place, events)]
    return events[ids.index(last_event) + 1 :] if last_event in ids else events
