"""Keeps an operator out of other people's accounts. The server's token is exempt: its reader can read the databases."""

from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import AccountOfCitizen, OperatorMayNotSetPassword
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.identity.tokens import Caller


def require_right_to_set_password(caller: Caller) -> None:
    if caller.account != SERVER_TOKEN_ACCOUNT:
        raise OperatorMayNotSetPassword


def has_right_to_manage(caller: Caller, account: Account) -> bool:
    """Return whether the caller may issue the account's password code or set its e-mail address.

    Either would show the holder's cases to an operator. A role alone is not enough, because an operator can give one
    to anybody.
    """
    is_only_official = bool(account.official_roles) and not account.related_application_ids
    return is_only_official or caller.account == SERVER_TOKEN_ACCOUNT


def require_right_to_manage(caller: Caller, account: Account) -> None:
    if not has_right_to_manage(caller, account):
        raise AccountOfCitizen
