"""Request schemas of the operator's commands that manage commissions and councils."""

from datetime import date
from uuid import UUID

from pydantic import Field

from services.commission.body.domain import Seat
from shared.procedure.format import Code
from shared.web.commands import Command, NonEmptyInputText


class FormBody(Command):
    """Creates a commission or council for a service provider."""

    kind: Code = Field(examples=["competition-commission"])
    provider: Code = Field(examples=["karaganda-region"])


class Appoint(Command):
    """Appoints a person to a position in a commission or council."""

    account: UUID
    seat: Seat
    since: date = Field(description="First day in the seat", examples=["2019-11-01"])
    name: NonEmptyInputText | None = Field(
        None,
        description="The name to show beside the protocol; defaults to the name on the account",
        examples=["А. Сериков"],
    )


class Relieve(Command):
    """Removes a person from a position in a commission or council."""

    account: UUID
    seat: Seat
    until: date = Field(description="First day without the seat", examples=["2020-01-01"])
