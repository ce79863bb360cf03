"""Request schemas of the commands that record or cancel a reason to stop a person's benefits, such as death."""

from typing import Literal

from pydantic import Field

from services.commission.benefits.entitlement.commands import PaymentStopReasonCode
from shared.contracts.schema_names import published_as
from shared.web.commands import Command, NonEmptyInputText, PlausibleDate
from shared.web.person_fields import IinOrBin


@published_as("TellCircumstance")
class RecordReasonToStopBenefits(Command):
    """Records a reason to stop a person's benefits, such as death or moving away.

    `ground`: the code of one of the service provider's reasons to stop benefits; `since`: the day on which it arose.
    """

    number: IinOrBin
    ground: PaymentStopReasonCode
    since: PlausibleDate


@published_as("LiftCircumstance")
class CancelReasonToStopBenefits(Command):
    """Cancels a recorded reason to stop a person's benefits, because it was a mistake or no longer applies."""

    number: IinOrBin
    ground: PaymentStopReasonCode
    why: Literal["mistaken", "no-longer-so"] = Field(description="Stopped payments resume only after a mistake")
    reason: NonEmptyInputText
