"""What commands on a list of people bring, beside its table."""

from pydantic import Field

from services.intake.account.commands import IinOrBin
from shared.web.commands import Command


class StrikePerson(Command):
    """`ground`: a code of the procedure's data, by which this person gets nothing."""

    number: IinOrBin
    ground: str = Field(max_length=64, examples=["death"])
