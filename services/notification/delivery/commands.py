"""The request body of the command that records a hand-over."""

from pydantic import ConfigDict, Field

from shared.contracts.delivery import HandOverWay
from shared.web.commands import Command, PlausibleDate, ShortInputLine


class RecordHandOver(Command):
    """Record how and on which day a notice reached the applicant, or why it could not."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"way": "in-person"}]})

    way: HandOverWay = Field(description="`retracted` says that it was not delivered after all")
    on: PlausibleDate | None = Field(None, description="For a letter, the day of its receipt. Default: today")
    note: ShortInputLine | None = Field(None, description="Required for `refused`, `not-found` and a correction")
    is_correction: bool = Field(False, description="Replace an earlier record. One of `not-found` needs no correction")
