"""Keeps an operator from discarding a dead letter without which a case would be wrong or stuck for ever."""

from shared.contracts.intake import AnyRegistered, ApplicationRegistered, CalendarPublished, EditionPublished
from shared.contracts.topics import BY_NAME
from shared.kernel.store.event_store import EventStore
from shared.refusal import Refused
from shared.transport.wire import KafkaRecord

EVENTS_THAT_LATER_CASES_NEED = (ApplicationRegistered, AnyRegistered, EditionPublished, CalendarPublished)
# The subject of a part of a case, such as a batch of its recipients, starts with the case's id and a colon.
IS_CASE_SQL = "select exists(select from events where subject = split_part($1, ':', 1) and type = $2)"
HAS_DEAD_LETTER_SQL = "select exists(select from parked_records where topic = $1 and raw is not null)"
IS_VERSION_STORED_SQL = "select exists(select from events where stream = $1 and version::text = $2)"


class CaseDependsOnDeadLetter(Refused):
    """The dead letter cannot be discarded, because a case needs its event. Remove the cause, and retry it."""


async def require_event_outside_cases(store: EventStore, subject: str) -> None:
    """A handler that skips an event of a case never takes the step, or sends the notice, that the event causes."""
    if await _is_case(store, subject):
        raise CaseDependsOnDeadLetter


async def require_dispensable_record(store: EventStore, record: KafkaRecord | None) -> None:
    """Refuse a record that holds an event which this service lacks, and which a case needs.

    A record whose bytes were not kept cannot be retried, so discarding it loses nothing.
    """
    if record is None:
        return
    headers = {name: (value or b"").replace(b"\0", b"").decode(errors="replace") for name, value in record.headers}
    source, subject, version = (headers.get(name, "") for name in ("ce_source", "ce_subject", "ce_sequence"))
    if not subject or await store.pool.fetchval(IS_VERSION_STORED_SQL, f"{source}:{subject}", version):
        return
    topic = BY_NAME.get(record.topic)
    if (topic and topic.fact in EVENTS_THAT_LATER_CASES_NEED) or await _is_case(store, subject):
        raise CaseDependsOnDeadLetter
    if await store.pool.fetchval(HAS_DEAD_LETTER_SQL, ApplicationRegistered.name()):  # It may be this record's case.
        raise CaseDependsOnDeadLetter


async def _is_case(store: EventStore, subject: str) -> bool:
    return bool(await store.pool.fetchval(IS_CASE_SQL, subject, ApplicationRegistered.name()))
