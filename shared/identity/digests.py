"""Values derived from the installation's secret: codes that can be rendered again, digests that hide what they name.

Why: docs/decisions/0007-find-accounts-by-hmac.md
"""

import hmac
from hashlib import sha256
from uuid import UUID

# Crockford's base 32: no I, L, O, U, so nothing is read for something else.
_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_CODE_LENGTH = 13  # 5 bits each: 65 bits
# What a hand types for a letter of the alphabet: look-alikes, Cyrillic ones among them, and separators.
_LOOKALIKE_TRANSLATION = str.maketrans("OILАВЕКМНОРСТУХ", "011ABEKMH0PCTYX", "- \t\u2010\u2011\u2013")

FIRST_OPERATOR_ID = UUID("5c0b6f0e-3f0a-4f5e-9c39-0a6f3d1f7b52")


def keyed_digest(secret: bytes, *parts: str) -> str:
    """HMAC-SHA256 (hex) of the parts; no two different lists of parts give the same input."""
    framed = b"".join(len(part.encode()).to_bytes(8, "big") + part.encode() for part in parts)
    return hmac.new(secret, framed, sha256).hexdigest()


def compute_holder_digest(secret: bytes, number: str) -> str:
    """What stands for an IIN or BIN where it mustn't be readable."""
    return keyed_digest(secret, "holder", number)


def compute_person_pseudonym(secret: bytes, number: str) -> str:
    """By which the same person is known again in another application. It says nothing to whoever lacks the secret, and stays when
    they are erased."""
    return keyed_digest(secret, "mark", number)


def derive_one_time_code(secret: bytes, subject_id: UUID) -> str:
    """The code of an application's receipt, or of a password to be chosen, the same each time: `7K3QD-M0XRT-9AB`, 65 bits."""
    number = int(keyed_digest(secret, "one-time-code", str(subject_id)), 16)
    letters = "".join(_ALPHABET[number >> 5 * index & 31] for index in range(_CODE_LENGTH))
    return "-".join(letters[start : start + 5] for start in range(0, _CODE_LENGTH, 5))


def derive_installation_code(secret: bytes) -> str:
    """With which whoever started a new installation becomes its first operator."""
    return derive_one_time_code(secret, FIRST_OPERATOR_ID)


def is_same_code(typed: str, expected: str) -> bool:
    """Whether a typed code is the expected one, in constant time; case, separators and look-alikes don't matter."""
    return hmac.compare_digest(normalize_code(typed).encode(), normalize_code(expected).encode())


def normalize_code(code: str) -> str:
    """As it was given, however it was typed."""
    return code.strip().upper().translate(_LOOKALIKE_TRANSLATION)
