"""Request bodies of the commands that record or lift a circumstance of a benefit recipient."""

from typing import Literal

from pydantic import Field

from services.commission.entitlement.commands import IinOrBin, PaymentStopReasonCode
from shared.web.commands import Command, NonEmptyInputText, PlausibleDate


class TellCircumstance(Command):
    """Records a circumstance of a person.

    `ground`: one of the provider's grounds for stopping benefits; `since`: the day it arose.
    """

    number: IinOrBin
    ground: PaymentStopReasonCode
    since: PlausibleDate


class LiftCircumstance(Command):
    number: IinOrBin
    ground: PaymentStopReasonCode
    why: Literal["mistaken", "no-longer-so"] = Field(description="Stopped payments resume only after a mistake")
    reason: NonEmptyInputText
