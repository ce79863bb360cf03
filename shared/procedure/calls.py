"""Calls for applications: the periods in which a competitive procedure accepts applications."""

from datetime import datetime
from decimal import Decimal
from typing import Annotated, Self
from zoneinfo import ZoneInfo

from pydantic import Field, WithJsonSchema, field_validator, model_validator

from shared.contracts.schema_names import published_as
from shared.procedure.amounts import TENGE_AMOUNT_VALIDATOR
from shared.procedure.basics import Code, RegulationModel, RuleWithLegalSource
from shared.texts.sentences import translate_message

LocalDateTime = Annotated[
    datetime,
    WithJsonSchema({"type": "string", "examples": ["2019-11-25T09:00:00"]}, mode="validation"),
    WithJsonSchema({"type": "string", "format": "date-time-local"}, mode="serialization"),
]
"""A date and time without an offset. The JSON Schema format `date-time` would require one."""


class Call(RegulationModel):
    """One call for applications, open from `opens` until just before `closes`.

    Both are local times in the act's time zone, without an offset. `tenge` is the money that the call's winners
    share.
    """

    code: Code
    opens: LocalDateTime
    closes: LocalDateTime
    tenge: Annotated[Decimal | None, TENGE_AMOUNT_VALIDATOR] = Field(None, gt=0, decimal_places=2)

    @field_validator("opens", "closes")
    @classmethod
    def check_is_local_time(cls, value: datetime) -> datetime:
        if value.tzinfo is not None:
            raise ValueError(translate_message("write the local time of the act's zone, without an offset"))
        return value

    @model_validator(mode="after")
    def check_closing_time_after_opening_time(self) -> Self:
        if self.closes <= self.opens:
            raise ValueError(translate_message("a call must close after it opens"))
        return self


@published_as("Calls")
class ApplicationPeriodSchedule(RuleWithLegalSource):
    """The calls for applications of a procedure that accepts applications only in announced periods.

    Empty until the first period is announced.
    """

    announced: tuple[Call, ...]

    @model_validator(mode="after")
    def check_periods_ordered_without_overlap(self) -> Self:
        if any(
            later.opens < earlier.closes for earlier, later in zip(self.announced, self.announced[1:], strict=False)
        ):
            raise ValueError(translate_message("calls must be in chronological order and must not overlap"))
        return self

    def find_open_application_period(self, moment: datetime, zone: str) -> Call | None:
        """Return the call for applications that is open at this instant, if any."""
        return self.find_application_period_at_local_time(_to_local_time(moment, zone))

    def find_application_period_at_local_time(self, local: datetime) -> Call | None:
        """Return the call for applications that is open at this local time in the legal act's time zone, if any."""
        return next((c for c in self.announced if c.opens <= local < c.closes), None)

    def find_next_application_period(self, moment: datetime, zone: str) -> Call | None:
        """Return the first call for applications that opens after this instant, if any."""
        local = _to_local_time(moment, zone)
        return next((c for c in self.announced if c.opens > local), None)


def local_time_to_instant(local: datetime, zone: str) -> datetime:
    """Attach the legal act's time zone to the local time at which a call for applications opens or closes."""
    return local.replace(tzinfo=ZoneInfo(zone))


def _to_local_time(moment: datetime, zone: str) -> datetime:
    return moment.astimezone(ZoneInfo(zone)).replace(tzinfo=None)
