"""Values derived from the installation's secret: reproducible one-time codes, and digests that hide their input.

Why: docs/decisions/0007-find-accounts-by-hmac.md
"""

import hmac
from hashlib import sha256
from uuid import UUID

from shared.texts.pasted import remove_separators_from_pasted_number

# Crockford's base 32. It omits I, L, O and U, so that no character is mistaken for another.
_ONE_TIME_CODE_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_ONE_TIME_CODE_LENGTH = 13  # 5 bits each: 65 bits
# Maps look-alike characters, including Cyrillic ones, to the alphabet.
_LOOKALIKE_CHARACTER_MAP = str.maketrans("OILАВЕКМНОРСТУХ", "011ABEKMH0PCTYX")

FIRST_OPERATOR_ID = UUID("5c0b6f0e-3f0a-4f5e-9c39-0a6f3d1f7b52")


def compute_keyed_digest(secret: bytes, *parts: str) -> str:
    """Return the hex HMAC-SHA256 of the given values.

    Each value is prefixed with its length, so different lists of values never give the same input.
    """
    framed = b"".join(len(part.encode()).to_bytes(8, "big") + part.encode() for part in parts)
    return hmac.new(secret, framed, sha256).hexdigest()


def compute_iin_or_bin_digest(secret: bytes, number: str) -> str:
    """Return the keyed hash that replaces a person's or company's id number (IIN or BIN) wherever it must not be
    readable.
    """
    return compute_keyed_digest(secret, "holder", number)


def derive_id_for_person_without_account(holder: str) -> UUID:
    """Return the id under which data about a person without an account is recorded. `holder` is the digest of their IIN or BIN.

    If the person gets an account later, the same id is derived from the account, so the earlier records can be found.
    """
    return UUID(bytes=sha256(f"holder-id:{holder}".encode()).digest()[:16], version=5)


def compute_person_pseudonym(secret: bytes, number: str) -> str:
    """Return a pseudonym that identifies the same person across applications.

    It reveals nothing without the secret, and it remains after the person is erased.
    """
    return compute_keyed_digest(secret, "mark", number)


def derive_portal_signing_key(secret: bytes) -> str:
    """Derive the key that signs the portal's forms and source addresses. The portal gets no other secret."""
    return compute_keyed_digest(secret, "portal")


def derive_one_time_code(secret: bytes, subject_id: UUID) -> str:
    """Derive the 65-bit code for an application's receipt or a password setup, such as `7K3QD-M0XRT-9AB`.

    The same id always gives the same code.
    """
    number = int(compute_keyed_digest(secret, "one-time-code", str(subject_id)), 16)
    letters = "".join(_ONE_TIME_CODE_ALPHABET[number >> 5 * index & 31] for index in range(_ONE_TIME_CODE_LENGTH))
    return "-".join(letters[start : start + 5] for start in range(0, _ONE_TIME_CODE_LENGTH, 5))


def derive_first_operator_setup_code(secret: bytes) -> str:
    """Derive the code with which the person who started a new installation becomes its first operator."""
    return derive_one_time_code(secret, FIRST_OPERATOR_ID)


def is_same_one_time_code(typed: str, expected: str) -> bool:
    """Compare a typed code with the expected one in constant time, ignoring case, separators and look-alike
    characters.
    """
    return hmac.compare_digest(normalize_one_time_code(typed).encode(), normalize_one_time_code(expected).encode())


def normalize_one_time_code(code: str) -> str:
    """Normalise a typed code: use upper case, remove separators and replace look-alike characters."""
    return remove_separators_from_pasted_number(code).upper().translate(_LOOKALIKE_CHARACTER_MAP)
