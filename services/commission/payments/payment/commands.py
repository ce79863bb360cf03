"""Request bodies of the commands that create a pay list, and that confirm or reject another official's command."""

from typing import Annotated

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.web.commands import Command, NonEmptyInputText

MAX_PAY_LIST_LINES = 1000
"""The maximum number of lines on a pay list, because a pay list is written in one commit."""


@published_as("DrawPayList")
class CreateBankPayList(Command):
    """Creates a list of payees for the bank, which pays everything that is due by today.

    `most` is the maximum number of people on the list. The others go on the next list.
    """

    most: int = Field(MAX_PAY_LIST_LINES, ge=1, le=MAX_PAY_LIST_LINES)


class ConfirmRequest(Command):
    """Confirms a command that another official sent and that waits for confirmation. That command then takes effect."""

    reference: Annotated[NonEmptyInputText, Field(max_length=200)] | None = Field(
        None, description="The number and date of the bank's document. Needed for a returned payment"
    )


class RejectRequest(Command):
    """Rejects a command that waits for confirmation. Its author may withdraw it in the same way."""

    reason: NonEmptyInputText
