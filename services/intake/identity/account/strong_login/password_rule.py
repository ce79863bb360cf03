"""Refuse weak new passwords while the `strong-login` policy is on. The rule applies to every way of setting a password."""

from services.intake.identity.account.domain import Account
from services.intake.identity.account.strong_login.policy import is_strong_password_required
from shared.identity.common_passwords import is_password_common
from shared.identity.guessable import PasswordGuessable, is_password_guessable
from shared.kernel.commands.unit_of_work import UnitOfWork


async def reject_weak_password_if_policy_applies(work: UnitOfWork, account: Account, password: str, field: str) -> None:
    """Raise PasswordGuessable for `field` if the password is weak and the `strong-login` policy applies to the account.

    A password is weak if it is common, contains the holder's IIN or BIN, or is little more than their name, e-mail
    address, role or office.
    """
    context = [value.text or "" for value in (account.name, account.email) if value]
    context += [f"{grant.role} {grant.provider or ''}" for grant in account.grants]
    contains_own_number = bool(account.number.text and account.number.text in password)
    is_weak = contains_own_number or is_password_guessable(password, context) or is_password_common(password)
    if is_weak and await is_strong_password_required(work, account):
        raise PasswordGuessable().attach_to_field(field)
