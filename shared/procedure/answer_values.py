"""Reads one answer to a typed field as people write it, and writes it in the one form in which it is stored."""

import re
from contextlib import suppress
from datetime import date
from decimal import Decimal
from fractions import Fraction

from shared.identity.number import InvalidIdentificationNumber, is_bin, parse_iin
from shared.procedure.form_fields import FormColumn
from shared.rules.expression import Value
from shared.rules.functions import MAX_YEAR, MIN_YEAR
from shared.rules.numbers import format_number, round_half_up
from shared.rules.parsing import BOOLEAN_BY_NAME
from shared.texts.amounts import (
    TENGE_DECIMAL_PLACES,
    AmountTooLong,
    InvalidAmount,
    WrongUnit,
    count_decimal_places,
    find_unit_in_titles,
    parse_count,
    parse_number,
    parse_tenge,
)
from shared.texts.dates import find_written_date, remove_date_suffix
from shared.texts.pasted import join_text_into_one_line, normalize_pasted_text

MAX_ANSWER_LENGTH = 1000
MAX_ANSWER_DIGITS = 18
"""The limit on the digits before the point, and on those after it."""
_HALF_CHARACTER_PATTERN = re.compile("[\ud800-\udfff]")
"""Matches what is left of an emoji that a client cut in two. It cannot be stored."""
_LATIN_BY_CYRILLIC_LOOKALIKE = str.maketrans("авекмнорстухі", "abekmhopctyxi")


class InvalidAnswer(ValueError):
    """`error_type` and `params` select the message in `shared/texts/fields.yaml`."""

    def __init__(self, error_type: str, **params: object) -> None:
        super().__init__(error_type)
        self.error_type, self.params = error_type, params


def parse_answer(field: FormColumn, written: str) -> Value:
    """Return the value of an answer. That of `rows` is their number. Raise InvalidAnswer."""
    if len(written) > MAX_ANSWER_LENGTH:
        raise InvalidAnswer("string_too_long", max_length=MAX_ANSWER_LENGTH)
    if field.type == "text":
        return _parse_text(written)
    text = normalize_pasted_text(written)
    match field.type:
        case "date":
            return _parse_date(text)
        case "iin":
            return _parse_persons_iin(text)
        case "yes-no" if text not in BOOLEAN_BY_NAME:
            raise InvalidAnswer("bool_parsing")
        case "yes-no":
            return BOOLEAN_BY_NAME[text]
        case "choice" if all(option.code != text for option in field.options):
            raise InvalidAnswer("literal_error")
        case "choice":
            return text
        case "rows":
            return _require_row_count_in_range(field, _parse_number(field, text))
        case "tenge":
            return _require_in_range(field, _parse_sum(text))
    return _require_in_range(field, _parse_number(field, text))


def write_answer(field: FormColumn, value: Value) -> str:
    if isinstance(value, Fraction):
        is_sum = field.type == "tenge"
        return f"{round_half_up(value, TENGE_DECIMAL_PLACES):f}" if is_sum else format_number(value, MAX_ANSWER_DIGITS)
    return str(value).lower() if isinstance(value, bool) else str(value)


def normalize_for_comparison(answer: str) -> str:
    """Return the form in which `once_for` compares answers, so that `KZ 01-a` and `kz01A` are one ear tag.

    A Cyrillic letter counts as the Latin one that it looks like, because nobody can see which keyboard typed it.
    """
    folded = normalize_pasted_text(answer).casefold().translate(_LATIN_BY_CYRILLIC_LOOKALIKE)
    return "".join(filter(str.isalnum, folded)) or answer


def is_blank(written: str) -> bool:
    return not _join_lines(written)


def _join_lines(written: str) -> str:
    return join_text_into_one_line(written.replace("\0", " "))


def _parse_text(written: str) -> str:
    """Keep one line, because a form's input would join the words around a line break when the answer is corrected."""
    if _HALF_CHARACTER_PATTERN.search(written):
        raise InvalidAnswer("string_unicode")
    return _join_lines(written)


def _parse_date(text: str) -> date:
    if (day := find_written_date(remove_date_suffix(text))) is None:
        raise InvalidAnswer("date_parsing")
    if not MIN_YEAR <= day.year <= MAX_YEAR:
        raise InvalidAnswer("date_greater_than" if day.year < MIN_YEAR else "date_less_than")
    return day


def _parse_persons_iin(text: str) -> str:
    with suppress(InvalidIdentificationNumber):
        if not is_bin(number := parse_iin(text)):
            return number
    raise InvalidAnswer("iin_parsing")


def _parse_sum(text: str) -> Fraction:
    try:
        return Fraction(parse_tenge(text))
    except InvalidAmount as error:
        raise InvalidAnswer(error.error_type, decimal_places=TENGE_DECIMAL_PLACES) from None


def _parse_number(field: FormColumn, text: str) -> Fraction:
    unit = find_unit_in_titles(*field.title.text_by_language.values())
    is_whole = field.type != "number"
    try:
        number = Decimal(parse_count(text, unit or "items")) if is_whole else parse_number(text, unit)
    except (WrongUnit, AmountTooLong) as error:
        raise InvalidAnswer(error.error_type) from None
    except InvalidAmount:
        raise InvalidAnswer("int_parsing" if is_whole else "number_parsing") from None
    if count_decimal_places(number) > MAX_ANSWER_DIGITS:
        raise InvalidAnswer("decimal_max_digits")
    return Fraction(number)


def _require_in_range(field: FormColumn, number: Fraction) -> Fraction:
    least = 0 if field.min is None and field.type == "tenge" else field.min
    if least is not None and number < Fraction(least):
        raise InvalidAnswer("greater_than_equal", ge=format_number(Fraction(least)))
    if field.max is not None and number > Fraction(field.max):
        raise InvalidAnswer("less_than_equal", le=format_number(Fraction(field.max)))
    return number


def _require_row_count_in_range(field: FormColumn, count: Fraction) -> Fraction:
    if count < (least := int(field.min or 0)):
        raise InvalidAnswer("too_short", min_length=least)
    if count > field.max_rows:
        raise InvalidAnswer("too_long", max_length=field.max_rows)
    return count
