"""Reads telephone numbers as people type them, and formats them for reading."""

import re
from collections.abc import Iterable, Iterator

from shared.texts.pasted import remove_separators_from_pasted_number

PHONE_PATTERN = r"^\+[1-9][0-9]{7,14}$"
_PHONE_LIST_SEPARATOR_PATTERN = re.compile(r"[,;/\\\n]|\s(?:и|или|және|немесе|and|or)\s")
_JOINED_PHONES_PATTERN = re.compile(r"(?:\+?[78]7[0-9]{9}){2,}")
_NUMBER_AMONG_WORDS_PATTERN = re.compile(r"(?:\+\W{0,5})?\d.*\d")
_LANDLINE_PREFIXES = ("+771", "+772")
_PHONE_SEPARATORS_PATTERN = re.compile(r"[().]+")
_KAZAKHSTAN_PHONE_PATTERN = re.compile(r"(?:\+?[78])?(7[0-9]{9})")
"""Kazakhstan's phone numbers begin with 7. Inside the country they are dialled with the prefix 8."""


def normalize_phone(value: object) -> object:
    """Normalise `8 701 555 01 23` to `+77015550123`. A non-string is returned unchanged, for the field to reject."""
    if not isinstance(value, str):
        return value
    digits = re.sub(r"^00", "+", _PHONE_SEPARATORS_PATTERN.sub("", remove_separators_from_pasted_number(value)))
    domestic_match = _KAZAKHSTAN_PHONE_PATTERN.fullmatch(digits)
    return f"+7{domestic_match[1]}" if domestic_match else digits


def has_valid_phone_length(phone: str) -> bool:
    """Return False if a normalised phone number begins with +7 and does not continue with exactly ten digits."""
    return not phone.startswith("+7") or len(phone) == len("+77015550123")


def find_first_phone(text: str) -> str | None:
    """Return the first full number of a list such as `2-15-43, 8 701 555 01 23`, normalised.

    A landline gets no text messages, so it is returned only if there is no other number.
    A list in which every full number has a remark is left to a person.
    """
    parts = _PHONE_LIST_SEPARATOR_PATTERN.split(text)
    if not any(_iter_full_phones(parts)):
        return None
    phones = _iter_full_phones(found[0] for part in parts if (found := _NUMBER_AMONG_WORDS_PATTERN.search(part)))
    return min(phones, key=lambda phone: phone.startswith(_LANDLINE_PREFIXES), default=None)


def _iter_full_phones(parts: Iterable[str]) -> Iterator[str]:
    """Numbers that only spaces separate must all be full, because a short one would borrow digits from the next."""
    for part in parts:
        phone = str(normalize_phone(part))
        if _JOINED_PHONES_PATTERN.fullmatch(phone):
            yield from (f"+7{one}" for one in _KAZAKHSTAN_PHONE_PATTERN.findall(phone))
        elif re.fullmatch(PHONE_PATTERN, phone) and has_valid_phone_length(phone):
            yield phone


def format_phone(phone: str) -> str:
    """Group a number that begins with +7 for reading: `+7 701 555 01 23`. Any other number is returned unchanged."""
    return re.sub(r"^\+7(\d{3})(\d{3})(\d\d)(\d\d)$", r"+7 \1 \2 \3 \4", phone)
