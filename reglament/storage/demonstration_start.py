"""Choose the initial time of a demo's simulated clock: the morning of a working day on which the procedures accept
applications.
"""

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
    """Return the initial time for the demo clock.

    Each procedure has its own demo start time, and the most common one is chosen.
    """
    return mode(get_demo_start_time(published) for published in load_all_editions().values())
