"""Request schemas of the operator's commands that manage commissions and councils."""

from typing import Annotated, Literal
from uuid import UUID

from pydantic import AfterValidator, Field, WithJsonSchema

from services.commission.body.domain import DecidingBodySeat
from shared.contracts.schema_names import published_as
from shared.identity.number import TWELVE_DIGITS_PATTERN, parse_iin
from shared.procedure.format import Code
from shared.web.commands import Command, InputDate
from shared.web.printed_text import PrintedText


@published_as("FormBody")
class CreateDecidingBody(Command):
    """Creates a commission or council for a service provider."""

    kind: Code = Field(examples=["competition-commission"])
    provider: Code = Field(examples=["karaganda-region"])


@published_as("Appoint")
class AppointToDecidingBody(Command):
    """Appoints a person to a position in a commission or council."""

    account: UUID
    seat: DecidingBodySeat
    since: InputDate = Field(description="First day in the seat", examples=["2019-11-01"])
    name: PrintedText | None = Field(
        None,
        description="The name to show beside the protocol; defaults to the name on the account",
        examples=["А. Сериков"],
    )


class AppointMemberWithoutAccount(Command):
    """Appoints a commission member who has no account. The secretary records that member's votes and paper signatures."""

    name: Annotated[PrintedText, Field(max_length=200)] = Field(examples=["А. Сериков"])
    seat: Literal[DecidingBodySeat.MEMBER, DecidingBodySeat.CHAIR, DecidingBodySeat.DEPUTY]
    since: InputDate = Field(description="First day in the seat", examples=["2019-11-01"])
    iin: (
        Annotated[str, AfterValidator(parse_iin), WithJsonSchema({"type": "string", "pattern": TWELVE_DIGITS_PATTERN})]
        | None
    ) = Field(None, description="With it, the member is recused from their own cases automatically")


@published_as("Relieve")
class RemoveFromDecidingBody(Command):
    """Removes a person from a position in a commission or council."""

    account: UUID
    seat: DecidingBodySeat
    until: InputDate = Field(description="First day without the seat", examples=["2020-01-01"])
