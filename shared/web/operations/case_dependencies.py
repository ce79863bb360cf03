"""Keeps an operator from discarding a dead letter without which a case would be wrong or stuck for ever."""

from shared.contracts.intake import ApplicationRegistered
from shared.contracts.topics import BY_NAME
from shared.kernel.store.event_store import EventStore
from shared.refusal import Refused
from shared.transport.wire import KafkaRecord

# The subject of a part of a case, such as a batch of its recipients, starts with the case's id and a colon.
IS_CASE_SQL = "select exists(select from events where subject = split_part($1, ':', 1) and type = $2)"
IS_VERSION_STORED_SQL = "select exists(select from events where stream = $1 and version::text = $2)"


class CaseDependsOnDeadLetter(Refused):
    """The dead letter cannot be discarded, because a case needs its event. Remove the cause, and retry it."""


async def require_event_outside_cases(store: EventStore, subject: str) -> None:
    """A handler that skips an event of a case never takes the step, or sends the notice, that the event causes."""
    if await store.pool.fetchval(IS_CASE_SQL, subject, ApplicationRegistered.name()):
        raise CaseDependsOnDeadLetter


async def require_dispensable_record(store: EventStore, record: KafkaRecord | None) -> None:
    """Refuse a record that holds an event which this service lacks. Its stream would have a gap for ever.

    A record whose bytes were not kept cannot be retried, so discarding it loses nothing.
    """
    if record is None:
        return
    headers = {name: (value or b"").replace(b"\0", b"").decode(errors="replace") for name, value in record.headers}
    source, subject, version = (headers.get(name, "") for name in ("ce_source", "ce_subject", "ce_sequence"))
    if not subject or await store.pool.fetchval(IS_VERSION_STORED_SQL, f"{source}:{subject}", version):
        return
    if record.topic in BY_NAME and version.isdecimal():
        raise CaseDependsOnDeadLetter
