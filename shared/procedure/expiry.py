"""Decide which editions of a procedure have expired, by their own end date or by one that a later edition has set."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.editions import PublishedEdition


def list_unexpired_editions(editions: list[RegulationEdition], now: datetime) -> list[RegulationEdition]:
    """Return the editions that are in force now or later. `editions` may be of any procedures, in order of publication."""
    unexpired = []
    for index, edition in enumerate(editions):
        act, today = edition.act, now.astimezone(ZoneInfo(edition.act.zone)).date()
        later_acts = (later.act for later in editions[index + 1 :] if later.code == edition.code)
        if not act.has_expired(now) and not any(_is_ended_by_later_edition(later, act, today) for later in later_acts):
            unexpired.append(edition)
    return unexpired


def exclude_ended_editions(editions: list[PublishedEdition], day: date) -> list[PublishedEdition]:
    """Return the editions of a regulation, without those that a later edition has ended by this day.

    A legal act is first published without an end date. A later edition adds the end date, and that date then applies to
    the earlier editions too.
    """
    acts = [published.edition.act for published in editions]
    return [
        p
        for i, p in enumerate(editions)
        if not any(_is_ended_by_later_edition(later, acts[i], day) for later in acts[i + 1 :])
    ]


def _is_ended_by_later_edition(later: LegalAct, earlier: LegalAct, day: date) -> bool:
    """Return whether an earlier edition of a regulation has expired by `day` because a later edition set an end date.

    If the later edition records a repeal, its end date applies to every edition that began before that date. Otherwise
    the end date applies only to editions with the same start date. So the end of a temporary amendment does not end the
    original edition.
    """
    since, until = earlier.in_force.since, later.in_force.until
    return until is not None and since < until <= day and (bool(later.repealed_by) or since == later.in_force.since)
