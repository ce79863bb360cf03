"""Request bodies of the commands that demand a part of a grant back."""

from decimal import Decimal
from typing import Annotated

from pydantic import Field

from shared.web.commands import PARSE_TENGE, Command, PlausibleDate, Signature
from shared.web.hearing_routes import ObjectionAnswers
from shared.web.printed_text import PrintedText

DemandedSum = Annotated[Decimal, Field(gt=0, max_digits=17, decimal_places=2, examples=["600000.00"]), PARSE_TENGE]


class AnnounceDemand(Command):
    """Tell the recipient that `sum` is going to be demanded back, or that a benefit is going to be stopped for a breach."""

    sum: DemandedSum | None = None
    stop_since: PlausibleDate | None = Field(None, description="The day of the breach, if the obligation has a `stop`")
    reasons: PrintedText
    obligation: str | None = Field(
        None, max_length=64, description="The obligation that is breached or overdue, if any"
    )


class DemandRepayment(Command):
    """Make the announced demand after its hearing. The recipient reads `reasons` and `answers`."""

    sum: DemandedSum | None = Field(None, description="Defaults to the most that the announcement still allows")
    reasons: PrintedText
    answers: ObjectionAnswers = Field({})
    signature: Signature | None = None


class WithdrawDemand(Command):
    """Take a mistaken demand back. The recipient reads `reason`."""

    reason: PrintedText
