"""Request models for commands on state bodies."""

import re
from typing import Annotated

from pydantic import AfterValidator, Field

from services.scoring.body.domain import StateBodyKind
from services.scoring.refusals import TextHasUnprintableCharacters
from services.scoring.sheet.facts import ShortText
from shared.contracts.schema_names import published_as
from shared.identity.number import TWELVE_DIGITS_PATTERN, parse_bin
from shared.web.commands import Command

BusinessIdNumber = Annotated[
    str,
    AfterValidator(parse_bin),
    Field(json_schema_extra={"pattern": TWELVE_DIGITS_PATTERN}, examples=["990140000384"]),
]
PRINTABLE_TEXT_PATTERN = re.compile("[ -~\u00a0-\u017f\u0400-\u052f\u2010-\u2027\u2116]*")
"""Characters that the documents' font can print: Latin and Cyrillic letters, digits and punctuation."""


def validate_printable_text(name: str) -> str:
    """Raise TextHasUnprintableCharacters if the text has a character that the font of the PDF documents lacks.

    A state body's name is signed and printed on its evaluation sheet.
    """
    if not PRINTABLE_TEXT_PATTERN.fullmatch(name):
        raise TextHasUnprintableCharacters
    return name


PrintableText = Annotated[ShortText, AfterValidator(validate_printable_text)]


@published_as("GivenNames")
class StateBodyNameTranslations(Command):
    """A state body's official name in Kazakh and Russian, and optionally in English, each on one line."""

    kk: PrintableText
    ru: PrintableText
    en: PrintableText | None = Field(None, description="Defaults to the Russian name")


@published_as("RegisterBody")
class RegisterStateBody(Command):
    """Request to register a state body for evaluation, or to update its name and kind."""

    bin: BusinessIdNumber
    name: StateBodyNameTranslations
    kind: StateBodyKind
    must_be_new: bool = Field(True, description="Send false to rename a body that has this BIN")
