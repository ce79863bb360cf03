"""IIN of a person and BIN of a legal entity: twelve digits, the last of which checks the others."""

import re
from datetime import date
from enum import StrEnum
from typing import Literal, NewType

from shared.refusal import Refused

Iin = NewType("Iin", str)
Bin = NewType("Bin", str)

TWELVE_DIGITS_PATTERN = "^[0-9]{12}$"
_FIRST_WEIGHTS = (1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
_SECOND_WEIGHTS = (3, 4, 5, 6, 7, 8, 9, 10, 11, 1, 2)
_FIFTH_DIGITS_BY_KIND = {"citizen": "0123", "entrepreneur": "01236", "legal-entity": "456"}
"""In an IIN it begins the day of birth; in a BIN it tells a legal entity (4, 5) or an entrepreneurs' partnership (6)."""
_CENTURY_BY_SEVENTH_DIGIT = {"1": 1800, "2": 1800, "3": 1900, "4": 1900, "5": 2000, "6": 2000}
"""Of the day of birth, by an IIN's seventh digit, which is odd for men."""


class InvalidNumber(Refused, ValueError):
    """No IIN or BIN; a ValueError too, so that a pydantic field that parses one tells its place."""

    status = 422


class NotTwelveDigits(InvalidNumber):
    """An IIN or BIN is exactly twelve digits."""


class WrongCheckDigit(InvalidNumber):
    """The last digit doesn't follow from the eleven before it: at least one digit is mistyped."""


class NeverIssued(InvalidNumber):
    """Both weighted sums of the first eleven digits leave 10, so no number with them exists."""


class NumberWarning(StrEnum):
    """What looks odd in a number without being wrong: its fifth digit is that of another kind of holder."""

    NOT_OF_A_CITIZEN = "not-of-a-citizen"
    NOT_OF_AN_ENTREPRENEUR = "not-of-an-entrepreneur"
    NOT_OF_A_LEGAL_ENTITY = "not-of-a-legal-entity"


def parse_iin(text: str) -> Iin:
    """The IIN in `text`, blanks around it dropped; raises NotTwelveDigits, NeverIssued or WrongCheckDigit."""
    return Iin(_validate_number(text))


def parse_bin(text: str) -> Bin:
    """The BIN in `text`, blanks around it dropped; raises NotTwelveDigits, NeverIssued or WrongCheckDigit."""
    return Bin(_validate_number(text))


def compute_check_digit(first_eleven: str) -> int | None:
    """The twelfth digit that belongs to eleven digits; None when no number with them is ever issued."""
    for weights in (_FIRST_WEIGHTS, _SECOND_WEIGHTS):
        remainder = sum(weight * int(digit) for weight, digit in zip(weights, first_eleven, strict=True)) % 11
        if remainder != 10:
            return remainder
    return None


def find_number_warning(number: str, kind: Literal["citizen", "entrepreneur", "legal-entity"]) -> NumberWarning | None:
    """Whether the number looks like somebody else's than this applicant's; never a reason to refuse."""
    if number[4] in _FIFTH_DIGITS_BY_KIND[kind]:
        return None
    return NumberWarning(f"not-of-{'an' if kind == 'entrepreneur' else 'a'}-{kind}")


def parse_birth_date(iin: str) -> date | None:
    """The day of birth that an IIN begins with; None where there is no such day, as in a BIN."""
    century = _CENTURY_BY_SEVENTH_DIGIT.get(iin[6])
    try:
        return date(century + int(iin[:2]), int(iin[2:4]), int(iin[4:6])) if century else None
    except ValueError:
        return None


def _validate_number(text: str) -> str:
    number = text.strip()
    if not re.fullmatch(TWELVE_DIGITS_PATTERN, number):
        raise NotTwelveDigits
    expected = compute_check_digit(number[:11])
    if expected is None:
        raise NeverIssued
    if expected != int(number[11]):
        raise WrongCheckDigit
    return number
