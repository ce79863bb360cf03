"""Splits a subscription's batch, so that a large commit does not bring all its cases into memory at once."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from shared.kernel.commands import chunks
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import SubscriptionBatch


def split_batch(batch: SubscriptionBatch, get_subject: Callable[[EventRow], str | None]) -> Iterator[SubscriptionBatch]:
    """Yield consecutive batches. Commit each with its checkpoint before taking the next.

    `get_subject` returns what must be loaded for an event, if anything. A later part always looks for held events,
    because an earlier one may have added some.
    """
    subjects = set[str]()
    rest = batch
    start = 0
    for index, row in enumerate(batch.rows):
        if not (subject := get_subject(row)) or subject in subjects:
            continue
        if len(subjects) == chunks.MAX_CASES_IN_MEMORY:
            last = batch.rows[index - 1].global_position
            yield replace(rest, last=last, rows=batch.rows[start:index])
            rest = replace(batch, after=last, rows=batch.rows[index:], has_held_events=True)
            start = index
            subjects.clear()
        subjects.add(subject)
    yield rest
