"""The aggregate that records the operator's requests to retry a subject, such as a case, that failed in the feed.

Agencies have already read past the positions where the failed rows belonged. So the retry is stored as an event, and
the rows appear at that event's position. A rebuild of the feed puts them at the same position.
"""

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate, DomainEvent

RETRY_STREAM_PREFIX = "feed-retries:"


class FeedRetries(Aggregate):
    class FirstRetryRequested(Aggregate.Created):
        subject: str

    class RetryRequested(Aggregate.Event):
        pass

    @staticmethod
    def create_id(subject: str) -> str:
        return f"{RETRY_STREAM_PREFIX}{subject}"

    @event(FirstRetryRequested)
    def __init__(self, subject: str) -> None:
        self.subject = subject

    @event(RetryRequested)
    def request_retry(self) -> None:
        pass


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "feed.retried": FeedRetries.FirstRetryRequested,
    "feed.retried-again": FeedRetries.RetryRequested,
}
RETRY_EVENT_NAMES = frozenset(EVENT_CLASSES_BY_STORED_NAME)
