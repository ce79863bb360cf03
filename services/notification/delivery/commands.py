"""Request bodies about the delivery of notices."""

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


class KeepEarlyDecision(Command):
    """Record why a decision stands that was made before the applicant's time had run from the notice's delivery."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"reason": "She was heard in person on 10 March"}]})

    reason: ShortInputLine
