"""Request bodies for removing a scan attached by mistake, and for annulling a case registered for the wrong person."""

from typing import Annotated

from pydantic import BeforeValidator, Field

from shared.texts.pasted import trim_invisible_characters_at_ends
from shared.web.commands import Command, NonEmptyInputText

MistakeReason = Annotated[
    NonEmptyInputText,
    Field(max_length=1000, examples=["It is the previous visitor's."]),
    BeforeValidator(trim_invisible_characters_at_ends),
]


class RemoveWrongScan(Command):
    """Remove a file that was attached by mistake, such as another person's identity card."""

    reason: MistakeReason


class AnnulRegistration(Command):
    """Annul a case that was registered under the wrong IIN or BIN."""

    reason: MistakeReason
