"""Loads cases from a service's event store: parses rows into events and adds the edition of the regulation that
applies.
"""

from collections.abc import Iterable, Mapping, Set
from contextlib import suppress
from datetime import datetime
from functools import partial
from typing import cast
from uuid import UUID

from pydantic_core import from_json

from shared.case import refusals
from shared.case.case import Case
from shared.case.erased_steps import infer_skipped_steps, set_skipped_steps
from shared.case.events import CaseEvent
from shared.contracts.common import CaseFact
from shared.contracts.intake import AnyRegistered, EditionPublished
from shared.contracts.sensitive import SensitiveModel
from shared.contracts.topics import topic_of
from shared.kernel.commands.cache import get_cached_or_build, get_cached_or_parse_event
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore, NewEventRow
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL
from shared.kernel.store.vault import KeyRing
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import PublishedEdition, parse_edition
from shared.procedure.expiry import list_unexpired_editions

PUBLISHED_EDITION_DIGESTS_SQL = "select subject from events where type = 'EditionPublished' order by at, subject"
REGISTRATIONS_SQL = f"{SELECT_EVENTS_SQL} where subject = any($1::text[]) and type = 'ApplicationRegistered'"
_regulation_edition_text_cache: dict[str, str] = {}  # cache by digest; the text behind a digest never changes


def parse_case_event(row: EventRow, keys: KeyRing | None) -> CaseEvent | None:
    """Parse a stored row into a case event. Return None if the event is not about an application."""
    event_type = topic_of(row.source_service, row.type, row.meta).fact
    if not issubclass(event_type, CaseFact):
        return None
    body = get_cached_or_parse_event(row, keys, lambda: event_type.model_validate_json(row.data, context=keys))
    return CaseEvent(row.id, row.source_service, row.version, row.type, body, row.meta)


def build_case(
    service: str, subject: str, rows: Iterable[EventRow], keys: KeyRing, editions: Mapping[str, PublishedEdition]
) -> Case:
    """Build a case from stored event rows.

    Raises EventDependencyMissing if its registration event or its edition of the regulation has not arrived yet.
    """
    case = _build_case_from_events(service, subject, _parse_case_events(rows, keys), editions)
    return blank_sensitive_fields_if_erased(case)


def _parse_case_events(rows: Iterable[EventRow], keys: KeyRing | None) -> list[CaseEvent]:
    return [event for row in rows if (event := parse_case_event(row, keys))]


def _build_case_from_events(
    service: str, subject: str, events: list[CaseEvent], editions: Mapping[str, PublishedEdition]
) -> Case:
    """Return a copy of the cached case, so that all requests and services of a process share its calculated progress."""
    registered = next((e.body for e in events if isinstance(e.body, AnyRegistered)), None)
    if registered is None:
        raise EventDependencyMissing(subject)
    if registered.edition not in editions:
        raise EventDependencyMissing(registered.edition)
    build = partial(Case, service, subject, events, registered, editions[registered.edition])
    case = get_cached_or_build(f"built case {subject}", {e.id: e.body for e in events}, build).copy()
    case.service, case.events = service, {e.id: case.events[e.id] for e in events}
    return case


def blank_sensitive_fields_if_erased(case: Case) -> Case:
    """Return an erased applicant's case with blank sensitive fields, even in events that store them unencrypted."""
    if not case.is_erased:
        return case
    owner = case.data_owner
    events = [
        CaseEvent(e.id, e.source, e.version, e.name, e.body.copy_with_blanks(owner))
        if isinstance(e.body, SensitiveModel)
        else e
        for e in case.events.values()
    ]
    registered = case.registered.copy_with_blanks(owner)
    if registered.get_data_owner().is_private and (skipped := infer_skipped_steps(case.procedure, events)):
        events = set_skipped_steps(events, skipped)
        registered = registered.model_copy(update={"skipped_steps": skipped})
    return Case(case.service, case.subject, events, registered, case.published)


async def load_regulation_editions_for_events(
    store: EventStore, rows: Iterable[EventRow]
) -> dict[str, PublishedEdition]:
    """Return the editions of regulations that the registration events in these rows refer to, except those not yet
    received.
    """
    return await load_regulation_editions(
        store, {_get_regulation_edition_digest(row) for row in rows if row.type == AnyRegistered.name()}
    )


async def load_regulation_editions(store: EventStore, digests: Set[str]) -> dict[str, PublishedEdition]:
    """Return the editions of regulations that have these digests, except those that this service has not received
    yet.
    """
    if missing := digests - _regulation_edition_text_cache.keys():
        for row in await store.read_integration_events_for_subjects(missing):
            published = parse_edition(EditionPublished.model_validate_json(row.data).edition)
            _regulation_edition_text_cache[published.digest] = published.text
    return {d: parse_edition(_regulation_edition_text_cache[d]) for d in digests if d in _regulation_edition_text_cache}


async def load_published_editions(store: EventStore) -> list[PublishedEdition]:
    """Return every received edition of every procedure, with its text and digest, in order of publication."""
    digests = [row["subject"] for row in await store.pool.fetch(PUBLISHED_EDITION_DIGESTS_SQL)]
    editions = await load_regulation_editions(store, set(digests))
    return [editions[digest] for digest in digests]


async def load_regulation_edition_contents(
    store: EventStore, active_at: datetime | None = None
) -> list[RegulationEdition]:
    """Return the parsed content of every edition. With `active_at`, leave out acts that have expired by that time."""
    contents = [published.edition for published in await load_published_editions(store)]
    return contents if active_at is None else list_unexpired_editions(contents, active_at)


async def load_registrations(store: EventStore, subjects: Set[str]) -> dict[str, AnyRegistered]:
    """Return the registration events of those subjects that have one. Their encrypted fields read as erased."""
    rows = await store.pool.fetch(REGISTRATIONS_SQL, list(subjects)) if subjects else []
    events = {
        row["subject"]: topic_of(row.source_service, row.type, row.meta).fact.model_validate_json(row.data)
        for row in rows
    }
    return cast("dict[str, AnyRegistered]", events)


async def load_case(work: UnitOfWork, application: UUID | str) -> Case:
    """Load an application's case, once per unit of work. Raises UnknownApplication or EventDependencyMissing."""
    subject = str(application)
    if subject not in work.loaded_subjects:
        rows = await work.load_events_to_observe(subject)
        if not rows:
            raise refusals.UnknownApplication
        built = work.read_scope.built if work.read_scope and not isinstance(rows[-1], NewEventRow) else {}
        if subject not in built:
            built[subject] = await _parse_case(work, subject, rows)
        work.loaded_subjects[subject] = built[subject].copy() if work.read_scope else built[subject]
    case: Case = work.loaded_subjects[subject]
    return case


def require_no_gaps(case: Case) -> None:
    """Raise EventDependencyMissing if an event of the case has overtaken one that it depends on.

    Each event type has its own topic, so a notice can arrive before its decision. The case then looks undecided.
    """
    if case.progress.missing_dependencies:
        raise EventDependencyMissing(case.subject)


def require_no_gaps_in_loaded_cases(work: UnitOfWork) -> None:
    for case in work.loaded_subjects.values():
        if isinstance(case, Case) and not case.lacks_settled_payments:
            require_no_gaps(case)


async def load_case_with_predecessors(work: UnitOfWork, case: Case) -> list[Case]:
    """Return the earlier cases and this one, oldest first. One that has not reached this service has granted nothing."""
    earlier = []
    for predecessor in case.registered.predecessors:
        with suppress(refusals.UnknownApplication, EventDependencyMissing):
            earlier.append(await load_case(work, predecessor.application))
    return [*earlier, case]


async def _parse_case(work: UnitOfWork, subject: str, rows: Iterable[EventRow]) -> Case:
    events = _parse_case_events(rows, work.key_ring)
    digests = {event.body.edition for event in events if isinstance(event.body, AnyRegistered)}
    editions = await load_regulation_editions(work.store, digests)
    return blank_sensitive_fields_if_erased(_build_case_from_events(work.service.name, subject, events, editions))


def get_loaded_case(work: UnitOfWork, application: UUID | str) -> Case:
    """Return a case that this unit of work has already loaded.

    Publishers use it because they run synchronously when an aggregate is saved.
    """
    case: Case = work.loaded_subjects[str(application)]
    return case


def may_have_step_of_kind(kind: str, rows: Iterable[EventRow], editions: Mapping[str, PublishedEdition]) -> bool:
    """Return False if the case's procedure is known to have no such step. This saves building the case."""
    published = find_case_edition(rows, editions)
    return published is None or any(step.kind == kind for _, step in published.edition.procedure.steps.values())


def find_case_edition(rows: Iterable[EventRow], editions: Mapping[str, PublishedEdition]) -> PublishedEdition | None:
    """Return the edition that a case follows, without parsing its events. Return None if it is not known yet."""
    registration = next((row for row in rows if row.type == AnyRegistered.name()), None)
    return editions.get(_get_regulation_edition_digest(registration)) if registration else None


def _get_regulation_edition_digest(row: EventRow) -> str:
    return str(from_json(row.data)["edition"])
