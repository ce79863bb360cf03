"""The responses about a calendar's year, and about what a new year lacks."""

from datetime import date, datetime

from pydantic import BaseModel, Field


class CalendarDayResponse(BaseModel):
    """A day that is not an ordinary working day or an ordinary weekend."""

    day: date
    is_working: bool
    title: str | None = Field(description="The holiday that it stands for, or the source of its correction")


class CalendarAmendmentResponse(BaseModel):
    """What an operator entered."""

    at: datetime
    days_off: list[date]
    working_days: list[date]
    confirmed_year: int | None
    source: str


class CalendarYearResponse(BaseModel):
    """One year of a working calendar, with all amendments applied."""

    name: str
    year: int
    confirmed_by: str | None = Field(description="The source against which the whole year was checked")
    days_off: list[date]
    special_days: list[CalendarDayResponse]
    amendments: list[CalendarAmendmentResponse] = Field(description="Those that concern this year, oldest first")
    overridden_days: list[date] = Field(
        description="A calendar file corrects these days, but an amendment overrules it"
    )


class YearFigureResponse(BaseModel):
    """A reference amount that an act needs in the year."""

    code: str = Field(examples=["mci"])
    title: str
    procedure: str = Field(description="A procedure that offers the command `set-figure` for it")
    provider_title: str
    since: date = Field(description="The year's first day on which the act is in force")
    tenge: str | None = Field(description="Null until it is entered")


class YearCalendarResponse(BaseModel):
    """A calendar that an act uses in the year."""

    name: str
    is_confirmed: bool


class YearRulesResponse(BaseModel):
    """What the acts that are in force in a year need from the operator."""

    figures: list[YearFigureResponse]
    calendars: list[YearCalendarResponse]
