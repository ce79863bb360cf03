"""Request bodies of the account commands, and field types that other commands share."""

from typing import Annotated
from uuid import UUID

from pydantic import AfterValidator, BeforeValidator, Field

from services.intake.identity.account.password_length import Password
from shared.contracts.schema_names import published_as
from shared.identity.roles import AccountRoleGrant
from shared.texts.languages import Language
from shared.texts.pasted import remove_separators_from_pasted_number, trim_invisible_characters_at_ends
from shared.web.commands import NORMALIZE_PASTED_TEXT, Command, Signature
from shared.web.person_fields import IinOrBin, NameText
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR

EMAIL_CHARACTER_RANGES = r"0-9A-Za-z_\u00C0-\u1FFF\u3040-\uD7FF"
"""Regex character ranges for the digits and letters, of any alphabet, that an email address may contain.

The ranges are written out because the shorthand for "word character" differs between regex engines.
"""
EMAIL_LOCAL_PART_PATTERN = rf"[{EMAIL_CHARACTER_RANGES}!#$%&'*+/=?^`{{|}}~-]+"
DOMAIN_LABEL_PATTERN = rf"[{EMAIL_CHARACTER_RANGES}-]+"
Email = Annotated[
    str,
    Field(
        pattern=rf"^{EMAIL_LOCAL_PART_PATTERN}(\.{EMAIL_LOCAL_PART_PATTERN})*@{DOMAIN_LABEL_PATTERN}(\.{DOMAIN_LABEL_PATTERN})+$",
        max_length=254,
        examples=["askar@example.kz"],
    ),
    NORMALIZE_PASTED_TEXT,
    BeforeValidator(trim_invisible_characters_at_ends),
]
"""A single email address. The pattern excludes characters that could add a second recipient."""


SecondFactorCode = Annotated[
    str,
    Field(max_length=64, description="A TOTP code or a recovery code", examples=["492039"]),
    AfterValidator(remove_separators_from_pasted_number),
]
DeviceToken = Annotated[
    str | None, Field(max_length=300, description="The `device` of the last login on this device, if there was one")
]


class LogIn(Command):
    number: IinOrBin
    password: str = Field(min_length=1, max_length=200, examples=["correct horse battery"])
    code: SecondFactorCode = ""
    device: DeviceToken = None


class LogInByCertificate(Command):
    """Request to log in by signing a challenge text with a digital certificate.

    - `text`: the challenge, exactly as the server issued it.
    - `number`: the IIN or BIN of the account to log in to, if the certificate names both a person and an organisation.
      The default is the organisation, if the person may sign for the whole organisation and is not an official.
    """

    text: str = Field(max_length=1000)
    signature: Signature
    number: IinOrBin | None = None


@published_as("Renew")
class RefreshAccessToken(Command):
    """Request to exchange a refresh token for a new access token and the next refresh token."""

    renewal: str = Field(max_length=200, description="The refresh token that came with the last access token")


class OpenAccount(Command):
    """Open an official's account, or set the name, roles and password of an existing account."""

    number: IinOrBin
    name: Annotated[NameText, PRINTABLE_TEXT_VALIDATOR]
    language: Language | None = Field(None, description="If null, unchanged; Kazakh for a new account")
    email: Email | None = Field(None, description="Address for emails about sittings")
    password: Password | None = Field(None, description="Only with the server's token")
    grants: tuple[AccountRoleGrant, ...] = Field((), examples=[[{"role": "executor", "provider": "karaganda-region"}]])
    must_be_new: bool = Field(False, description="Refuse if this IIN or BIN already has an account")
    same_person: bool = Field(False, description="A person has confirmed an IIN that is known under another name")


@published_as("ClaimAccount")
class ActivateApplicantAccount(Command):
    """Request to activate an applicant's cabinet (personal account page) and choose a password.

    The applicant proves their identity with the one-time code printed on their application's receipt.
    """

    number: IinOrBin
    application: str = Field(max_length=64, examples=["KRG/2019/000001"])
    code: str = Field(max_length=64, examples=["7K3QD-M0XRT-9AB"])
    password: Password


@published_as("GivePasswordCode")
class IssuePasswordSetupCode(Command):
    """Issue a one-time code to a user who has no password yet or has forgotten it."""

    number: IinOrBin


@published_as("BecomeOperator")
class BecomeFirstOperator(Command):
    """Request to become the first operator (system administrator), using the one-time code printed at installation
    startup.
    """

    code: str = Field(max_length=64, examples=["7K3QD-M0XRT-9AB"])
    number: IinOrBin
    name: NameText
    password: Password


@published_as("GiveCodeAtTheCounter")
class IssuePasswordCodeAtCounter(Command):
    """Issue a one-time code to an applicant or representative who has no password yet or has forgotten it."""

    identity_seen: bool = Field(description="The clerk has checked the person's identity")
    representative: bool = Field(False, description="Issue the code to the representative, not the applicant")


class DecideCounterRequest(Command):
    """Confirm or decline a clerk's request to replace the password or name of an account that is also used outside the
    clerk's office.
    """

    request: UUID


@published_as("GiveFirstCode")
class IssuePasswordCodeToNewApplicant(Command):
    """Issue a one-time code to a person who wants to apply online but has no digital signature and no application
    yet.
    """

    number: IinOrBin
    name: NameText
    identity_seen: bool = Field(description="The clerk has checked the person's identity")


@published_as("ChoosePassword")
class SetPasswordWithOneTimeCode(Command):
    """Request to set a password with a one-time code.

    The code comes from the operator (system administrator) or a counter clerk.
    """

    number: IinOrBin
    code: str = Field(max_length=64, examples=["7K3QD-M0XRT-9AB"])
    password: Password


@published_as("GiveContact")
class SetContactDetails(Command):
    """Set a user's email address and language. The language applies to emails and to all other texts for this user."""

    email: Email
    language: Language


class SetMyContactDetails(SetContactDetails):
    """Set the caller's email address and language. A new address needs the password, unless the login is fresh."""

    password: str = Field("", max_length=200, description="Not needed within 15 minutes of the login")


class SetPassword(Command):
    password: Password


class ChangePassword(Command):
    """Change the caller's password. The old password is required, except after a login by certificate."""

    old: str = Field("", max_length=200, examples=["correct horse battery"])
    new: Password
