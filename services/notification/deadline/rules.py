"""Loads the settings for escalations and reminders. No act states them, so they are assumptions."""

from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from typing import Literal

from pydantic import BaseModel, ConfigDict

from shared.calendar.calendar import Calendar
from shared.calendar.term import Term
from shared.identity.roles import Role
from shared.texts.bundled_yaml import load_bundled_yaml


class EscalationRules(BaseModel):
    """Escalation settings: the grace period after a deadline, and the role that overdue actions are escalated to."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    assumed: Literal[True]
    grace_minutes: int
    to: Role

    @property
    def grace_period(self) -> timedelta:
        return timedelta(minutes=self.grace_minutes)


class ReminderRules(BaseModel):
    """Settings for when officials are reminded of a deadline.

    A step whose time limit is at least `from_working_days` gets a reminder `days_before` days before its deadline. The
    deadline of a complaint or a payment gets one `beside_steps_working_days_before` working days before.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    assumed: Literal[True]
    from_working_days: int
    days_before: int
    beside_steps_working_days_before: int
    benefit_end_days_before: int
    hand_over_after: Term

    def calculate_reminder_time(self, term: Term, due: datetime) -> datetime | None:
        """Return when to send the reminder, or None if the time limit is too short for one."""
        is_long = term.working_days is not None and term.working_days >= self.from_working_days
        return due - timedelta(days=self.days_before) if is_long else None

    def calculate_non_step_reminder_time(self, due: datetime, calendar: Calendar) -> datetime:
        """Return when to remind officials of a complaint's or a payment's deadline: at the start of an earlier working day."""
        day = calendar.to_local_date(due)
        for _ in range(self.beside_steps_working_days_before):
            day -= timedelta(days=1)
            while not calendar.is_working_day(day):
                day -= timedelta(days=1)
        return calendar.get_working_intervals(day)[0].begin


@cache
def load_reminder_rules() -> ReminderRules:
    return ReminderRules.model_validate(load_bundled_yaml(Path(__file__).parents[1] / "reminder.yaml"))


@cache
def load_escalation_rules() -> EscalationRules:
    return EscalationRules.model_validate(load_bundled_yaml(Path(__file__).parents[1] / "escalation.yaml"))
