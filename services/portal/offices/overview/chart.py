"""Divides a period's cases into the bars of a chart: by week if the period is short, otherwise by month or year."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import Final, NamedTuple

from babel.dates import format_date

from services.portal.api_types import RegisterReportLine, RegisterReportResponse
from services.portal.offices.overview.periods import Period
from shared.calendar.reason import BABEL_LOCALES
from shared.texts.languages import Language

CASE_OUTCOMES_IN_CHART: Final = ("granted", "refused", "withdrawn", "running")
"""The case outcomes that make up a stacked bar, from bottom to top."""
MAX_WEEK_BARS = 14
MAX_MONTH_BARS = 14
DAYS_PER_WEEK = 7


class Bar(NamedTuple):
    """One bar of the chart: the cases of a week, month or year. `period` is cut to the days that the report covers."""

    period: Period
    label: str
    count_by_outcome: dict[str, int]

    @property
    def total(self) -> int:
        return sum(self.count_by_outcome.values())


class Chart(NamedTuple):
    """A bar chart of cases over time. `title` is the translation key of its heading."""

    title: str
    bars: list[Bar]


def build_chart(report: RegisterReportResponse, period: Period, today: date, language: Language) -> Chart:
    """Build the bar chart for a report, which must have at least one case.

    Future days and the years before the first case get no bars.
    """
    locale, months = BABEL_LOCALES[language], report["by_month"]
    last_day = min(period.last, max(today, date.fromisoformat(report["by_week"][-1]["key"])))
    first_monday = period.first - timedelta(days=period.first.weekday())
    if (last_day - first_monday).days < MAX_WEEK_BARS * DAYS_PER_WEEK:
        mondays = (
            first_monday + timedelta(days=n) for n in range(0, (last_day - first_monday).days + 1, DAYS_PER_WEEK)
        )
        weeks = [Period(monday, monday + timedelta(days=DAYS_PER_WEEK - 1)) for monday in mondays]
        bars = [_build_bar(week, period, report["by_week"], _format_week_label(week, period, locale)) for week in weeks]
        return Chart("overview-by-week", bars)
    first_day = max(period.first, date.fromisoformat(months[0]["key"]).replace(month=1))
    last_day = max(last_day, date.fromisoformat(months[-1]["key"]))
    spans, title, pattern = list(_split_period_into_bars(first_day, last_day, 1)), "overview-by-month", "LLL"
    if len(spans) > MAX_MONTH_BARS:
        spans, title, pattern = list(_split_period_into_bars(first_day, last_day, 12)), "overview-by-year", "y"
    return Chart(title, [_build_bar(s, period, months, format_date(s.first, pattern, locale=locale)) for s in spans])


def _split_period_into_bars(first_day: date, last_day: date, month_count: int) -> Iterator[Period]:
    yield (span := Period.around(first_day, month_count))
    while span.last < last_day:
        yield (span := Period.around(span.last + timedelta(days=1), month_count))


def _build_bar(span: Period, period: Period, lines: Sequence[RegisterReportLine], label: str) -> Bar:
    own_lines = [line for line in lines if span.first <= date.fromisoformat(line["key"]) <= span.last]
    return Bar(
        _clip_to_period(span, period),
        label,
        {outcome: sum(line[outcome] for line in own_lines) for outcome in CASE_OUTCOMES_IN_CHART},
    )


def _clip_to_period(span: Period, period: Period) -> Period:
    return Period(max(span.first, period.first), min(span.last, period.last))


def _format_week_label(week: Period, period: Period, locale: str) -> str:
    """Label a week's bar with its first day. A full date range would not fit when the chart shows a whole quarter."""
    return format_date(_clip_to_period(week, period).first, "d MMM", locale=locale).rstrip(".")
