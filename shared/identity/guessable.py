"""Detect passwords that are long enough but still easy to guess."""

import re
from itertools import pairwise
from string import ascii_lowercase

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
NUMBER_ONLY_PATTERN = re.compile(r"[\d\s+().-]+")
"""Matches an IIN, a phone number or a date of birth, which other people may know."""
MIN_UNPREDICTABLE_PASSWORD_PARTS = 5
"""A password must consist of at least this many independent pieces.

A sequence such as `qwerty`, a common word, a year and a repetition each count as only one piece.
"""


class PasswordGuessable(Refused):
    """The password is easy to guess: it is a number, a key sequence, a repetition or a common word."""

    status = 422
    field = "/password"


def is_password_guessable(password: str) -> bool:
    reduced = REPETITION_PATTERN.sub(r"\1", COMMON_WORD_PATTERN.sub("*", password.casefold()))
    return (
        bool(NUMBER_ONLY_PATTERN.fullmatch(password))
        or 1 + sum(pair not in ADJACENT_CHARACTER_PAIRS for pair in pairwise(reduced))
        < MIN_UNPREDICTABLE_PASSWORD_PARTS
    )


def reject_guessable_password(password: str, field: str = "/password") -> None:
    """Raise PasswordGuessable for the given field if the password is easy to guess."""
    if is_password_guessable(password):
        raise PasswordGuessable().attach_to_field(field)
