"""The minimum length of a new password, and the field type `Password` that checks it."""

from typing import Annotated

from pydantic import AfterValidator, Field

from services.intake.identity.account.refusals import PasswordTooShort

MIN_PASSWORD_LENGTH = 10


def _validate_password_length(password: str) -> str:
    """Return the password, or raise PasswordTooShort if it has too few characters."""
    if len(password.strip()) < MIN_PASSWORD_LENGTH:
        raise PasswordTooShort(characters=MIN_PASSWORD_LENGTH)
    return password


Password = Annotated[
    str,
    AfterValidator(_validate_password_length),
    Field(max_length=200, json_schema_extra={"minLength": MIN_PASSWORD_LENGTH}, examples=["correct horse battery"]),
]
