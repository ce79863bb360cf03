"""The limit on the money that an applicant may request and a commission may grant (the YAML key `asks`)."""

from datetime import date
from decimal import Decimal
from typing import Annotated, Self

from pydantic import Field, model_validator

from shared.procedure.amounts import MULTIPLIER_VALIDATOR, TENGE_AMOUNT_VALIDATOR
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE, StatedAmount
from shared.procedure.figures import OperatorEnteredReferenceAmounts, get_reference_amount, round_to_tiyn
from shared.texts.sentences import translate_message


class RequestedSumCeiling(StatedAmount):
    """The most that an applicant may request: in monthly calculation indices (`mci`), in `tenge`, or as an `amount`."""

    mci: Annotated[Decimal | None, MULTIPLIER_VALIDATOR] = Field(None, gt=0, lt=10**9)
    tenge: Annotated[Decimal | None, TENGE_AMOUNT_VALIDATOR] = Field(None, gt=0, decimal_places=2)

    @model_validator(mode="after")
    def check_amount_is_in_either_mci_or_tenge(self) -> Self:
        if self.stated_amounts != 1:
            raise ValueError(
                translate_message("state the ceiling either in mci or in tenge, or write its formula in amount")
            )
        return self

    def to_tenge(self, day: date, entered: OperatorEnteredReferenceAmounts | None = None) -> Decimal:
        """Return the most that an applicant may request on this day, in tenge. Raises ReferenceAmountNotSet."""
        if self.mci is None:
            assert self.tenge
            return round_to_tiyn(self.tenge)
        return round_to_tiyn(self.mci * get_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, entered).tenge)
