"""Compute the rows of the agencies' event feed by replaying ("folding") the stored events of one subject.

A subject is a case, a batch of a case's list of recipients, a pay list, an evaluation or an erasure. The rows depend
only on the event store, so a rebuild gives the same rows at the same positions. The computation has no side effects,
and can run in worker processes.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple, cast
from uuid import UUID

from pydantic_core import to_json

from services.intake.agencies.feed.case_entries import CaseFeedEntryBuilder
from services.intake.agencies.feed.disputes import list_causes_of_dispute_event
from services.intake.agencies.feed.domain import RETRY_EVENT_NAMES
from services.intake.agencies.feed.entries import FeedEntry, format_feed_channel_name
from services.intake.agencies.feed.settling import (
    CausallyOrderedEvent,
    EventAwaitingDependencies,
    order_events_causally,
)
from shared.case.loading import build_case
from shared.case.projections import ProjectionContext, is_case_event
from shared.case.steady_payments import SteadyPayments
from shared.contracts.agency_events import EvaluationApprovedData, PaymentOrderedData, PersonErasedData
from shared.contracts.common import PublicFact
from shared.contracts.disclosures import ErasurePassedOn
from shared.contracts.intake import AnyRegistered
from shared.contracts.money import ShareChanged
from shared.contracts.payment_orders import PayListDrawn, PaymentConfirmed, ShareConfirmed
from shared.contracts.people import PeopleGranted, PeopleHeld, PeopleRecalculated
from shared.contracts.scoring import EvaluationApproved, SheetSent
from shared.contracts.topics import topic_of
from shared.kernel.commands.cache import get_cached_or_parse_event
from shared.kernel.projections.fold import PicklableEventRow
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStorePosition
from shared.kernel.store.vault import KeyRing
from shared.kernel.subscriptions.held_events import EventHoldBackRequest, describe_error

RECIPIENT_BATCH_EVENT_NAMES = frozenset(
    event.name() for event in (PeopleGranted, PeopleHeld, PeopleRecalculated, ShareChanged, ShareConfirmed)
)
NAMES_OF_EVENTS_WITHOUT_CASE = frozenset(
    event.name() for event in (PayListDrawn, SheetSent, EvaluationApproved, ErasurePassedOn)
)
WAITING_FOR_CASE_END_LABEL = "the end of the case"
ENCRYPTED_SUM_PADDING_BYTES = 32

PositionAndFeedEntry = tuple[EventStorePosition, FeedEntry]


class FeedRowsComputationInput(NamedTuple):
    """The input for computing the feed rows of one subject, such as a case.

    `rows` are the subject's events in the order of the event store. For a batch of a list of recipients, they include
    the events of the case. `folded_until` is the position up to which the events were already processed.
    """

    subject: str
    rows: Sequence[EventRow]
    folded_until: EventStorePosition = START_POSITION


class FeedRowsResult(NamedTuple):
    """The result of computing the feed rows of one subject, such as a case.

    `json_rows` are the new rows. `folded_until` is the position of the last processed event. If the computation failed,
    `folded_until` is None and `hold` has the error.
    """

    subject: str
    json_rows: list[str]
    folded_until: EventStorePosition | None
    hold: EventHoldBackRequest | None
    replaces_rows: bool = False


def does_event_affect_feed(row: EventRow) -> bool:
    """Return whether this integration event can produce a feed entry, or can unblock an event that waits for it."""
    return row.type in RECIPIENT_BATCH_EVENT_NAMES or row.type in NAMES_OF_EVENTS_WITHOUT_CASE or is_case_event(row)


def find_application_of_recipient_batch(subject: str) -> str | None:
    """Return the application's id if `subject` names a batch of an application's list of recipients, or else None."""
    application, _, part = subject.partition(":")
    return application if part.isdecimal() and application.count("-") == 4 else None


def compute_subject_feed_rows(task: FeedRowsComputationInput, context: ProjectionContext) -> FeedRowsResult:
    """Compute one subject's feed rows for the events after `task.folded_until`.

    An error is returned as a dead letter instead of being raised, so that other subjects are still processed. After the
    operator retries a subject, its earlier rows move to the position of the retry, which no agency has read past yet.
    """
    last = task.rows[-1]
    retried_at = max(
        (row.global_position for row in task.rows if row.type in RETRY_EVENT_NAMES), default=START_POSITION
    )
    is_retry = retried_at > task.folded_until
    rows = [row for row in task.rows if row.subject]
    try:
        placed, waiting = _build_feed_entries_for_subject(
            task.subject, rows, START_POSITION if is_retry else task.folded_until, context
        )
        json_rows = list(
            _serialize_feed_rows(task.subject, [(max(at, retried_at), entry) for at, entry in placed], context.keys)
        )
    except Exception as error:
        hold = EventHoldBackRequest(task.subject, START_POSITION, last.id, error=describe_error(error))
        return FeedRowsResult(task.subject, [], None, hold)
    return FeedRowsResult(
        task.subject,
        json_rows,
        last.global_position,
        _build_record_of_first_deferred_event(task.subject, waiting),
        is_retry,
    )


def append_steady_payments(steady: SteadyPayments) -> FeedRowsResult:
    """Compute the rows of a case's steady events. The caller has checked that none of its earlier events waits."""
    confirmations = [row for row in steady.new if row.type == PaymentConfirmed.name()]
    builder = CaseFeedEntryBuilder(steady.excerpt, []) if confirmations else None
    placed = [
        (row.global_position, entry)
        for row in confirmations
        if builder and (entry := builder.build_entry_for_payment_event(row.id, steady.parse(row).body))
    ]
    json_rows = list(_serialize_feed_rows(steady.subject, placed, steady.keys))
    return FeedRowsResult(steady.subject, json_rows, steady.new[-1].global_position, None)


def compute_feed_rows_in_worker(
    tasks: Sequence[FeedRowsComputationInput], context: ProjectionContext
) -> list[FeedRowsResult]:
    """Compute feed rows in a worker process. The events arrive as tuples, because database rows cannot be pickled."""
    return [
        compute_subject_feed_rows(
            task._replace(rows=cast("list[EventRow]", [PicklableEventRow(*row) for row in task.rows])), context
        )
        for task in tasks
    ]


def _build_feed_entries_for_subject(
    subject: str, rows: list[EventRow], after: EventStorePosition, context: ProjectionContext
) -> tuple[list[PositionAndFeedEntry], list[EventAwaitingDependencies]]:
    if any(row.type in NAMES_OF_EVENTS_WITHOUT_CASE for row in rows):
        settled, waiting = order_events_causally(rows, {})
        entries = (
            (place, _iter_entries_for_event_without_case(row, context.keys)) for row, place in settled if place > after
        )
        return [(place, entry) for place, group in entries for entry in group], waiting
    registration = next((row.id for row in rows if row.type == AnyRegistered.name()), None)
    application = find_application_of_recipient_batch(subject) or subject
    if registration is None:
        return [], [EventAwaitingDependencies(row, (application,)) for row in rows]
    case = build_case(
        "intake", application, [r for r in rows if r.subject == application], context.keys, context.editions
    )
    bodies = {
        row.id: case.events[row.id].body if row.id in case.events else _parse_integration_event(row, context.keys)
        for row in rows
    }
    settled, waiting = order_events_causally(rows, _collect_dependencies(bodies, registration))
    reporter = CaseFeedEntryBuilder(case, [(row.id, bodies[row.id]) for row, _ in settled])
    placed = [
        (settled[index].place, entry)
        for index, entry in reporter.iter_feed_entries_from_event_index(_count_events_up_to_position(settled, after))
    ]
    own = {row.id: row for row in rows if row.subject == subject}
    waiting += [
        EventAwaitingDependencies(own[i], (WAITING_FOR_CASE_END_LABEL,))
        for i, _ in reporter.deferred_payments
        if i in own
    ]
    return [pair for pair in placed if pair[1].cause in own], [event for event in waiting if event.row.id in own]


def _collect_dependencies(bodies: Mapping[UUID, PublicFact], registration: UUID) -> dict[UUID, tuple[UUID, ...]]:
    """`bodies` are in the order of arrival."""
    dependencies = {}
    earlier: dict[UUID, PublicFact] = {}
    for event_id, body in bodies.items():
        if event_id != registration:
            causes = list_causes_of_dispute_event(body, earlier)
            dependencies[event_id] = (registration, *getattr(body, "grounds", ()), *causes)
        earlier[event_id] = body
    return dependencies


def _count_events_up_to_position(settled: Sequence[CausallyOrderedEvent], position: EventStorePosition) -> int:
    return sum(event.place <= position for event in settled)


def _parse_integration_event(row: EventRow, keys: KeyRing) -> PublicFact:
    event_class = topic_of(row.source_service, row.type, row.meta).fact
    return get_cached_or_parse_event(row, keys, lambda: event_class.model_validate_json(row.data, context=keys))


def _iter_entries_for_event_without_case(row: EventRow, keys: KeyRing) -> Iterator[FeedEntry]:
    """Yield the feed entries for an approved evaluation, an erasure or a pay list.

    A pay list gives one entry per procedure. These entries share one id, and are merged when an agency reads them.
    """
    subject, body = row.subject or "", _parse_integration_event(row, keys)
    if isinstance(body, EvaluationApproved):
        sheet = EvaluationApprovedData(bin=body.bin, period=body.period, part=body.part, total=body.total, max=body.max)
        yield FeedEntry(row.id, subject, body.happened_at, sheet, "")
    if isinstance(body, ErasurePassedOn):
        erased = PersonErasedData(number=body.number, procedure=body.procedure, provider=body.provider)
        yield FeedEntry(row.id, str(body.application), body.happened_at, erased, body.agency)
    if isinstance(body, PayListDrawn):
        for procedure, lines in sorted(body.lines.items()):
            order = PaymentOrderedData(
                provider=body.provider, order=body.order, lines=lines, sum=body.sums.get(procedure)
            )
            yield FeedEntry(row.id, subject, body.happened_at, order, procedure, body.get_data_owner().person)


def _build_record_of_first_deferred_event(
    subject: str, waiting: Sequence[EventAwaitingDependencies]
) -> EventHoldBackRequest | None:
    """Return a record of the first event that the feed must defer, or None if no event waits for a dependency.

    `reglament stuck` lists these records. The record for a batch of recipients also names the batch's case, so that the
    feed processes the batch again when the case changes.
    """
    if not waiting:
        return None
    row, awaits = waiting[0]
    case = find_application_of_recipient_batch(subject)
    return EventHoldBackRequest(subject, row.global_position, row.id, (*awaits, case) if case else awaits)


def _serialize_feed_rows(subject: str, placed: Sequence[PositionAndFeedEntry], keys: KeyRing) -> Iterator[str]:
    ordinals = Counter[EventStorePosition]()
    for place, entry in placed:
        ordinals[place] += 1
        row = {
            "tx": place.tx,
            "position": place.position,
            "subject": subject,
            "ordinal": ordinals[place],
            "channel": format_feed_channel_name(type(entry.data), entry.scope),
            "id": entry.id,
            "type": entry.data.get_type(),
            "about": entry.subject,
            "time": entry.time,
            "derived_with_key": entry.derived_with_key,
            "data": entry.data.model_dump(mode="json", exclude={"sum"}, exclude_unset=True),
            **_encrypt_money_amount(getattr(entry.data, "sum", None), entry.key_owner, keys),
        }
        yield to_json(row).decode()


def _encrypt_money_amount(tenge: str | None, owner: UUID | None, keys: KeyRing) -> dict[str, Any]:
    """Return the feed table's columns for a sum of money, encrypted with the key of `owner`.

    Erasing the owner deletes that key, which makes the sum unreadable without changing the row.
    """
    if not tenge or owner is None or not keys.has_key(owner):
        return {}
    return {"key_owner": owner, "encrypted_sum": keys.seal(owner, tenge, ENCRYPTED_SUM_PADDING_BYTES)}
