"""Publish working-day calendars as events, with the changes and their sources, whenever their data changes."""

from typing import Any

from pydantic_core import from_json

from shared.calendar.calendar import get_calendar_data_version
from shared.calendar.rules import CalendarRules, get_calendar_rules
from shared.contracts.intake import CalendarPublished
from shared.kernel.commands.unit_of_work import UnitOfWork


async def publish_calendar(work: UnitOfWork, name: str) -> str:
    """Publish the current rules of a working-day calendar to all services, unless they equal the last published release.

    Each service recalculates its open deadlines when it starts with different calendar data.
    """
    rows = sorted(await work.load_events(name), key=lambda row: row.version)
    history = [work.parse_event(CalendarPublished, row) for row in rows]
    last, current = (history[-1] if history else None), get_calendar_rules(name)
    if last is None or last.release != get_calendar_data_version(name):
        previous = from_json(last.rules) if last else {}
        event = CalendarPublished(
            happened_at=work.now,
            release=get_calendar_data_version(name),
            replaces=last and last.release,
            confirmed=_find_newly_confirmed_calendar_years(current, previous),
            corrected=_find_newly_corrected_calendar_days(current, previous),
            rules=current.model_dump_json(by_alias=True),
        )
        work.record_integration_event(name, event)
    return name


def _find_newly_confirmed_calendar_years(current: CalendarRules, previous: dict[str, Any]) -> dict[str, str]:
    """Return the legal source for each year whose working-day calendar was confirmed since the last published version.

    A year is also included if its confirmation was extended or now has another source.
    """
    before = {year: (entry["until"], entry["source"]) for year, entry in previous.get("confirmed", {}).items()}
    return {str(y): s.source for y, s in current.confirmed.items() if before.get(str(y)) != (str(s.until), s.source)}


def _find_newly_corrected_calendar_days(current: CalendarRules, previous: dict[str, Any]) -> dict[str, str]:
    """Return the legal source for each day of the working-day calendar that was corrected since the last published
    version.
    """
    before = [(c["day"], c["working"]) for c in previous.get("corrections", [])]
    return {str(c.day): c.source for c in current.corrections if (str(c.day), c.working) not in before}
