"""Money as the cabinet tells it: what a household earns, and what was granted."""

from datetime import date

from pydantic import AwareDatetime, BaseModel, Field


class IncomeShown(BaseModel):
    """The household's income in a month and by head, in tenge, and what it may be at most: so many per cent of a figure."""

    members: int
    months: int
    per_head: str | None = Field(description="Absent once it was erased", examples=["11400.00"])
    at_most: str = Field(examples=["12818.40"])
    percent: int
    of: str
    figure: str
    source: str


class Gives(BaseModel):
    """What, how much, and how that was worked out where the act counts by a figure of the year. A right has no sum, but a `last`
    day; `renew`: from when on it can be applied for again."""

    what: str = Field(examples=["Трудная жизненная ситуация"])
    sum: str | None = Field(None, examples=["118 920 тенге"])
    reckoning: str | None = Field(None, examples=["60 МРП × 1 982 тенге, подпункт 11) пункта 9"])
    months: str | None = Field(
        None, description="Where it is paid again and again", examples=["январь 2016 – декабрь 2016"]
    )
    limit: str | None = Field(None, description="Why it isn't more")
    last: str | None = Field(None, examples=["25 марта 2027 г."])
    renew: str | None = Field(None, examples=["24 февраля 2027 г."])


class Payment(BaseModel):
    """Paid, or sent `back` by the bank."""

    at: AwareDatetime
    sum: str = Field(examples=["46449.90"])
    back: bool
    months: list[date]


class Stopped(BaseModel):
    """From `since` on: of money the first day of a month."""

    title: str
    since: date


class Given(BaseModel):
    """What was granted; `goods`: what is given for the money. `owed`: what was `overpaid` and isn't `returned`
    yet, in tenge."""

    gives: Gives
    goods: str | None
    payments: list[Payment]
    stopped: Stopped | None
    overpaid: str = Field(examples=["92899.80"])
    returned: str = Field(examples=["50000.00"])
    owed: str = Field(examples=["42899.80"])


class PeopleShown(BaseModel):
    """The people on a list: what each is given for which day, how many were proposed, struck and paid, and what that came to in
    tenge."""

    what: str
    day: date
    proposed: int
    struck: int
    paid: int | None
    sum: str | None = Field(examples=["12704790.00"])
