"""Detect passwords that are long enough but still easy to guess."""

import re
from collections.abc import Iterable
from itertools import pairwise
from string import ascii_lowercase

from shared.identity.number import compute_check_digit
from shared.refusal import Refused

CHARACTER_SEQUENCES = (
    "01234567890",
    ascii_lowercase,
    "qwertyuiopasdfghjklzxcvbnm",
    "1q2w3e4r5t6y7u8i9o0p",
    "1qaz2wsx3edc4rfv",
    "абвгдежзийклмнопрстуфхцчшщ",
    "йцукенгшщзхъфывапролджэячсмитьбю",
)
"""Character sequences that make a password easy to guess: alphabets, and common paths across a keyboard."""
ADJACENT_CHARACTER_PAIRS = {pair for run in CHARACTER_SEQUENCES for way in (run, run[::-1]) for pair in pairwise(way)}
COMMON_WORD_PATTERN = re.compile(
    r"p[a@]ssw[o0]rd|пароль|құпиясөз|reglament|регламент|admin(istrator)?|operator|оператор|welcome|iloveyou"
    r"|kazakhstan|qazaqstan|казахстан|қазақстан|astana|almaty|(19|20)\d\d"
)
REPETITION_PATTERN = re.compile(r"(.+?)\1+")
NUMBER_SEPARATOR_PATTERN = re.compile(r"[\s+()./-]")
PHONE_OR_DATE_PATTERN = re.compile(r"[78]?7\d{9}|[0-3]\d[01]\d(19|20)\d\d|(19|20)\d\d[01]\d[0-3]\d")
"""Matches the digits of a phone number in Kazakhstan, or of a date."""
CONTEXT_WORD_PATTERN = re.compile(r"[^\W_]{4,}")
MIN_UNPREDICTABLE_PASSWORD_PARTS = 5
"""A password must consist of at least this many independent pieces.

A sequence such as `qwerty`, a common word, a year and a repetition each count as only one piece.
"""


class PasswordGuessable(Refused):
    """The password is easy to guess: it is a well-known password or number, a key sequence or a repetition."""

    status = 422
    field = "/password"


def is_password_guessable(password: str, context: Iterable[str] = ()) -> bool:
    """Return True if the password has too few independent pieces, or is a number that other people may know.

    Each word in the `context` texts, such as the holder's name, counts as only one piece. No kind of character is
    required or forbidden.
    """
    reduced = password.casefold()
    for word in sorted(CONTEXT_WORD_PATTERN.findall(" ".join(context).casefold()), key=len, reverse=True):
        reduced = reduced.replace(word, "*")
    reduced = REPETITION_PATTERN.sub(r"\1", COMMON_WORD_PATTERN.sub("*", reduced))
    pieces = 1 + sum(pair not in ADJACENT_CHARACTER_PAIRS for pair in pairwise(reduced))
    return pieces < MIN_UNPREDICTABLE_PASSWORD_PARTS or _is_id_or_phone_number_or_date(password)


def _is_id_or_phone_number_or_date(password: str) -> bool:
    """Return True if the password is an IIN, a BIN, a phone number or a date."""
    digits = NUMBER_SEPARATOR_PATTERN.sub("", password)
    if re.fullmatch("[0-9]{12}", digits):
        return compute_check_digit(digits[:11]) == int(digits[11])
    return bool(PHONE_OR_DATE_PATTERN.fullmatch(digits))
