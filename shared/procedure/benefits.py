"""What a decision can give: money counted by a figure of the year, once or month by month, or a right for a time; and when it
stops."""

from calendar import monthrange
from datetime import datetime
from decimal import Decimal
from typing import Literal, Self
from zoneinfo import ZoneInfo

from pydantic import Field, model_validator

from shared.calendar.term import Term
from shared.contracts.schema_names import published_as
from shared.procedure.basics import MONTH_DAY_PATTERN, Code, Names, RegulationModel, Sourced
from shared.texts.sentences import translate

NON_LEAP_YEAR = 2015
MCI = "mci"
"""The monthly calculation index, in which acts count."""
EVENT_DATE_FIELD = "happened_on"
"""The field of a procedure's form that `within` counts from: 15.11.2015."""
PAYMENT_INTERVAL_MONTHS = {"month": 1, "quarter": 3, "half-year": 6}
"""From one payment to the next, in months."""


class Threshold(RegulationModel):
    """So many per cent of a figure of the year."""

    percent: int = Field(ge=1, le=1000)
    of: Code


class Means(Sourced):
    """How the household's income is judged: by the month and head, over so many months, against a threshold."""

    months: int = Field(ge=1, le=12)
    at_most: Threshold


@published_as("shared__procedure__gives__Stop")
class Stop(Sourced):
    """Why something that is given month by month ends before its time. `for_good`: it can't be over, as a death: so it
    stops all that the person has, what is applied for later too."""

    code: Code
    title: Names
    for_good: bool = False


class What(Sourced):
    """One thing that can be given, in MCI or in tenge. `up_to`: whoever decides says how much of it; `every`: again and again, so
    many `times`, or to the end of the budget's year; `family`: it is given to the household as a whole. `within`: how soon after
    the event one has to apply. `day`: month and day for which everybody on a list gets it. In the place of money it may be a
    right that is `valid` for a time; `renew`: in so many of its last days one can apply for it again."""

    code: Code
    title: Names
    mci: Decimal | None = Field(None, gt=0)
    tenge: Decimal | None = Field(None, gt=0, decimal_places=2)
    valid: Term | None = None
    renew: Term | None = None
    up_to: bool = False
    every: Literal["month", "quarter", "half-year"] | None = None
    times: int | None = Field(None, ge=1, le=60)
    family: bool = False
    within: Term | None = None
    day: str | None = Field(None, pattern=MONTH_DAY_PATTERN)

    @model_validator(mode="after")
    def check_fields_are_consistent(self) -> Self:
        if [self.mci, self.tenge, self.valid].count(None) != 2:
            raise ValueError(translate("state the amount, in mci or in tenge; or, for a right, how long it is valid"))
        if self.valid and (self.up_to or self.every or self.day):
            raise ValueError(translate("a right has no amount: leave out up_to, every and day"))
        if self.valid and not (self.valid.months or self.valid.days):
            raise ValueError(translate("state in months or days how long it is valid"))
        if self.renew and not (self.valid and self.renew.days):
            raise ValueError(translate("renew is for a right that is valid for a time, and counts in days"))
        if self.day and int(self.day[3:]) > monthrange(NON_LEAP_YEAR, int(self.day[:2]))[1]:
            raise ValueError(
                translate("{day} does not occur in every year; write month and day, as 05-09", day=self.day)
            )
        if self.times and not self.every:
            raise ValueError(translate("also state how often: every month, quarter or half-year"))
        return self

    @property
    def max_amount(self) -> Decimal:
        return self.mci or self.tenge or Decimal(1)


class Gives(RegulationModel):
    """`once_a_year`: nobody is given the same twice in a calendar year; `budget`: all of it lies within the provider's budget of
    the year; `in_kind`: goods may be given for the money; `recovery`: what was overpaid comes back."""

    what: tuple[What, ...] = Field(min_length=1)
    once_a_year: Sourced | None = None
    budget: Sourced | None = None
    in_kind: Sourced | None = None
    stops: tuple[Stop, ...] = ()
    recovery: Sourced | None = None

    def find_benefit(self, code: str | None) -> What | None:
        return next((benefit for benefit in self.what if benefit.code == code), None)

    def find_stop_ground(self, code: str) -> Stop | None:
        return next((stop for stop in self.stops if stop.code == code), None)

    def get_benefit(self, code: str) -> What:
        """That which was proposed or given by this data itself."""
        benefit = self.find_benefit(code)
        assert benefit, f"{code} was never among what is given here"
        return benefit


def parse_event_date(text: str, zone: ZoneInfo) -> datetime | None:
    """What a form's `happened_on` says; None for what is no day of any calendar."""
    try:
        return datetime.strptime(text, "%d.%m.%Y").replace(tzinfo=zone)
    except ValueError:
        return None
