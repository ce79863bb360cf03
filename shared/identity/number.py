"""Validate a person's IIN and a legal entity's BIN. Both have twelve digits, and the last is a check digit."""

import re
from datetime import date
from enum import StrEnum
from typing import Literal, NewType

from shared.refusal import Refused
from shared.texts.pasted import remove_separators_from_pasted_number

Iin = NewType("Iin", str)
Bin = NewType("Bin", str)

TWELVE_DIGITS_PATTERN = "^[0-9]{12}$"
_IIN_CHECKSUM_FIRST_WEIGHTS = (1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
_IIN_CHECKSUM_SECOND_WEIGHTS = (3, 4, 5, 6, 7, 8, 9, 10, 11, 1, 2)
_LEGAL_ENTITY_TYPE_DIGITS = "45"
_JOINT_BUSINESS_TYPE_DIGIT = "6"
"""The fifth digit of a BIN: 4 or 5 for a legal entity, and 6 for a joint business of entrepreneurs.

No other digit proves anything. Since decree 853 of 26 August 2013, an IIN need not contain a date of birth or a sex.
"""
_ID_HOLDER_KINDS_BY_APPLICANT_KIND = {
    "citizen": ("person",),
    "entrepreneur": ("person", "joint-business"),
    "legal-entity": ("legal-entity",),
}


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
    """Return the IIN in `text` without spaces, dashes and invisible characters.

    Raises IdentificationNumberNotTwelveDigits, ImpossibleIdentificationNumber or WrongCheckDigit.
    """
    return Iin(_validate_iin_or_bin(text))


def parse_bin(text: str) -> Bin:
    """Return the BIN in `text` without spaces, dashes and invisible characters.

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


def get_kind_of_id_number_holder(number: str) -> Literal["person", "joint-business", "legal-entity"]:
    """Return which kind of holder an identification number (IIN or BIN) is issued to, judging by its fifth digit.

    A joint business, such as a peasant farm, is not a legal entity.
    """
    if number[4] == _JOINT_BUSINESS_TYPE_DIGIT:
        return "joint-business"
    return "legal-entity" if is_bin(number) else "person"


def can_id_number_belong_to(number: str, kind: Literal["citizen", "entrepreneur", "legal-entity"]) -> bool:
    return get_kind_of_id_number_holder(number) in _ID_HOLDER_KINDS_BY_APPLICANT_KIND[kind]


def find_iin_or_bin_warning(
    number: str, kind: Literal["citizen", "entrepreneur", "legal-entity"]
) -> IdentificationNumberWarning | None:
    """Return a warning if the identification number (IIN or BIN) seems to belong to another kind of applicant.

    Such a number is refused at filing, so only a list of recipients or an earlier release's case can have the warning.
    """
    if can_id_number_belong_to(number, kind):
        return None
    return IdentificationNumberWarning(f"not-of-{'an' if kind == 'entrepreneur' else 'a'}-{kind}")


def begins_with_other_date(iin: str, born: date) -> bool:
    """Return whether the first six digits are a date, but not this one. That justifies a hint, and never a refusal."""
    try:
        date.fromisoformat(f"20{iin[:6]}")
    except ValueError:
        return False
    return not iin.startswith(f"{born:%y%m%d}")


def is_bin(number: str) -> bool:
    """Return whether a valid identification number is an organisation's, which its fifth digit tells."""
    return number[4] in _LEGAL_ENTITY_TYPE_DIGITS + _JOINT_BUSINESS_TYPE_DIGIT


def _validate_iin_or_bin(text: str) -> str:
    number = remove_separators_from_pasted_number(text)
    if not re.fullmatch(TWELVE_DIGITS_PATTERN, number):
        raise IdentificationNumberNotTwelveDigits
    expected = compute_check_digit(number[:11])
    if expected is None:
        raise ImpossibleIdentificationNumber
    if expected != int(number[11]):
        raise WrongCheckDigit
    return number
