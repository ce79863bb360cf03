"""The present day, where no act says whose: lists of what is due today tell of many procedures."""

from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

DEFAULT_ZONE = ZoneInfo("Asia/Almaty")


def date_in_default_zone(now: datetime) -> date:
    return now.astimezone(DEFAULT_ZONE).date()


def end_of_day(now: datetime) -> datetime:
    """The first instant of the next one."""
    return datetime.combine(date_in_default_zone(now) + timedelta(days=1), time(), DEFAULT_ZONE)
