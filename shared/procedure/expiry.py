"""Decide which editions of a procedure have expired, by their own end date or by one that a later edition has set."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date, datetime

from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.editions import PublishedEdition


def list_unexpired_editions(editions: Sequence[RegulationEdition], now: datetime) -> list[RegulationEdition]:
    """Return the editions that are in force now or later. `editions` may be of any procedures, in order of publication."""
    unexpired, later_acts_by_procedure = [], defaultdict[str, list[LegalAct]](list)
    for edition in reversed(editions):
        act, later_acts = edition.act, later_acts_by_procedure[edition.code]
        if not act.has_expired(now) and not _is_ended_by_later_edition(act, later_acts, act.get_local_date(now)):
            unexpired.append(edition)
        later_acts.append(act)
    return unexpired[::-1]


def exclude_ended_editions(editions: list[PublishedEdition], day: date) -> list[PublishedEdition]:
    """Return the editions of a regulation, without those that a later edition has ended by this day.

    A legal act is first published without an end date. A later edition adds the end date, and that date then applies to
    the earlier editions too.
    """
    acts = [published.edition.act for published in editions]
    return [p for i, p in enumerate(editions) if not _is_ended_by_later_edition(acts[i], acts[i + 1 :], day)]


def _is_ended_by_later_edition(earlier: LegalAct, later_acts: Sequence[LegalAct], day: date) -> bool:
    """Return whether an earlier edition of a regulation has expired by `day` because a later edition set an end date.

    If the later edition records a repeal, its end date applies to every edition that began before that date. Otherwise
    the end date applies only to editions with the same start date. So the end of a temporary amendment does not end the
    original edition.
    """
    since = earlier.in_force.since
    end_dates = (later.in_force.until for later in later_acts if later.repealed_by or later.in_force.since == since)
    return any(until is not None and since < until <= day for until in end_dates)
