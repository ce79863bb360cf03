"""The limit on the money that an applicant may request and a commission may grant (the YAML key `asks`)."""

from decimal import Decimal
from typing import Annotated, Self

from pydantic import Field, model_validator

from shared.procedure.amounts import MULTIPLIER_VALIDATOR, TENGE_AMOUNT_VALIDATOR
from shared.procedure.benefits import StatedAmount
from shared.texts.sentences import translate_message


class RequestedSumCeiling(StatedAmount):
    """The most that an applicant may request: in monthly calculation indices (`mci`), in `tenge`, or as an `amount`."""

    mci: Annotated[Decimal | None, MULTIPLIER_VALIDATOR] = Field(None, gt=0, lt=10**9)
    tenge: Annotated[Decimal | None, TENGE_AMOUNT_VALIDATOR] = Field(None, gt=0, decimal_places=2)

    @model_validator(mode="after")
    def check_amount_is_in_either_mci_or_tenge(self) -> Self:
        if self.count_stated_amounts() != 1:
            raise ValueError(
                translate_message("state the ceiling either in mci or in tenge, or write its formula in amount")
            )
        return self
