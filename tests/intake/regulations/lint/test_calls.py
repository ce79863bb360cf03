"""Tests of the lint warning for a call that closes after working hours, which delays time limits by a day.

Shymkent's working day ends at 18:30.
"""

import pytest

from services.intake.regulations.lint.calls import find_application_periods_closing_late
from tests.intake.regulations.lint.acts import built_in_procedures, with_changes

SHYMKENT = built_in_procedures()["shymkent-2019/new-business-ideas"]


@pytest.mark.parametrize(
    ("closes", "expected_count"),
    [("2019-11-15T18:29:00", 0), ("2019-11-15T18:30:00", 1), ("2019-11-15T23:59:00", 1), ("2019-11-16T18:30:00", 0)],
    ids=["a minute before", "at the end of work", "at night", "on a Saturday"],
)
def test_only_a_call_closing_after_working_hours_is_reported(closes: str, expected_count: int) -> None:
    text = with_changes(SHYMKENT, lambda p: p["calls"]["announced"][0].update(closes=closes))
    assert len(list(find_application_periods_closing_late(text))) == expected_count


def test_call_that_closes_on_a_day_without_a_time_is_reported() -> None:
    text = with_changes(SHYMKENT, lambda p: p["calls"]["announced"][0].update(closes="2019-11-15"))
    assert len(list(find_application_periods_closing_late(text))) == 1


def test_built_in_calls_close_within_working_hours() -> None:
    assert [
        fault for text in built_in_procedures().values() for fault in find_application_periods_closing_late(text)
    ] == []
