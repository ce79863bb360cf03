"""What commands on budgets and on what is granted bring."""

from decimal import Decimal
from typing import Annotated

from pydantic import AfterValidator, BeforeValidator, Field

from shared.identity.number import TWELVE_DIGITS_PATTERN, parse_iin
from shared.web.commands import REJECT_THOUSANDS_SEPARATORS, Command, Day, Text


def _normalize_decimal_comma(value: object) -> object:
    """21,5 is 21.5: the acts themselves print it so."""
    return value.replace(",", ".") if isinstance(value, str) else value


Count = Annotated[
    Decimal,
    BeforeValidator(_normalize_decimal_comma),
    Field(gt=0, max_digits=12, decimal_places=2, examples=["60"]),
    REJECT_THOUSANDS_SEPARATORS,
]
Tenge = Annotated[
    Decimal, Field(ge=0, max_digits=17, decimal_places=2, examples=["4000000.00"]), REJECT_THOUSANDS_SEPARATORS
]


class SetBudget(Command):
    """How much a provider can give in the year, as approved."""

    amount: Tenge


GroundCode = Annotated[str, Field(max_length=64, examples=["moved-away"])]
IinOrBin = Annotated[
    str,
    AfterValidator(parse_iin),
    Field(description="IIN or BIN", examples=["900101300017"], json_schema_extra={"pattern": TWELVE_DIGITS_PATTERN}),
]


class RecordPayment(Command):
    """All that is due by now was paid."""


class RecordSentBack(Command):
    """The bank sent a payment back; `month`: for which it was."""

    month: Day
    reason: Text


class StopPayments(Command):
    """`ground`: a code of the procedure's data; `since`: the day on which it arose."""

    ground: GroundCode
    since: Day


class ResumePayments(Command):
    """The earliest stop on this `ground` was a mistake."""

    ground: GroundCode
    reason: Text


class NameAccount(Command):
    """Into which the recipient is paid."""

    iban: str = Field(max_length=64, examples=["KZ86125KZT5004100100"])


class RecordReturn(Command):
    """What was overpaid came back, all of it or a part."""

    sum: Annotated[Tenge, Field(gt=0)]


class UndoReturn(Command):
    """The return that was recorded last was a slip."""

    reason: Text
