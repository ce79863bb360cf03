"""What commands on a person's circumstances bring."""

from typing import Literal

from pydantic import Field

from services.commission.entitlement.commands import GroundCode, IinOrBin
from shared.web.commands import Command, Day, Text


class TellCircumstance(Command):
    """`ground`: one on which a procedure of the provider stops what it gives; `since`: the day on which it arose."""

    number: IinOrBin
    ground: GroundCode
    since: Day


class LiftCircumstance(Command):
    number: IinOrBin
    ground: GroundCode
    why: Literal["mistaken", "no-longer-so"] = Field(description="Only after a mistake what was stopped goes on")
    reason: Text
