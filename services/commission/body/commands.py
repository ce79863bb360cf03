"""Request bodies of the operator's commands on deciding bodies."""

from datetime import date
from uuid import UUID

from pydantic import Field

from services.commission.body.domain import Seat
from shared.procedure.format import Code
from shared.web.commands import Command, NonEmptyInputText


class FormBody(Command):
    kind: Code = Field(examples=["competition-commission"])
    provider: Code = Field(examples=["karaganda-region"])


class Appoint(Command):
    account: UUID
    seat: Seat
    since: date = Field(description="First day in the seat", examples=["2019-11-01"])
    name: NonEmptyInputText | None = Field(
        None,
        description="The name to show beside the protocol; defaults to the name on the account",
        examples=["А. Сериков"],
    )


class Relieve(Command):
    account: UUID
    seat: Seat
    until: date = Field(description="First day without the seat", examples=["2020-01-01"])
