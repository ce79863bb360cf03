"""The fee that an applicant pays for a public service before applying (the YAML key `fee`)."""

from datetime import date
from decimal import Decimal
from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from shared.procedure.amounts import MULTIPLIER_VALIDATOR, TENGE_AMOUNT_VALIDATOR
from shared.procedure.basics import Code
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE, StatedAmount
from shared.procedure.figures import OperatorEnteredReferenceAmounts, find_reference_amount, round_to_tiyn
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
        if self.stated_amounts != 1:
            raise ValueError(
                translate_message("state the fee either in mci or in tenge, or write its formula in amount")
            )
        return self

    def find_fee_in_tenge(self, day: date, entered: OperatorEnteredReferenceAmounts) -> Decimal | None:
        """Return the fee in tenge on this day.

        Return None if the fee is stated in monthly calculation indices and the index for that day is not known yet.
        """
        if self.mci is None:
            return self.tenge
        index = find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, entered)
        return round_to_tiyn(self.mci * index.tenge) if index else None
