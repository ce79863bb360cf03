"""Tests that a reminder is sent seven days before a time limit of twenty or more working days ends."""

from datetime import datetime, timedelta
from typing import cast
from uuid import UUID

from services.notification.deadline.reminders import find_due_reminders, get_step_reminder_time
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.intake import ApplicationRegistered
from shared.contracts.notification import ActionDueSoon
from shared.procedure.editions import load_all_editions
from tests.procedure.builders import EventBuilder

WEEK = timedelta(days=7)


def case_in_expertise(*reminders: ActionDueSoon) -> Case:
    """Return a Shymkent innovation case whose materials are with the institute, which has 60 working days (§5.5)."""
    builder = EventBuilder()
    before: list[CaseEvent] = []
    for step, outcome in (("register", "done"), ("assign", "done"), ("check", "admitted"), ("send", "done")):
        before = [builder.complete_step("intake", step, outcome, before)]
    events = [
        *builder.events,
        *(CaseEvent(UUID(int=90), "notification", 1, event.name(), event) for event in reminders),
    ]
    published = load_all_editions()["shymkent-2019/innovation-projects"]
    registration = cast("ApplicationRegistered", None)  # Deadlines do not read the registration.
    return Case("notification", str(UUID(int=1)), events, registration, published)


def open_step_deadline(case: Case) -> datetime:
    [opened] = case.progress.open_steps
    limit = case.calculate_deadline(opened)
    assert limit
    return limit.at


class TestLongTimeLimit:
    def test_no_reminder_earlier_than_a_week_before_the_deadline(self) -> None:
        case = case_in_expertise()
        assert list(find_due_reminders(case, open_step_deadline(case) - WEEK - timedelta(seconds=1))) == []

    def test_experts_are_reminded_a_week_before_the_deadline(self) -> None:
        case = case_in_expertise()
        [event] = find_due_reminders(case, open_step_deadline(case) - WEEK)
        assert (event.action, event.open_step, event.to, event.due) == (
            "expertise",
            "examine",
            "institute-expert",
            open_step_deadline(case),
        )

    def test_reminder_is_sent_only_once(self) -> None:
        case = case_in_expertise()
        case = case_in_expertise(*find_due_reminders(case, open_step_deadline(case) - WEEK))
        assert list(find_due_reminders(case, open_step_deadline(case) - timedelta(days=1))) == []

    def test_no_reminder_after_the_deadline(self) -> None:
        case = case_in_expertise()
        assert list(find_due_reminders(case, open_step_deadline(case) + timedelta(seconds=1))) == []


class TestShortTimeLimit:
    def test_short_time_limit_has_no_reminder(self) -> None:
        builder = EventBuilder()
        builder.complete_step("intake", "register")
        published = load_all_editions()["karaganda-2019/new-business-ideas"]
        case = Case("notification", str(UUID(int=1)), builder.events, cast("ApplicationRegistered", None), published)
        [opened] = case.progress.open_steps
        assert get_step_reminder_time(case, opened) is None
