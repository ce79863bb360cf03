"""The period that the overview reports on: a preset, or two days that the user has entered."""

from calendar import monthrange
from collections.abc import Mapping
from datetime import date, timedelta
from typing import NamedTuple

from babel.dates import format_date, format_interval

from shared.calendar.reason import BABEL_LOCALES
from shared.texts.languages import Language

PERIOD_TITLE_FORMATS_BY_LENGTH_IN_MONTHS = {
    1: {"kk": "y 'жылғы' MMMM", "ru": "LLLL y 'года'", "en": "MMMM y"},
    3: {"kk": "y 'жылғы' QQQQ", "ru": "QQQQ y 'года'", "en": "QQQQ 'of' y"},
    12: {"kk": "y 'жыл'", "ru": "y 'год'", "en": "y"},
}


class Period(NamedTuple):
    """A range of days. It includes both ends."""

    first: date
    last: date

    @classmethod
    def around(cls, day: date, month_count: int) -> Period:
        """Return the calendar month, quarter or year (a length of 1, 3 or 12 months) that includes the day."""
        first_month = (day.month - 1) // month_count * month_count + 1
        last_month = first_month + month_count - 1
        return cls(date(day.year, first_month, 1), date(day.year, last_month, monthrange(day.year, last_month)[1]))

    @property
    def filters(self) -> dict[str, str]:
        """The query parameters that filter the register of applications to this period."""
        return {"from": self.first.isoformat(), "to": self.last.isoformat()}

    def widen_to_months(self) -> Period:
        return Period(self.first.replace(day=1), Period.around(self.last, 1).last)

    def format_title(self, language: Language) -> str:
        """Name the period as a month, quarter or year if it is one, and otherwise by its days."""
        locale = BABEL_LOCALES[language]
        for month_count, patterns in PERIOD_TITLE_FORMATS_BY_LENGTH_IN_MONTHS.items():
            if self == Period.around(self.first, month_count):
                return format_date(self.first, patterns[language], locale=locale)
        if self.first == self.last:
            return format_date(self.first, "long", locale=locale)
        return format_interval(self.first, self.last, "yMMMd", locale=locale)


def list_preset_periods(today: date) -> dict[str, Period]:
    """Return the periods that the overview offers as shortcuts, keyed by the translation key of each name."""
    month = Period.around(today, 1)
    return {
        "overview-this-month": month,
        "overview-last-month": Period.around(month.first - timedelta(days=1), 1),
        "overview-quarter": Period.around(today, 3),
        "overview-year": Period.around(today, 12),
    }


def parse_period(query: Mapping[str, str], today: date) -> Period:
    """Return the period between `from` and `to`, by default this month. Raise ValueError if they form no period."""
    first, last = (date.fromisoformat(query[name]) if query.get(name) else None for name in ("from", "to"))
    last = last or Period.around(max(today, first or today), 1).last
    first = first or last.replace(day=1)
    if first > last:
        raise ValueError("the period ends before it begins")
    return Period(first, last)
