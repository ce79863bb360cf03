"""The request body of the command that excludes a person from a list of benefit recipients."""

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.web.commands import Command
from shared.web.person_fields import IinOrBin


@published_as("StrikePerson")
class ExcludeBenefitRecipient(Command):
    """Request to exclude a person from a list of benefit recipients.

    `ground` is the code of the legal ground for refusing them the benefit.
    """

    number: IinOrBin
    ground: str = Field(max_length=64, examples=["death"])


class CopyRecipientList(Command):
    """Copy the list of recipients from the earlier case whose decision was cancelled. Exclusions are not copied."""
