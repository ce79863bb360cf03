"""What commands about state bodies bring."""

import re
from typing import Annotated

from pydantic import AfterValidator, Field

from services.scoring.body.domain import BodyKind
from services.scoring.refusals import CantBePrinted
from services.scoring.sheet.facts import ShortText
from shared.identity.number import DIGITS, parse_bin
from shared.web.commands import Command

Bin = Annotated[str, AfterValidator(parse_bin), Field(json_schema_extra={"pattern": DIGITS}, examples=["990140000384"])]
LETTERS = re.compile("[ -~\u00a0-\u017f\u0400-\u052f\u2010-\u2027\u2116]*")
"""Latin and Cyrillic letters, digits and punctuation: what the font of the papers has."""


def printed(name: str) -> str:
    """A body's name is signed and stands on its sheet's papers. Raises CantBePrinted."""
    if not LETTERS.fullmatch(name):
        raise CantBePrinted
    return name


Printed = Annotated[ShortText, AfterValidator(printed)]


class GivenNames(Command):
    """The official name in the three languages, a line each."""

    kk: Printed
    ru: Printed
    en: Printed


class RegisterBody(Command):
    bin: Bin
    name: GivenNames
    kind: BodyKind
    must_be_new: bool = Field(False, description="One that has this BIN already isn't renamed, and that is told")
