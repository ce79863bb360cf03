"""Login tickets. A ticket proves that the caller has just entered an account's password, and allows the next login step.

A ticket is not a session, gives no other access and is not stored. Its signature covers the id of the account's
password and the version of the account's second factor. So it becomes invalid when it is used, or when the password or
the second factor changes.
"""

import hmac
import re
import secrets
from base64 import b32encode
from datetime import timedelta
from enum import StrEnum
from time import time
from uuid import UUID

from services.intake.identity.account.domain import Account
from services.intake.identity.account.strong_login.domain import SecondFactor
from services.intake.identity.account.strong_login.refusals import LoginTicketNoLongerValid
from shared.identity.digests import compute_keyed_digest

LOGIN_TICKET_LIFETIME = timedelta(minutes=15)
"""How long a login ticket is valid. The user must have time to install an authenticator app."""
LOGIN_TICKET_PATTERN = re.compile(
    r"(?P<payload>(?P<account>[0-9a-f]{32})\.(?P<expiry>[0-9]{1,12})\.[0-9a-f]{32}(?P<weak>\.weak)?)\.[0-9a-f]{64}"
)
TOTP_SECRET_BYTES = 20


class TicketPurpose(StrEnum):
    ENTER_CODE = "enter-code"
    ENROL = "enrol"


def issue_login_ticket(
    secret: bytes, purpose: TicketPurpose, account: Account, factor: SecondFactor, *, is_password_weak: bool = False
) -> str:
    payload = f"{account.account.hex}.{int(time() + LOGIN_TICKET_LIFETIME.total_seconds())}.{secrets.token_hex(16)}"
    return _sign_login_ticket(secret, purpose, account, factor, f"{payload}.weak" if is_password_weak else payload)


def is_issued_for_weak_password(ticket: str) -> bool:
    """Only the first step of a login sees the password, so the ticket tells the last step to ask for a new one."""
    match = LOGIN_TICKET_PATTERN.fullmatch(ticket)
    return bool(match and match["weak"])


def read_account_id_from_login_ticket(ticket: str) -> UUID:
    """Return the account id in a login ticket, without verifying the ticket.

    Raise LoginTicketNoLongerValid if it is malformed or expired.
    """
    return UUID(_parse_login_ticket(ticket)["account"])


def verify_login_ticket(
    secret: bytes, purpose: TicketPurpose, account: Account, factor: SecondFactor, ticket: str
) -> None:
    """Raise LoginTicketNoLongerValid unless the login ticket was issued for this purpose and is still valid."""
    if not hmac.compare_digest(
        ticket, _sign_login_ticket(secret, purpose, account, factor, _parse_login_ticket(ticket)["payload"])
    ):
        raise LoginTicketNoLongerValid


def derive_totp_secret(secret: bytes, ticket: str) -> str:
    """Derive a new base 32 TOTP secret from a login ticket, so that it need not be stored before the user confirms it."""
    return b32encode(bytes.fromhex(compute_keyed_digest(secret, "totp-secret", ticket))[:TOTP_SECRET_BYTES]).decode()


def _parse_login_ticket(ticket: str) -> re.Match[str]:
    match = LOGIN_TICKET_PATTERN.fullmatch(ticket)
    if match is None or int(match["expiry"]) < time():
        raise LoginTicketNoLongerValid
    return match


def _sign_login_ticket(
    secret: bytes, purpose: TicketPurpose, account: Account, factor: SecondFactor, payload: str
) -> str:
    state = str(account.credential), str(factor.version)
    return f"{payload}.{compute_keyed_digest(secret, 'login-ticket', purpose, *state, payload)}"
