"""Tests deadlines under a provider's own hours: Monday to Saturday, 08:00 to 17:00, with a break from 12:00 to
13:00.
"""

from datetime import UTC, datetime

import pytest
from pydantic import ValidationError

from shared.calendar.calendar import get_calendar
from shared.calendar.deadline import compute_deadline
from shared.calendar.rules import WorkingTime
from shared.calendar.term import Term

PROVIDER_HOURS = WorkingTime.model_validate(
    {
        "week": ["mon", "tue", "wed", "thu", "fri", "sat"],
        "hours": ["08:00", "17:00"],
        "break": ["12:00", "13:00"],
    }
)
PROVIDER_CALENDAR = get_calendar("Asia/Almaty", working_time=PROVIDER_HOURS)


def september_time(day: int, hour: int, minute: int = 0) -> datetime:
    """Return a local time in Almaty (+06) in September 2019. The 6th is a Friday."""
    return datetime(2019, 9, day, hour - 6, minute, tzinfo=UTC)


class TestProviderHours:
    def test_working_days_include_saturday_and_end_at_the_providers_closing_time(self) -> None:
        # Friday isn't counted; Saturday 7, Monday 9: 17:00
        deadline = compute_deadline(september_time(6, 10), Term(working_days=2), PROVIDER_CALENDAR)
        assert deadline.at == september_time(9, 17)
        reasons = {r.code: r.params for r in deadline.because}
        assert reasons["provider-hours"] == {"hours": "08:00/17:00", "break": "12:00/13:00"}
        assert reasons["weekend"] == {"days": "2019-09-08/2019-09-08", "count": "1"}

    def test_limit_in_hours_runs_in_the_providers_hours(self) -> None:
        # 30 minutes to the break, 90 from 13:00
        deadline = compute_deadline(september_time(6, 11, 30), Term(hours=2), PROVIDER_CALENDAR)
        assert deadline.at == september_time(6, 14, 30)
        assert {"hours": "08:00/17:00", "break": "12:00/13:00"} in [r.params for r in deadline.because]

    def test_start_after_the_providers_hours_counts_from_the_next_morning(self) -> None:
        # Friday 17:30: Saturday 08:00 and 20 minutes
        assert compute_deadline(september_time(6, 17, 30), Term(minutes=20), PROVIDER_CALENDAR).at == september_time(
            7, 8, 20
        )

    def test_explanation_cites_the_paragraph_that_states_the_hours(self) -> None:
        stated = get_calendar("Asia/Almaty", working_time=PROVIDER_HOURS.model_copy(update={"paragraph": "§4"}))
        deadline = compute_deadline(september_time(6, 10), Term(working_days=2), stated)
        assert deadline.at == september_time(9, 17)
        reasons = [reason.render("en", stated.zone) for reason in deadline.because]
        assert "Working time of the office (§4): 08:00–17:00, break 12:00–13:00" in reasons
        assert f"Calendar: {stated.version}; the acts state no rules of counting, these are assumed" in reasons

    def test_explanation_with_default_hours_mentions_no_provider(self) -> None:
        deadline = compute_deadline(september_time(6, 10), Term(working_days=2), get_calendar("Asia/Almaty"))
        # Monday 9, Tuesday 10, 18:30
        assert deadline.at == september_time(10, 18, 30)
        assert "provider-hours" not in {r.code for r in deadline.because}


class TestInvalidHours:
    @pytest.mark.parametrize(
        "changed",
        [
            {"hours": ["17:00", "08:00"]},
            {"break": ["13:00", "12:00"]},
            {"break": ["07:00", "13:00"]},
            {"break": ["12:00", "18:00"]},
            {"hours": ["08:00", 1020]},  # 17:00 without quotes, as YAML reads it
            {"hours": ["08:00", "17:00Z"]},
            {"week": []},
            {"week": ["monday"]},
        ],
    )
    def test_invalid_working_hours_are_rejected(self, changed: dict[str, object]) -> None:
        data = PROVIDER_HOURS.model_dump(mode="json", by_alias=True) | changed
        with pytest.raises(ValidationError):
            WorkingTime.model_validate(data)
