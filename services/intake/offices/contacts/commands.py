"""The request body that sets an office's details."""

from typing import Annotated, Self

from pydantic import AfterValidator, BeforeValidator, Field, model_validator

from services.intake.cases.application.commands import Phone
from services.intake.offices.contacts.refusals import TextInOneLanguageRequired
from shared.texts.pasted import trim_invisible_characters_at_ends
from shared.web.commands import STORABLE_TEXT_PATTERN, Command
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR

MAX_OFFICE_TEXT_LINE_LENGTH = 200
MAX_ELIGIBILITY_TEXT_LENGTH = 2000
TRIM_TEXT_VALIDATOR = BeforeValidator(trim_invisible_characters_at_ends)
PrintableSingleLineText = Annotated[
    str,
    TRIM_TEXT_VALIDATOR,
    Field(max_length=MAX_OFFICE_TEXT_LINE_LENGTH, pattern=STORABLE_TEXT_PATTERN),
    AfterValidator(lambda text: " ".join(text.split())),
    PRINTABLE_TEXT_VALIDATOR,
]
EligibilityText = Annotated[
    str, TRIM_TEXT_VALIDATOR, Field(max_length=MAX_ELIGIBILITY_TEXT_LENGTH, pattern=STORABLE_TEXT_PATTERN)
]


class OfficeTextInput(Command):
    """One line of text in up to three languages. A missing language gets the Russian text, or else the Kazakh or English."""

    kk: PrintableSingleLineText = ""
    ru: PrintableSingleLineText = ""
    en: PrintableSingleLineText = ""

    @model_validator(mode="after")
    def require_one_language(self) -> Self:
        if not (self.kk or self.ru or self.en):
            raise TextInOneLanguageRequired
        return self


class EligibilityTextInput(OfficeTextInput):
    """A text that says who qualifies for a service, in up to three languages. It may have several lines."""

    kk: EligibilityText = ""
    ru: EligibilityText = ""
    en: EligibilityText = ""


_TREAT_PLAIN_STRING_AS_RUSSIAN = BeforeValidator(
    lambda value: {"ru": value} if isinstance(value, str) else value,
    json_schema_input_type=Annotated[str, Field(min_length=1, max_length=MAX_OFFICE_TEXT_LINE_LENGTH)]
    | OfficeTextInput,
)
OfficeText = Annotated[OfficeTextInput, _TREAT_PLAIN_STRING_AS_RUSSIAN]
"""One text for all languages, or a text per language."""


class SetOfficeDetails(Command):
    """Set an office's address, opening hours, telephone number and other public details.

    Each text is either one string for all languages, or an object `{kk, ru, en}`.
    """

    address: OfficeText = Field(examples=["Шолаққорған ауылы, Жібек жолы көшесі, 12"])
    hours: OfficeText = Field(description="Displayed only; it moves no deadline", examples=["09:00–18:30"])
    telephone: Phone
    head_post: OfficeText | None = Field(None, description="The head's post, for the signature on documents")
    eligibility: dict[Annotated[str, Field(max_length=130)], EligibilityTextInput] | None = Field(
        None,
        max_length=50,
        description="Who qualifies for each of a provider's services, by `act/procedure`. If absent, the texts stay",
    )
