"""The time at each action. Sozak works from 09:00 to 13:00 and from 14:30 to 18:30, and every event is at 10:00."""

from datetime import timedelta

from shared.calendar.deadline import TimeLimitPause, measure_working_time
from shared.case.deadlines.action_times import list_action_durations
from tests.case.histories import History, at, visit_home


def get_hours_by_action(history: History) -> dict[str, float]:
    return {time.action: time.working_time / timedelta(hours=1) for time in list_action_durations(history.build_case())}


def test_days_off_skipped_actions_and_unfinished_actions_do_not_count() -> None:
    """From Monday 23 November to Wednesday 2 December lie a weekend and the holiday of 1 December: 6 working days."""
    history = visit_home("12-02")
    history.do("inquire", "12-03", "complete")
    assert get_hours_by_action(history) == {"send": 0, "household": 48}
    history.do("income", "12-07")
    assert get_hours_by_action(history) == {"send": 0, "household": 48, "income": 24}


def test_repeated_step_counts_until_its_last_completion() -> None:
    history = visit_home("11-24")
    sent = history.events[-2]
    history.do("household", "11-25", undone=True)
    assert "household" not in get_hours_by_action(history)
    history.last = sent
    history.do("household", "11-26", "positive")
    assert get_hours_by_action(history)["household"] == 24


def test_pause_does_not_count() -> None:
    pause = TimeLimitPause(start=at("11-23") + timedelta(hours=2), end=at("11-26"))
    spent = measure_working_time(at("11-23"), at("11-27"), History().build_case().calendar, [pause])
    assert spent == timedelta(hours=2 + 8)
