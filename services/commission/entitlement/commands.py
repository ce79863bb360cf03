"""What commands on budgets and on what is granted bring."""

from decimal import Decimal
from typing import Annotated

from pydantic import AfterValidator, BeforeValidator, Field

from shared.identity.number import DIGITS, parse_iin
from shared.web.commands import NO_THOUSANDS, Command, Day, Text


def _with_a_point(written: object) -> object:
    """21,5 is 21.5: the acts themselves print it so."""
    return written.replace(",", ".") if isinstance(written, str) else written


Count = Annotated[
    Decimal, BeforeValidator(_with_a_point), Field(gt=0, max_digits=12, decimal_places=2, examples=["60"]), NO_THOUSANDS
]
Tenge = Annotated[Decimal, Field(ge=0, max_digits=17, decimal_places=2, examples=["4000000.00"]), NO_THOUSANDS]


class SetBudget(Command):
    """How much a provider can give in the year, as approved."""

    amount: Tenge


Ground = Annotated[str, Field(max_length=64, examples=["moved-away"])]
Number = Annotated[
    str,
    AfterValidator(parse_iin),
    Field(description="IIN or BIN", examples=["900101300017"], json_schema_extra={"pattern": DIGITS}),
]


class RecordPayment(Command):
    """All that is due by now was paid."""


class RecordSentBack(Command):
    """The bank sent a payment back; `month`: for which it was."""

    month: Day
    reason: Text


class StopPayments(Command):
    """`ground`: a code of the procedure's data; `since`: the day on which it arose."""

    ground: Ground
    since: Day


class ResumePayments(Command):
    """The earliest stop on this `ground` was a mistake."""

    ground: Ground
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
