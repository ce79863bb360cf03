"""Request field types that identify a person or an organisation."""

from typing import Annotated

from pydantic import AfterValidator, BeforeValidator, Field

from shared.identity.number import TWELVE_DIGITS_PATTERN, parse_iin
from shared.texts.pasted import trim_invisible_characters_at_ends
from shared.web.commands import STORABLE_TEXT_PATTERN

IinOrBin = Annotated[
    str,
    AfterValidator(parse_iin),
    Field(
        description="IIN or BIN, with a check digit at the end",
        json_schema_extra={"pattern": TWELVE_DIGITS_PATTERN},
        examples=["900101300017"],
    ),
]
NameText = Annotated[
    str,
    BeforeValidator(trim_invisible_characters_at_ends),
    Field(min_length=1, max_length=200, pattern=STORABLE_TEXT_PATTERN, examples=["Асқар Бейсенов"]),
]
