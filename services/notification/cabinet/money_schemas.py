"""Response schemas for money in the cabinet: household income, granted benefits and payments."""

from datetime import date

from pydantic import AwareDatetime, BaseModel, Field


class IncomeShown(BaseModel):
    """A household's monthly income per person, in tenge, and its limit (`at_most`): a percentage of a reference
    figure.
    """

    members: int
    months: int
    per_head: str | None = Field(description="Null after the person's data is erased", examples=["11400.00"])
    at_most: str = Field(examples=["12818.40"])
    percent: int
    of: str
    figure: str
    source: str


class Gives(BaseModel):
    """A granted benefit: its name, its amount, and the calculation if the act uses a reference figure.

    A non-monetary right has no sum. It is valid until `last`, and the applicant can apply again from `renew`.
    """

    what: str = Field(examples=["Трудная жизненная ситуация"])
    sum: str | None = Field(None, examples=["118 920 тенге"])
    reckoning: str | None = Field(None, examples=["60 МРП × 1 982 тенге, подпункт 11) пункта 9"])
    months: str | None = Field(
        None, description="The period of a recurring payment", examples=["январь 2016 – декабрь 2016"]
    )
    limit: str | None = Field(None, description="Why the amount is not higher")
    last: str | None = Field(None, examples=["25 марта 2027 г."])
    renew: str | None = Field(None, examples=["24 февраля 2027 г."])


class Payment(BaseModel):
    """One payment of a benefit. `back` is true if this entry records that the bank returned it."""

    at: AwareDatetime
    sum: str = Field(examples=["46449.90"])
    back: bool
    months: list[date]


class Stopped(BaseModel):
    """Why a benefit was stopped, and from which day. For money, `since` is the first day of a month."""

    title: str
    since: date


class Given(BaseModel):
    """A granted benefit with its payments.

    `goods` describes goods provided instead of the money. `owed` is the amount in tenge that was `overpaid` and is not
    yet `returned`.
    """

    gives: Gives
    goods: str | None
    payments: list[Payment]
    stopped: Stopped | None
    overpaid: str = Field(examples=["92899.80"])
    returned: str = Field(examples=["50000.00"])
    owed: str = Field(examples=["42899.80"])


class PeopleShown(BaseModel):
    """A summary of a beneficiary list.

    It states the benefit and its day, how many people were proposed, removed (`struck`) and paid, and the total in
    tenge.
    """

    what: str
    day: date
    proposed: int
    struck: int
    paid: int | None
    sum: str | None = Field(examples=["12704790.00"])
