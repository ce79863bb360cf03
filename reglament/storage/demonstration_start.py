"""Initial time of a demo's legal clock: a working morning on which the procedures accept applications."""

from datetime import datetime, time
from statistics import mode
from zoneinfo import ZoneInfo

from shared.procedure.editions import PublishedEdition, load_all_editions

OFFICE_OPENING_TIME = time(9)


def get_demo_start_time(published: PublishedEdition) -> datetime:
    """Return the morning of the day on which this procedure's demo starts."""
    day = published.edition.procedure.demonstration.starts_on
    return datetime.combine(day, OFFICE_OPENING_TIME, ZoneInfo(published.edition.act.zone))


def choose_initial_clock_time() -> datetime:
    """Return the demo start time that the most procedures share."""
    return mode(get_demo_start_time(published) for published in load_all_editions().values())
