"""When a demonstration opens: a working morning on which procedures take applications."""

from datetime import datetime, time
from statistics import mode
from zoneinfo import ZoneInfo

from shared.procedure.editions import PublishedEdition, load_all_editions

OPENING_TIME = time(9)


def get_demo_start_time(published: PublishedEdition) -> datetime:
    """Of the first case of this procedure."""
    day = published.edition.procedure.demonstration.starts_on
    return datetime.combine(day, OPENING_TIME, ZoneInfo(published.edition.act.zone))


def choose_initial_clock_time() -> datetime:
    """The one that suits most of the procedures."""
    return mode(get_demo_start_time(published) for published in load_all_editions().values())
