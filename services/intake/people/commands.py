"""The request body of the command that strikes a person from a list."""

from pydantic import Field

from services.intake.account.commands import IinOrBin
from shared.web.commands import Command


class StrikePerson(Command):
    """Strike a person from the list. `ground` is the code of the procedure's reason for giving them nothing."""

    number: IinOrBin
    ground: str = Field(max_length=64, examples=["death"])
