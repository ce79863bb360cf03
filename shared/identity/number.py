"""Validate a person's IIN and a legal entity's BIN. Both have twelve digits, and the last is a check digit."""

import re
from datetime import date
from enum import StrEnum
from typing import Literal, NewType

from shared.refusal import Refused

Iin = NewType("Iin", str)
Bin = NewType("Bin", str)

TWELVE_DIGITS_PATTERN = "^[0-9]{12}$"
_IIN_CHECKSUM_FIRST_WEIGHTS = (1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
_IIN_CHECKSUM_SECOND_WEIGHTS = (3, 4, 5, 6, 7, 8, 9, 10, 11, 1, 2)
_ID_NUMBER_TYPE_DIGITS_BY_APPLICANT_KIND = {"citizen": "0123", "entrepreneur": "01236", "legal-entity": "456"}
"""The possible fifth digits of an identification number, for each kind of applicant.

In a person's number (IIN), it is the first digit of the day of birth, 0 to 3. In a business's number (BIN), it is 4 or
5 for a legal entity and 6 for a partnership.
"""
_BIRTH_CENTURY_BY_IIN_SEVENTH_DIGIT = {"1": 1800, "2": 1800, "3": 1900, "4": 1900, "5": 2000, "6": 2000}
"""The century of birth for each seventh digit of a person's id number (IIN). The digit is odd for men."""


class InvalidIdentificationNumber(Refused, ValueError, code="invalid-number"):
    """The text is not a valid IIN or BIN. It is also a ValueError, so that pydantic reports which field is wrong."""

    status = 422


class IdentificationNumberNotTwelveDigits(InvalidIdentificationNumber, code="not-twelve-digits"):
    """The IIN or BIN does not have exactly twelve digits."""


class WrongCheckDigit(InvalidIdentificationNumber):
    """The check digit does not match the first eleven digits, so at least one digit is mistyped."""


class ImpossibleIdentificationNumber(InvalidIdentificationNumber, code="never-issued"):
    """The identification number (IIN or BIN) cannot exist: no check digit is possible for its first eleven digits.

    Both weighted sums of the checksum leave a remainder of 10.
    """


class IdentificationNumberWarning(StrEnum):
    """A warning that a valid identification number (IIN or BIN) may belong to another kind of applicant.

    Its fifth digit shows, for example, whether it belongs to a person or to a company.
    """

    NOT_OF_A_CITIZEN = "not-of-a-citizen"
    NOT_OF_AN_ENTREPRENEUR = "not-of-an-entrepreneur"
    NOT_OF_A_LEGAL_ENTITY = "not-of-a-legal-entity"


def parse_iin(text: str) -> Iin:
    """Return the IIN in `text` without surrounding spaces.

    Raises IdentificationNumberNotTwelveDigits, ImpossibleIdentificationNumber or WrongCheckDigit.
    """
    return Iin(_validate_iin_or_bin(text))


def parse_bin(text: str) -> Bin:
    """Return the BIN in `text` without surrounding spaces.

    Raises IdentificationNumberNotTwelveDigits, ImpossibleIdentificationNumber or WrongCheckDigit.
    """
    return Bin(_validate_iin_or_bin(text))


def compute_check_digit(first_eleven: str) -> int | None:
    """Return the check digit for the first eleven digits, or None if no number with them is ever issued."""
    for weights in (_IIN_CHECKSUM_FIRST_WEIGHTS, _IIN_CHECKSUM_SECOND_WEIGHTS):
        remainder = sum(weight * int(digit) for weight, digit in zip(weights, first_eleven, strict=True)) % 11
        if remainder != 10:
            return remainder
    return None


def find_iin_or_bin_warning(
    number: str, kind: Literal["citizen", "entrepreneur", "legal-entity"]
) -> IdentificationNumberWarning | None:
    """Return a warning if the identification number (IIN or BIN) seems to belong to another kind of applicant.

    The warning is never a legal reason to refuse the application.
    """
    if number[4] in _ID_NUMBER_TYPE_DIGITS_BY_APPLICANT_KIND[kind]:
        return None
    return IdentificationNumberWarning(f"not-of-{'an' if kind == 'entrepreneur' else 'a'}-{kind}")


def parse_birth_date(iin: str) -> date | None:
    """Return the date of birth encoded in an IIN, or None if it is not a valid date, as in a BIN."""
    century = _BIRTH_CENTURY_BY_IIN_SEVENTH_DIGIT.get(iin[6])
    try:
        return date(century + int(iin[:2]), int(iin[2:4]), int(iin[4:6])) if century else None
    except ValueError:
        return None


def _validate_iin_or_bin(text: str) -> str:
    number = text.strip()
    if not re.fullmatch(TWELVE_DIGITS_PATTERN, number):
        raise IdentificationNumberNotTwelveDigits
    expected = compute_check_digit(number[:11])
    if expected is None:
        raise ImpossibleIdentificationNumber
    if expected != int(number[11]):
        raise WrongCheckDigit
    return number
