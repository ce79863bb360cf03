"""The fee that an applicant pays for a public service before applying (the YAML key `fee`)."""

from decimal import Decimal
from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from shared.procedure.amounts import MULTIPLIER_VALIDATOR, TENGE_AMOUNT_VALIDATOR
from shared.procedure.basics import Code
from shared.procedure.benefits import StatedAmount
from shared.texts.sentences import translate_message


class ServiceFee(StatedAmount):
    """The fee for the service: in monthly calculation indices (`mci`), in `tenge`, or as an expression (`amount`).

    - `mci`: indices are converted to tenge on the day that the application is received.
    - `ground`: the code of the entry in `refusal_grounds` for an unpaid application. Give that entry its own paragraph.
    - `refuses`: the ways of filing for which the payment gateway's "not paid" refuses the application automatically.
      For the others, the official who checks the application decides.
    """

    mci: Annotated[Decimal | None, MULTIPLIER_VALIDATOR] = Field(None, gt=0, lt=10**9)
    tenge: Annotated[Decimal | None, TENGE_AMOUNT_VALIDATOR] = Field(None, gt=0, lt=10**12, decimal_places=2)
    ground: Code
    refuses: tuple[Literal["paper", "portal"], ...] = ("paper", "portal")

    @model_validator(mode="after")
    def check_amount_is_in_either_mci_or_tenge(self) -> Self:
        if self.count_stated_amounts() != 1:
            raise ValueError(
                translate_message("state the fee either in mci or in tenge, or write its formula in amount")
            )
        return self
