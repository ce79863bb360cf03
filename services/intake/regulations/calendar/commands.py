"""The request that amends a working calendar."""

from pydantic import Field

from shared.web.commands import Command, InputDate, ShortInputLine

MAX_DAYS_IN_AMENDMENT = 30


class AmendCalendar(Command):
    """Move days off, confirm a year against the official calendar, or both."""

    days_off: tuple[InputDate, ...] = Field((), max_length=MAX_DAYS_IN_AMENDMENT, description="They become days off")
    working_days: tuple[InputDate, ...] = Field(
        (), max_length=MAX_DAYS_IN_AMENDMENT, description="They become working days"
    )
    confirmed_year: int | None = Field(None, ge=2000, le=2098, description="Its deadlines are no longer provisional")
    source: ShortInputLine = Field(
        min_length=1, description="The act or official calendar. Explanations of deadlines quote it"
    )
