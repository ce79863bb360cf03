"""Keeps an operator out of other people's accounts. The server's token is exempt: its reader can read the databases."""

from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import AccountOfNoOfficial, OperatorMayNotSetPassword
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.identity.tokens import Caller


def require_right_to_set_password(caller: Caller) -> None:
    if caller.account != SERVER_TOKEN_ACCOUNT:
        raise OperatorMayNotSetPassword


def require_right_to_manage(caller: Caller, account: Account) -> None:
    """A citizen's code would open their cabinet, and their e-mail address receives their notices."""
    if caller.account != SERVER_TOKEN_ACCOUNT and not account.official_roles:
        raise AccountOfNoOfficial
