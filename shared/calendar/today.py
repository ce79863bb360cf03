"""The current day in a default time zone, for task lists that mix cases under several legal acts."""

from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

DEFAULT_TIME_ZONE = ZoneInfo("Asia/Almaty")


def date_in_default_zone(now: datetime) -> date:
    return now.astimezone(DEFAULT_TIME_ZONE).date()


def end_of_day(now: datetime) -> datetime:
    """Return the first instant of the next day in the default time zone."""
    return datetime.combine(date_in_default_zone(now) + timedelta(days=1), time(), DEFAULT_TIME_ZONE)
