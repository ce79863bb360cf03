"""Device tokens, which prove that a browser or program has logged in to an account before.

A device token gives no access. It only makes the device's failed login attempts count separately, so that nobody else
can lock the account's holder out, even from the same IP address. On a shared computer, the token has one entry for each
recent user. Changing an account's password invalidates that account's entries.
"""

import hmac
import re
import secrets

from services.intake.identity.account.domain import Account
from shared.identity.digests import compute_keyed_digest

MAX_ACCOUNTS_PER_DEVICE = 6
DEVICE_TOKEN_ENTRY_PATTERN = re.compile("[0-9a-f]{48}")
DEVICE_NONCE_LENGTH = 16


def find_account_entry_in_device_token(secret: bytes, account: Account | None, token: str | None) -> str | None:
    """Return this account's entry in a device token, or None if the token has no valid entry for the account.

    An entry proves that the device has logged in to the account before.
    """
    for entry in DEVICE_TOKEN_ENTRY_PATTERN.findall(token or ""):
        if account and hmac.compare_digest(
            entry, _sign_device_token_entry(secret, account, entry[:DEVICE_NONCE_LENGTH])
        ):
            return str(entry)
    return None


def add_account_to_device_token(secret: bytes, account: Account, token: str | None) -> str:
    """Return the device token with this account's entry first. If there are too many entries, drop the least recently used."""
    entry = find_account_entry_in_device_token(secret, account, token) or _sign_device_token_entry(
        secret, account, secrets.token_hex(DEVICE_NONCE_LENGTH // 2)
    )
    return ".".join(
        [*dict.fromkeys([entry, *DEVICE_TOKEN_ENTRY_PATTERN.findall(token or "")])][:MAX_ACCOUNTS_PER_DEVICE]
    )


def _sign_device_token_entry(secret: bytes, account: Account, nonce: str) -> str:
    return nonce + compute_keyed_digest(secret, "device", str(account.account), str(account.credential), nonce)[:32]
