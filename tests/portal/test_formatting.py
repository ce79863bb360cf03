"""Screens have one format for dates, and group the digits of sums."""

import pytest

from services.portal.formatting import CLOSING_TIME, PageFormatter, group_digits
from shared.calendar.rules import load_all_calendar_rules

WORDS = {"today": "сегодня", "tomorrow": "завтра", "yesterday": "вчера"}


@pytest.mark.parametrize(
    ("due", "shown"),
    [
        ("2026-05-03T18:30", "3 мая"),
        ("2026-05-03T10:20", "3 мая, 10:20"),
        ("2026-05-03T18:05", "3 мая, 18:05"),
        ("2026-04-29T18:30", "сегодня, 18:30"),
        ("2026-04-30T18:30", "завтра"),
        ("2027-05-03T18:30", "3 мая 2027"),
    ],
)
def test_deadline_has_its_year_and_time_only_where_they_matter(due, shown):
    assert PageFormatter("ru", "2026-04-29T06:00:00Z", WORDS).format_deadline(f"{due}:00+05:00") == shown


def test_deadline_in_utc_is_shown_in_local_time():
    say = PageFormatter("ru", "2026-04-29T06:00:00Z", WORDS)
    for format_time in (say.format_deadline, say.format_dated_deadline, say.format_day_and_time):
        assert format_time("2026-05-02T20:30:00Z") == "3 мая, 01:30"


def test_year_turns_at_midnight_in_kazakhstan():
    say = PageFormatter("ru", "2026-12-31T19:30:00Z", WORDS)
    assert [say.format_date("2026-12-30"), say.format_date("2027-01-05")] == ["30 декабря 2026", "5 января"]


@pytest.mark.parametrize(
    ("amount", "shown"), [("18000000.00", "18 000 000"), ("1500.05", "1 500.05"), ("1.500", "1.500"), ("", "")]
)
def test_input_groups_the_digits_of_a_sum(amount, shown):
    assert group_digits(amount) == shown


def test_closing_time_is_the_national_calendars():
    """The portal may not import the calendar, so it keeps a copy."""
    assert {f"{rules.working_time.hours[1]:%H:%M}" for rules in load_all_calendar_rules().values()} == {CLOSING_TIME}
