"""Check TOTP codes, and create recovery codes. TOTP uses the system clock, never the clock used for legal deadlines."""

import re
import secrets
from base64 import b32decode, b32encode
from hashlib import sha256
from textwrap import wrap
from time import time

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor import InvalidToken
from cryptography.hazmat.primitives.twofactor.totp import TOTP

from shared.identity.digests import normalize_one_time_code

TOTP_DIGITS = 6
TOTP_STEP_SECONDS = 30
TOTP_DRIFT_STEPS = 1
"""How many 30-second steps early or late a TOTP code may be. This allows for a wrong phone clock and for slow typing."""
RECOVERY_CODES_PER_ACCOUNT = 10
RECOVERY_CODE_BYTES = 15
"""The number of random bytes in a recovery code.

Such a code cannot be guessed from its stored digest, so the digest needs no salt and no slow hash.
"""


def build_totp_generator(secret: str) -> TOTP:
    """Return the TOTP code generator for a base 32 secret. It uses the only parameters that all authenticator apps support."""
    return TOTP(b32decode(secret), TOTP_DIGITS, SHA1(), TOTP_STEP_SECONDS)  # noqa: S303 - HMAC-SHA1 is not broken


def is_totp_code(code: str) -> bool:
    """Return True if the text has the form of a TOTP code rather than of a recovery code."""
    return re.fullmatch("[0-9]*", normalize_one_time_code(code)) is not None


def find_time_step_matching_totp_code(secret: str, code: str) -> int | None:
    """Return the number of the 30-second time step that this TOTP code belongs to, or None if no step near now matches."""
    totp, typed = build_totp_generator(secret), normalize_one_time_code(code).encode()
    current_step = int(time()) // TOTP_STEP_SECONDS
    for step in range(current_step + TOTP_DRIFT_STEPS, current_step - TOTP_DRIFT_STEPS - 1, -1):
        try:
            totp.verify(typed, step * TOTP_STEP_SECONDS)
        except InvalidToken:
            continue
        return step
    return None


def create_recovery_codes() -> list[str]:
    return [
        "-".join(wrap(b32encode(secrets.token_bytes(RECOVERY_CODE_BYTES)).decode(), 4))
        for _ in range(RECOVERY_CODES_PER_ACCOUNT)
    ]


def compute_recovery_code_digest(code: str) -> str:
    """Return the SHA-256 hash of a recovery code, which is stored instead of the code.

    Letter case, separators and characters that look alike do not change the hash.
    """
    return sha256(normalize_one_time_code(code).encode()).hexdigest()
