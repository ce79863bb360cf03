"""Every started time limit counts, whichever step is open. The dates follow Sozak's rules and the calendar of 2015."""

from datetime import datetime
from types import SimpleNamespace
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from shared.case.case import Case
from shared.case.deadlines.limits import list_time_limits
from shared.case.events import CaseEvent
from shared.procedure.editions import load_all_editions
from shared.procedure.kinds import STEP_KINDS
from tests.procedure.builders import EventBuilder

ALMATY = ZoneInfo("Asia/Almaty")
HARDSHIP, GRANT = "sozak-2015/hardship", "karaganda-2019/new-business-ideas"


class History(EventBuilder):
    """A case that was registered on Monday 23 November 2015. Each step rests on the one before."""

    def __init__(self, procedure: str = HARDSHIP, total_due: str | None = None) -> None:
        super().__init__()
        self.procedure, self.total_due = procedure, total_due and at(total_due)
        self.state_moment("intake", "receipt", at("11-23"))
        self.last = self.complete_step("intake", "register", "provider", at=at("11-23"))

    def do(self, step: str, day: str, outcome: str = "done", **fields: Any) -> CaseEvent:
        rests_on = [] if fields.get("undone") else [self.last]
        service = STEP_KINDS[load_all_editions()[self.procedure].edition.procedure.steps[step][1].kind].service
        self.last = self.complete_step(service, step, outcome, rests_on, at=at(day), **fields)
        return self.last

    def build_case(self) -> Case:
        registered: Any = SimpleNamespace(
            provider="provider",
            received_by=None,
            unit="shu",
            moments={"receipt": at("11-23")},
            total_due=self.total_due,
            total_because=(),
        )
        return Case("intake", str(UUID(int=1)), self.events, registered, load_all_editions()[self.procedure])

    def list_missed(self, today: str) -> list[tuple[str, str, str | None]]:
        limits = [
            limit
            for limit in list_time_limits(self.build_case())
            if not limit.is_deadline_met and limit.due < at(today)
        ]
        return [(limit.action, day(limit.due), limit.done_at and day(limit.done_at)) for limit in limits]

    def list_running(self) -> list[tuple[str, str]]:
        return [(limit.action, day(limit.due)) for limit in list_time_limits(self.build_case()) if limit.is_running]


def at(month_and_day: str) -> datetime:
    return datetime.fromisoformat(f"2015-{month_and_day} 10:00").replace(tzinfo=ALMATY)


def day(instant: datetime) -> str:
    return f"{instant.astimezone(ALMATY):%m-%d}"


def visit_home(on: str) -> History:
    history = History()
    history.do("send", "11-23")
    history.do("household", on, "positive")
    return history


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
