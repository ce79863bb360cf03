"""Loads the settings for when commission members are reminded of a sitting, and told of a changed agenda.

No legal act states them, so they are assumptions.
"""

from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

from shared.texts.bundled_yaml import load_bundled_yaml


class SittingReminderSettings(BaseModel):
    """Settings for reminding commission members of a sitting.

    `remind_hours_before` is the time between the reminder and the start of the sitting, on the clock used for legal
    deadlines.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    assumed: Literal[True]
    remind_hours_before: int = Field(gt=0)
    agenda_settles_minutes: int = Field(gt=0)

    @property
    def reminder_lead_time(self) -> timedelta:
        return timedelta(hours=self.remind_hours_before)

    @property
    def wait_before_announcing_agenda_change(self) -> timedelta:
        return timedelta(minutes=self.agenda_settles_minutes)


@cache
def load_sitting_reminder_settings() -> SittingReminderSettings:
    return SittingReminderSettings.model_validate(load_bundled_yaml(Path(__file__).parents[1] / "convocation.yaml"))
