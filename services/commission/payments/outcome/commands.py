"""The request body with which a treasury reports the outcomes of a payment order's lines."""

from typing import Literal

from pydantic import Field

from shared.web.commands import Command, PlausibleDate, ShortInputLine

MAX_PAYMENT_OUTCOMES_PER_REQUEST = 1000
"""The maximum number of payment order lines in one report by a treasury. A report is written in one commit."""

PaymentOutcome = Literal["paid", "returned"]


class LineOutcome(Command):
    """Whether the payment on one line of a payment order was paid or returned."""

    line: int = Field(ge=1, strict=True, description="The line's number in the order")
    outcome: PaymentOutcome = Field(examples=["paid"])
    on: PlausibleDate = Field(description="The day on which the money was paid or came back", examples=["2020-01-13"])
    reference: ShortInputLine | None = Field(
        None, description="The treasury's number of the transfer", examples=["TR-1"]
    )
    reason: ShortInputLine | None = Field(None, description="Why the money came back", examples=["AC04"])


class ReportOutcomes(Command):
    """Reports whether some lines of a payment order were paid or returned. If one line is refused, none is recorded."""

    lines: list[LineOutcome] = Field(min_length=1, max_length=MAX_PAYMENT_OUTCOMES_PER_REQUEST)
