"""Tests of the short explanation of a deadline."""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from shared.calendar.calendar import get_calendar
from shared.calendar.deadline import compute_deadline
from shared.calendar.short_explanation import shorten_deadline_explanation
from shared.calendar.term import Term

ALMATY = ZoneInfo("Asia/Almaty")


def short_explanation(moment: str, term: Term) -> list[str]:
    deadline = compute_deadline(datetime.fromisoformat(moment), term, get_calendar("Asia/Almaty"))
    return [
        reason.render("ru", ALMATY).replace("\u202f", " ")
        for reason in shorten_deadline_explanation(deadline.because, "§5.4")
    ]


class TestLongTimeLimit:
    def test_limit_in_working_days_is_explained_in_four_lines(self) -> None:
        # Friday 27 December 2019 and 5 working days: 30, 31 December, 5 (worked, by transfer), 6, 8 January. Between them
        # are 28, 29 December, 1 to 4 and 7 January.
        assert short_explanation("2019-12-27T11:00+06:00", Term(working_days=5)) == [
            "Срок: 5 рабочих дней",
            "День начала не считается: 27 декабря 2019 г.",
            "Выходные и праздники за это время не считаются: 7 дней (Новый год, Православное Рождество)",
            "Основание: §5.4",
        ]

    def test_explanation_says_why_counting_starts_later(self) -> None:
        first, *_ = short_explanation("2019-12-28T11:00+06:00", Term(working_days=1))
        assert first == "28 декабря 2019 г., 11:00: нерабочий день; начало отсчёта: 30 декабря 2019 г., 09:00"


class TestShortTimeLimit:
    def test_limit_in_minutes_states_its_starting_time(self) -> None:
        first, *_ = short_explanation("2019-11-25T10:05+06:00", Term(minutes=20))
        assert first == "Начало отсчёта: 25 ноября 2019 г., 10:05"


class TestAnyTimeLimit:
    @pytest.mark.parametrize("term", [Term(working_days=60), Term(months=3), Term(hours=30)])
    def test_short_explanation_omits_the_calendar_release(self, term: Term) -> None:
        lines = short_explanation("2019-12-27T11:00+06:00", term)
        assert len(lines) <= 5
        assert not [line for line in lines if "kz-2015" in line]
