"""Calls for applications: when a procedure takes them, where it takes them only then."""

from datetime import datetime
from typing import Self
from zoneinfo import ZoneInfo

from pydantic import field_validator, model_validator

from shared.procedure.basics import Code, RegulationModel, Sourced
from shared.texts.sentences import translate


class Call(RegulationModel):
    """One call, from its opening until just before its close; local time of the act's zone, without an offset."""

    code: Code
    opens: datetime
    closes: datetime

    @field_validator("opens", "closes")
    @classmethod
    def check_is_local_time(cls, value: datetime) -> datetime:
        if value.tzinfo is not None:
            raise ValueError(translate("write the local time of the act's zone, without an offset"))
        return value

    @model_validator(mode="after")
    def check_closes_after_opening(self) -> Self:
        if self.closes <= self.opens:
            raise ValueError(translate("a call must close after it opens"))
        return self


class Calls(Sourced):
    """The calls of a procedure that takes applications only during one; none as long as none was announced."""

    announced: tuple[Call, ...]

    @model_validator(mode="after")
    def check_ordered_without_overlap(self) -> Self:
        if any(
            later.opens < earlier.closes for earlier, later in zip(self.announced, self.announced[1:], strict=False)
        ):
            raise ValueError(translate("calls must be in chronological order and must not overlap"))
        return self

    def find_open(self, moment: datetime, zone: str) -> Call | None:
        """The call that is open at this instant."""
        return self.find_open_at_local_time(_to_local_time(moment, zone))

    def find_open_at_local_time(self, local: datetime) -> Call | None:
        """The call that is open at this local time of the act's zone."""
        return next((c for c in self.announced if c.opens <= local < c.closes), None)

    def find_next(self, moment: datetime, zone: str) -> Call | None:
        """The next call to open after this instant."""
        local = _to_local_time(moment, zone)
        return next((c for c in self.announced if c.opens > local), None)


def local_time_to_instant(local: datetime, zone: str) -> datetime:
    """A call's opening or close as an instant."""
    return local.replace(tzinfo=ZoneInfo(zone))


def _to_local_time(moment: datetime, zone: str) -> datetime:
    return moment.astimezone(ZoneInfo(zone)).replace(tzinfo=None)
