"""Spells out dates and amounts in the official style, in Kazakh and Russian."""

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any, Literal

from shared.texts.bundled_yaml import load_bundled_yaml

DocumentLanguage = Literal["kk", "ru"]
"""The languages in which documents are written."""

NUMBER_AND_DATE_WORDS_BY_LANGUAGE: dict[str, dict[str, Any]] = load_bundled_yaml(Path(__file__).with_suffix(".yaml"))
KAZAKH_NUMBER_AND_DATE_WORDS = NUMBER_AND_DATE_WORDS_BY_LANGUAGE["kk"]
RUSSIAN_NUMBER_AND_DATE_WORDS = NUMBER_AND_DATE_WORDS_BY_LANGUAGE["ru"]
MAX_SPELLED_NUMBER = 10**12 - 1


def format_date_with_month_name(at: date, language: DocumentLanguage) -> str:
    """Format a date in the official style, such as «2019 жылғы 25 желтоқсан» or «25 декабря 2019 года»."""
    month = NUMBER_AND_DATE_WORDS_BY_LANGUAGE[language]["months"][at.month - 1]
    return f"{at.year} жылғы {at.day} {month}" if language == "kk" else f"{at.day} {month} {at.year} года"


def format_date_following_document_number(at: date, language: DocumentLanguage) -> str:
    """Format a date as it follows a document's number ("dated ..."), such as «от 25 декабря 2019 года»."""
    if language == "kk":
        return f"{at.year} жылғы {at.day} {KAZAKH_NUMBER_AND_DATE_WORDS['of_months'][at.month - 1]}"
    return f"от {format_date_with_month_name(at, language)}"


def write_amount_in_words(amount: str, language: DocumentLanguage) -> str:
    """Format an amount in digits and words, such as «3 000 000 (үш миллион) теңге 00 тиын». Raise ValueError if it is
    too large.
    """
    whole, _, part = f"{Decimal(amount):.2f}".partition(".")
    digits = f"{int(whole):,}".replace(",", "\N{NO-BREAK SPACE}")
    unit = "теңге" if language == "kk" else "тенге"
    return f"{digits} ({write_number_in_words(int(whole), language)}) {unit} {part}\N{NO-BREAK SPACE}тиын"


def write_number_in_words(number: int, language: DocumentLanguage) -> str:
    """Write a whole number in words.

    In Kazakh, 100 is written «бір жүз» (one hundred) instead of «жүз» (hundred), so that nobody can insert another word
    before it.
    """
    if not 0 <= number <= MAX_SPELLED_NUMBER:
        raise ValueError(f"{number} cannot be spelled out in words")
    if number == 0:
        return "нөл" if language == "kk" else "ноль"
    groups = [(power, number // 1000**power % 1000) for power in (3, 2, 1, 0)]
    spell_group = _spell_three_digits_in_kazakh if language == "kk" else _spell_three_digits_in_russian
    return " ".join(spell_group(group, power) for power, group in groups if group)


def _spell_three_digits_in_kazakh(group: int, power: int) -> str:
    hundreds = (KAZAKH_NUMBER_AND_DATE_WORDS["ones"][group // 100], "жүз") if group >= 100 else ()
    return _join_words(
        *hundreds,
        KAZAKH_NUMBER_AND_DATE_WORDS["tens"][group // 10 % 10],
        KAZAKH_NUMBER_AND_DATE_WORDS["ones"][group % 10],
        KAZAKH_NUMBER_AND_DATE_WORDS["thousands"][power],
    )


def _spell_three_digits_in_russian(group: int, power: int) -> str:
    rest = group % 100
    tens, ones = (
        ("", RUSSIAN_NUMBER_AND_DATE_WORDS["ones"][rest])
        if rest < 20
        else (RUSSIAN_NUMBER_AND_DATE_WORDS["tens"][rest // 10], RUSSIAN_NUMBER_AND_DATE_WORDS["ones"][rest % 10])
    )
    if power == 1:
        ones = RUSSIAN_NUMBER_AND_DATE_WORDS["feminine"].get(ones, ones)
    last = 0 if 11 <= rest <= 14 else rest % 10
    form = 0 if last == 1 else 1 if last in (2, 3, 4) else 2
    return _join_words(
        RUSSIAN_NUMBER_AND_DATE_WORDS["hundreds"][group // 100],
        tens,
        ones,
        RUSSIAN_NUMBER_AND_DATE_WORDS["thousands"][power][form],
    )


def _join_words(*words: str) -> str:
    return " ".join(filter(None, words))
