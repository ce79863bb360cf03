"""Request field types for texts that an official writes into a document. They reject unprintable characters.

An applicant's own words and name are never checked in this way, because they must not block a case.
"""

from typing import Annotated

from pydantic import AfterValidator
from pydantic_core import PydanticKnownError

from shared.documents.fonts import describe_unprintable_characters
from shared.refusal import Refused
from shared.texts.pasted import remove_invisible_characters
from shared.web.commands import NonEmptyInputText


class UnprintableSigns(Refused, ValueError):
    """A text for a document contains characters that none of the fonts can print.

    It is a ValueError, so that validation names the field.
    """

    status = 422
    param_names = ("signs",)


def require_printable_text(text: str) -> str:
    """Return the text unchanged. Raise UnprintableSigns if it has characters that the document fonts cannot print."""
    if signs := describe_unprintable_characters(text):
        raise UnprintableSigns(signs=signs)
    return text


def _require_visible_text(text: str) -> str:
    """Reject a text that consists only of invisible characters, as if it were empty."""
    if not remove_invisible_characters(text).strip():
        raise PydanticKnownError("string_too_short", {"min_length": 1})
    return text


PRINTABLE_TEXT_VALIDATOR = AfterValidator(require_printable_text)
VisibleText = Annotated[NonEmptyInputText, AfterValidator(_require_visible_text)]
PrintedText = Annotated[VisibleText, PRINTABLE_TEXT_VALIDATOR]
