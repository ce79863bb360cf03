"""What may be asked of accounts: the commands, as they come over REST, and the fields that others share."""

from typing import Annotated

from pydantic import AfterValidator, BeforeValidator, Field

from services.intake.account.refusals import PasswordTooShort
from shared.identity.contact import strip_invisible
from shared.identity.number import TWELVE_DIGITS_PATTERN, parse_iin
from shared.identity.roles import Grant
from shared.texts.languages import Language
from shared.web.commands import STORABLE_TEXT_PATTERN, Command, Signature

IinOrBin = Annotated[
    str,
    AfterValidator(parse_iin),
    Field(
        description="IIN or BIN, whose last digit checks the others",
        json_schema_extra={"pattern": TWELVE_DIGITS_PATTERN},
        examples=["900101300017"],
    ),
]
MIN_PASSWORD_LENGTH = 10
"""Characters of a password."""


def _validate_password_length(password: str) -> str:
    """Raises PasswordTooShort."""
    if len(password.strip()) < MIN_PASSWORD_LENGTH:
        raise PasswordTooShort(characters=MIN_PASSWORD_LENGTH)
    return password


Password = Annotated[
    str,
    AfterValidator(_validate_password_length),
    Field(max_length=200, json_schema_extra={"minLength": MIN_PASSWORD_LENGTH}, examples=["correct horse battery"]),
]
Name = Annotated[
    str,
    BeforeValidator(strip_invisible),
    Field(min_length=1, max_length=200, pattern=STORABLE_TEXT_PATTERN, examples=["Асқар Бейсенов"]),
]
EMAIL_CHARACTER_RANGES = r"0-9A-Za-z_\u00C0-\u1FFF\u3040-\uD7FF"
"""Of any alphabet, said so that every reader of the pattern takes them alike: `\\w` is another thing to each."""
EMAIL_LOCAL_PART_PATTERN = rf"[{EMAIL_CHARACTER_RANGES}!#$%&'*+/=?^`{{|}}~-]+"
DOMAIN_LABEL_PATTERN = rf"[{EMAIL_CHARACTER_RANGES}-]+"
Email = Annotated[
    str,
    Field(
        pattern=rf"^{EMAIL_LOCAL_PART_PATTERN}(\.{EMAIL_LOCAL_PART_PATTERN})*@{DOMAIN_LABEL_PATTERN}(\.{DOMAIN_LABEL_PATTERN})+$",
        max_length=254,
        examples=["askar@example.kz"],
    ),
    BeforeValidator(strip_invisible),
]
"""One address: nothing in it that could name a second."""


class LogIn(Command):
    number: IinOrBin
    password: str = Field(min_length=1, max_length=200, examples=["correct horse battery"])


class LogInByCertificate(Command):
    """`text`: as it was given. `number`: whose account, where the certificate names a person and an organisation; else the
    organisation's if they sign for all of it."""

    text: str = Field(max_length=1000)
    signature: Signature
    number: IinOrBin | None = None


class Renew(Command):
    renewal: str = Field(max_length=200, description="The one that came with the last token")


class OpenAccount(Command):
    """Open the account of an official, or name, grant and give a password to one that there is."""

    number: IinOrBin
    name: Name
    language: Language | None = Field(None, description="None: as before; of a new account Kazakh")
    email: Email | None = Field(None, description="Where letters about sittings go")
    password: Password | None = None
    grants: tuple[Grant, ...] = Field((), examples=[[{"role": "executor", "provider": "karaganda-region"}]])
    must_be_new: bool = Field(False, description="Change nothing where this number has an account")


class ClaimAccount(Command):
    """Open the cabinet with the one-time code of a receipt, and choose a password."""

    number: IinOrBin
    application: str = Field(max_length=64, examples=["KRG/2019/000001"])
    code: str = Field(max_length=64, examples=["7K3QD-M0XRT-9AB"])
    password: Password


class GivePasswordCode(Command):
    """To somebody who has no password yet, or forgot it."""

    number: IinOrBin


class BecomeOperator(Command):
    """Become the first operator with the code that was printed when the installation was started."""

    code: str = Field(max_length=64, examples=["7K3QD-M0XRT-9AB"])
    number: IinOrBin
    name: Name
    password: Password


class GiveCodeAtTheCounter(Command):
    """To the applicant, or to who acts for them, who has no password yet or forgot it."""

    identity_seen: bool = Field(description="The clerk has seen who it is")
    representative: bool = Field(False, description="To the representative, not to the applicant")


class GiveFirstCode(Command):
    """To somebody who wants to file from home, has no EDS, and no application here yet."""

    number: IinOrBin
    name: Name
    identity_seen: bool = Field(description="The clerk has seen who it is")


class ChoosePassword(Command):
    """Choose a password with the one-time code of the operator, or of the counter."""

    number: IinOrBin
    code: str = Field(max_length=64, examples=["7K3QD-M0XRT-9AB"])
    password: Password


class GiveContact(Command):
    """Where letters to somebody go, and in which language: of letters and of all else that is written here."""

    email: Email
    language: Language


class SetPassword(Command):
    password: Password


class ChangePassword(Command):
    """Choose a new password; who knows the old one may, and an applicant who has none yet."""

    old: str = Field("", max_length=200, examples=["correct horse battery"])
    new: Password
