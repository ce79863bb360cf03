"""How a state body came to know its evaluation sheet. Its time to object counts from that day."""

from datetime import date
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

DeliveryWay = Literal["email", "paper", "portal"]


class SheetDelivery(BaseModel):
    """The first known delivery of an evaluation sheet to its state body."""

    model_config = ConfigDict(frozen=True)

    way: DeliveryWay = Field(
        description="`email`: the mail server accepted an e-mail to one of the body's users; `paper`: the evaluator "
        "recorded it; `portal`: the body confirmed the receipt, objected or agreed"
    )
    on: date
