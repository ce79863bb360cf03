"""Publish editions of procedures, and select the edition that applies to a registration on a given day."""

from datetime import date, datetime, timedelta

from services.intake.regulations.edition.refusals import LegalActNotInForce, UnknownProcedure
from shared.case import loading
from shared.contracts.intake import EditionPublished
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import PublishedEdition
from shared.procedure.expiry import exclude_ended_editions

EDITION_DIGESTS_SQL = """select subject from events where type = 'EditionPublished' and data::jsonb ->> 'procedure' = $1
  order by at, subject"""


async def publish_regulation_edition(work: UnitOfWork, published: PublishedEdition) -> str:
    """Publish an edition to all services, unless it is already published. Return its digest."""
    if not await work.load_events(published.digest):
        event = EditionPublished(happened_at=work.now, procedure=published.edition.code, edition=published.text)
        work.record_integration_event(published.digest, event)
    return published.digest


async def publish_edition_as_latest(work: UnitOfWork, published: PublishedEdition) -> None:
    """Publish an edition as the latest one, even if it was published before and then replaced."""
    await work.load_stream_version_before_append(published.digest)
    event = EditionPublished(happened_at=work.now, procedure=published.edition.code, edition=published.text)
    work.record_integration_event(published.digest, event)


async def load_regulation_editions(store: EventStore, procedure: str) -> list[PublishedEdition]:
    """Return all editions of `act/procedure`, in order of publication."""
    digests = [row["subject"] for row in await store.pool.fetch(EDITION_DIGESTS_SQL, procedure)]
    by_digest = await loading.load_regulation_editions(store, set(digests))
    return [by_digest[digest] for digest in digests]


async def load_edition_in_force(store: EventStore, procedure: str, at: datetime) -> PublishedEdition:
    """Return the edition of a procedure that is in force at the time `at`.

    Editions are in force for whole days, so `at` is converted to a date in the legal act's time zone. If several
    editions are in force, the last published one is returned.

    Raise UnknownProcedure or LegalActNotInForce.
    """
    editions = await load_regulation_editions(store, procedure)
    if not editions:
        raise UnknownProcedure
    editions = exclude_ended_editions(editions, editions[-1].edition.act.get_local_date(at))
    candidates = [p for p in editions if p.edition.act.in_force.includes_day(p.edition.act.get_local_date(at))]
    if not candidates:
        raise LegalActNotInForce(
            procedure=get_display_names(editions[-1].edition).short,
            day=editions[-1].edition.act.get_local_date(at),
            in_force=sorted({_format_validity_period(p) for p in editions}),
        )
    return candidates[-1]


async def list_current_editions(
    store: EventStore, now: datetime, on: date | None = None
) -> list[tuple[PublishedEdition, date]]:
    """Return the current edition of every procedure, as `select_current_edition` chooses it, sorted by procedure code."""
    by_code: dict[str, list[PublishedEdition]] = {}
    for published in await loading.load_published_editions(store):
        by_code.setdefault(published.edition.code, []).append(published)
    return [select_current_edition(editions, now, on) for _, editions in sorted(by_code.items())]


def select_current_edition(
    editions: list[PublishedEdition], now: datetime, on: date | None = None
) -> tuple[PublishedEdition, date]:
    """Return a procedure's edition that is in force on the day `on` (default: today), together with that day.

    If no edition is in force on that day, the last published edition is returned.
    """
    day = on or editions[-1].edition.act.get_local_date(now)
    return next(
        (p for p in reversed(exclude_ended_editions(editions, day)) if p.edition.act.in_force.includes_day(day)),
        editions[-1],
    ), day


def _format_validity_period(published: PublishedEdition) -> str:
    """Format the edition's first and last day in force as `first/last`. The last day is empty if it is unknown."""
    interval = published.edition.act.in_force
    return f"{interval.since}/{interval.until - timedelta(days=1) if interval.until else ''}"
