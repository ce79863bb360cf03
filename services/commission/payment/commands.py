"""The request body of the command that creates a pay list."""

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.web.commands import Command

MAX_PAY_LIST_LINES = 1000
"""The maximum number of lines on a pay list, because a pay list is written in one commit."""


@published_as("DrawPayList")
class CreateBankPayList(Command):
    """Creates a list of payees for the bank, which pays everything that is due by today.

    `most` is the maximum number of people on the list. The others go on the next list.
    """

    most: int = Field(MAX_PAY_LIST_LINES, ge=1, le=MAX_PAY_LIST_LINES)
