"""Every started time limit counts, whichever step is open. The dates follow Sozak's rules and the calendar of 2015."""

from shared.case.deadlines.limits import list_time_limits
from tests.case.histories import GRANT, History, at, day, visit_home


def test_decision_limit_runs_while_an_earlier_step_is_open() -> None:
    """The visit was due in 2 working days. The decision was due in 8, and 1 December is a holiday."""
    history = visit_home("12-10")
    assert history.list_running() == [("decision", "12-04"), ("income", "12-11")]
    assert history.list_missed("12-10") == [("household", "11-25", "12-10"), ("decision", "12-04", None)]


def test_timely_inquiry_gives_twenty_days() -> None:
    history = visit_home("11-24")
    history.do("inquire", "11-25", "asked")
    assert (history.list_running(), history.list_missed("12-10")) == ([("decision", "12-24")], [])


def test_inquiry_after_a_deadline_does_not_erase_that_it_was_missed() -> None:
    history = visit_home("11-24")
    history.do("inquire", "12-07", "asked")
    assert history.list_missed("12-08") == [("income", "11-25", None), ("decision", "12-04", None)]


def test_only_limits_that_passed_before_a_withdrawal_are_missed() -> None:
    history = visit_home("11-24")
    ending = history.end_case("expertise", "withdrawn", [history.last])
    ending.at = at("11-30")
    assert (history.list_running(), history.list_missed("12-31")) == ([], [("income", "11-25", None)])


def test_limits_of_an_outcome_that_did_not_occur_are_not_missed() -> None:
    history = History(GRANT)
    history.do("check", "11-24", "refused")
    assert history.list_missed("12-31") == []


def test_limits_follow_an_event_that_is_added_to_the_case() -> None:
    history = visit_home("11-24")
    case = history.build_case()
    assert list_time_limits(case) == list_time_limits(history.build_case())
    asked = history.do("inquire", "11-25", "asked")
    case.add_event(asked.id, asked.version, asked.body)
    assert [day(limit.due) for limit in list_time_limits(case) if limit.is_running] == ["12-24"]


def test_total_limit_counts() -> None:
    history = History(GRANT, total_due="11-24")
    assert history.list_missed("11-25") == [("total", "11-24", None)]


def hold_sitting() -> History:
    history = History(GRANT)
    history.do("check", "11-23", "admitted")
    history.do("convene", "11-23")
    history.do("sit", "11-24")
    return history


def test_step_that_was_done_on_time_is_not_missed_when_it_is_reopened() -> None:
    history = hold_sitting()
    history.do("decide", "11-24", "granted", since=at("11-23"))
    history.do("decide", "11-25", "undone", undone=True)
    assert "sitting" not in [action for action, _, _ in history.list_missed("12-31")]


def test_repeating_the_step_that_starts_a_limit_does_not_erase_that_it_was_missed() -> None:
    """The protocol is due 3 working days after the latest sitting."""
    history = hold_sitting()
    history.do("sit", "12-02", "undone", undone=True)
    assert history.list_missed("12-02") == [("protocol", "11-27", None)]
    assert "protocol" not in dict(history.list_running())


def test_undoing_a_later_step_does_not_stop_the_limit_of_a_repeated_step() -> None:
    history = hold_sitting()
    history.do("decide", "11-24", "granted", since=at("11-23"))
    history.do("decide", "11-25", "undone", undone=True)
    history.do("sit", "12-02", "undone", undone=True)
    assert history.list_missed("12-02") == [("protocol", "11-27", None)]
