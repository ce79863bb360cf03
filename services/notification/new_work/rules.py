"""Loads the schedule and texts of the e-mails that tell officials about new tasks. No act states them."""

from datetime import datetime, time, timedelta
from functools import cache
from pathlib import Path
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.texts import TrilingualText


class NewTasksEmailSettings(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")

    assumed: Literal[True]
    day_begins: int = Field(ge=0, lt=24)
    day_hours: int = Field(gt=0, le=24)
    named: int = Field(gt=0)
    newest_days: int = Field(gt=0)
    title: TrilingualText
    line: TrilingualText
    due: TrilingualText
    overdue: TrilingualText
    objected: TrilingualText
    waived: TrilingualText
    reviews: TrilingualText
    others: TrilingualText
    all_work: TrilingualText

    @property
    def max_age(self) -> timedelta:
        return timedelta(days=self.newest_days)

    def mailing_day_start(self, now: datetime) -> datetime:
        """Return when the current daily period for e-mails about new tasks began.

        An official gets at most one e-mail per period.
        """
        local = now.astimezone(DEFAULT_TIME_ZONE)
        begins = datetime.combine(local.date(), time(self.day_begins), DEFAULT_TIME_ZONE)
        return begins if begins <= local else begins - timedelta(days=1)

    def is_mailing_time(self, now: datetime) -> bool:
        return now < self.mailing_day_start(now) + timedelta(hours=self.day_hours)


@cache
def load_new_tasks_email_settings() -> NewTasksEmailSettings:
    return NewTasksEmailSettings.model_validate(load_bundled_yaml(Path(__file__).parents[1] / "new_work.yaml"))
