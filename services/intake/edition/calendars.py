"""Calendars in intake's own log: each time that their data change, what is used from then on and why."""

from typing import Any

from pydantic_core import from_json

from shared.calendar.calendar import calendar_release
from shared.calendar.rules import CalendarRules, get_rules
from shared.contracts.intake import CalendarPublished
from shared.kernel.commands.unit_of_work import UnitOfWork


async def publish_calendar(work: UnitOfWork, name: str) -> str:
    """Say by which data this calendar counts; what was said last changes nothing. Every service works its open due
    instants out anew when it starts with other data."""
    rows = sorted(await work.load_events(name), key=lambda row: row.version)
    history = [work.parse_event(CalendarPublished, row) for row in rows]
    last, current = (history[-1] if history else None), get_rules(name)
    if last is None or last.release != calendar_release(name):
        previous = from_json(last.rules) if last else {}
        event = CalendarPublished(
            happened_at=work.now,
            release=calendar_release(name),
            replaces=last and last.release,
            confirmed=_newly_confirmed_years(current, previous),
            corrected=_newly_corrected_days(current, previous),
            rules=current.model_dump_json(by_alias=True),
        )
        work.record(name, event)
    return name


def _newly_confirmed_years(current: CalendarRules, previous: dict[str, Any]) -> dict[str, str]:
    """The years confirmed since, further or by something else, and by what."""
    before = {year: (entry["until"], entry["source"]) for year, entry in previous.get("confirmed", {}).items()}
    return {str(y): s.source for y, s in current.confirmed.items() if before.get(str(y)) != (str(s.until), s.source)}


def _newly_corrected_days(current: CalendarRules, previous: dict[str, Any]) -> dict[str, str]:
    """The days corrected since, and by what."""
    before = [(c["day"], c["working"]) for c in previous.get("corrections", [])]
    return {str(c.day): c.source for c in current.corrections if (str(c.day), c.working) not in before}
