"""Tests time limits that apply to only one outcome of a step: they are shown from the start and escalated when they
expire.
"""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import cast
from uuid import UUID

import pytest

from services.notification.deadline.domain import find_escalations_to_withdraw, find_new_escalations
from services.notification.deadline.rules import load_escalation_rules
from shared.case.case import Case
from shared.case.deadlines.outcome_deadlines import build_outcome_deadlines
from shared.case.events import CaseEvent
from shared.contracts.common import CaseFact, StepDone
from shared.contracts.intake import ApplicationRegistered
from shared.contracts.notification import ActionEscalated
from shared.procedure.display_names import format_action_time_limits
from shared.procedure.editions import load_all_editions

IDEAS = "shymkent-2019/new-business-ideas"
INFRASTRUCTURE = "shymkent-2019/infrastructure"


def november_time(day: int, hour: int, minute: int = 0) -> datetime:
    """Return a local time in Shymkent in November 2019."""
    return datetime(2019, 11, day, hour - 6, minute, tzinfo=UTC)


class AssignedCase:
    """A case registered and assigned on Monday 4 November, 10:00. The 2 working days for a refusal end on Wednesday the
    6th.
    """

    def __init__(self, procedure: str) -> None:
        self.published = load_all_editions()[procedure]
        self.events: list[CaseEvent] = []
        self.add_event(
            CaseFact(
                happened_at=november_time(4, 10),
                moments={"receipt": november_time(4, 10), "call-close": november_time(15, 18)},
            )
        )
        self.complete_step("register", november_time(4, 10))
        self.complete_step("assign", november_time(4, 10))

    @property
    def case(self) -> Case:
        registered = cast(
            "ApplicationRegistered", SimpleNamespace(moments={}, total_due=None, total_because=(), takeover=None)
        )
        return Case("intake", str(UUID(int=1)), self.events, registered, self.published)

    def add_event(self, body: CaseFact, source: str = "intake") -> None:
        version = 1 + sum(f.source == source for f in self.events)
        self.events.append(CaseEvent(UUID(int=len(self.events) + 1), source, version, body.name(), body))

    def complete_step(self, step: str, when: datetime, outcome: str = "done") -> StepDone:
        done = self.case.build_step_completion_data(step, at=when, outcome=outcome)
        self.add_event(CaseFact(happened_at=when, step=done))
        return done

    def escalate(self, when: datetime) -> list[ActionEscalated]:
        new_escalations = list(find_new_escalations(self.case, when, load_escalation_rules()))
        for event in new_escalations:
            self.add_event(event, "notification")
        return new_escalations

    def outcome_deadlines(self) -> list[tuple[str, str]]:
        opened = self.case.progress.get_open_step("check")
        assert opened
        return [(limit.title, f"{limit.due:%d %H:%M}") for limit in build_outcome_deadlines(self.case, opened, "ru")]


@pytest.mark.parametrize("procedure", [IDEAS, INFRASTRUCTURE])
class TestEarlierRefusalDeadline:
    def test_open_check_shows_the_refusal_deadline(self, procedure: str) -> None:
        assert AssignedCase(procedure).outcome_deadlines() == [("отказ", "06 18:30")]

    def test_expired_refusal_deadline_is_escalated_once(self, procedure: str) -> None:
        case, over = AssignedCase(procedure), november_time(6, 18, 30) + load_escalation_rules().grace_period
        assert case.escalate(over) == []
        [escalated] = case.escalate(over + timedelta(seconds=1))
        assert (escalated.action, escalated.outcome, escalated.due, escalated.to) == (
            "check",
            "refused",
            november_time(6, 18, 30),
            "head",
        )
        assert case.escalate(november_time(7, 10)) == []

    def test_later_admission_does_not_withdraw_the_escalation(self, procedure: str) -> None:
        case = AssignedCase(procedure)
        case.escalate(november_time(7, 10))
        case.complete_step("check", november_time(7, 11), "admitted")
        assert list(find_escalations_to_withdraw(case.case, november_time(7, 12))) == []

    def test_timely_refusal_recorded_late_withdraws_the_escalation(self, procedure: str) -> None:
        case = AssignedCase(procedure)
        case.escalate(november_time(7, 10))
        case.complete_step("check", november_time(6, 18, 30), "refused")
        [withdrawn] = find_escalations_to_withdraw(case.case, november_time(7, 12))
        assert (withdrawn.why, withdrawn.outcome) == ("done-in-time", "refused")


class TestGeneralDeadline:
    def test_general_deadline_is_escalated_separately(self) -> None:
        """5 working days from Monday 4 November: Monday the 11th."""
        case = AssignedCase(INFRASTRUCTURE)
        case.escalate(november_time(7, 10))
        [escalated] = case.escalate(november_time(12, 10))
        assert (escalated.outcome, escalated.due) == (None, november_time(11, 18, 30))

    def test_general_and_refusal_time_limits_are_shown_together(self) -> None:
        actions = {
            code: load_all_editions()[code].edition.procedure.steps["check"][0] for code in (IDEAS, INFRASTRUCTURE)
        }
        terms = {code: getattr(format_action_time_limits(action), "ru", None) for code, action in actions.items()}
        assert terms == {IDEAS: "отказ: 2 рабочих дня", INFRASTRUCTURE: "5 рабочих дней; отказ: 2 рабочих дня"}
