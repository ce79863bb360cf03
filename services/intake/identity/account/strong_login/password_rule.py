"""The rule that every new password must pass, whoever sets it."""

from services.intake.identity.account.domain import Account
from shared.identity.common_passwords import is_password_common
from shared.identity.guessable import is_password_guessable


def is_password_weak(account: Account, password: str) -> bool:
    """Return True if the password is common, contains the holder's IIN or BIN, or is little more than their name,
    e-mail address, role or office.
    """
    context = [value.text or "" for value in (account.name, account.email) if value]
    context += [f"{grant.role} {grant.provider or ''}" for grant in account.grants]
    contains_own_number = bool(account.number.text and account.number.text in password)
    return contains_own_number or is_password_guessable(password, context) or is_password_common(password)
