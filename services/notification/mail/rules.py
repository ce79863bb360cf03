"""Loads the retry settings for e-mails. They use system time, and no act states them."""

from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Literal

import yaml
from pydantic import BaseModel, ConfigDict, Field


class MailRetrySettings(BaseModel):
    """E-mail retry settings. `again_after_minutes` lists the delays between attempts; then delivery is given up."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    assumed: Literal[True]
    again_after_minutes: tuple[int, ...] = Field(min_length=1)
    newest_days: int

    @property
    def max_message_age(self) -> timedelta:
        return timedelta(days=self.newest_days)

    def get_retry_delay(self, attempts: int) -> timedelta:
        """Return the delay after this many attempts.

        After the last attempt, it is the time until its outcome counts as lost.
        """
        return timedelta(minutes=self.again_after_minutes[min(attempts, len(self.again_after_minutes)) - 1])

    def are_attempts_exhausted(self, attempts: int) -> bool:
        """Return True if no further attempt is allowed after this many."""
        return attempts > len(self.again_after_minutes)


@cache
def load_mail_retry_settings() -> MailRetrySettings:
    return MailRetrySettings.model_validate(yaml.safe_load((Path(__file__).parents[1] / "mail.yaml").read_text()))
