"""Tests of spelling out dates and amounts in the official style."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from shared.documents.spelling import (
    MAX_SPELLED_NUMBER,
    NUMBER_AND_DATE_WORDS_BY_LANGUAGE,
    format_date_following_document_number,
    format_date_with_month_name,
    write_amount_in_words,
    write_number_in_words,
)


def with_plain_spaces(text: str) -> str:
    return text.replace("\N{NO-BREAK SPACE}", " ")


class TestAmount:
    def test_amount_is_written_in_digits_and_words(self) -> None:
        assert (
            with_plain_spaces(write_amount_in_words("2750450.50", "kk"))
            == "2 750 450 (екі миллион жеті жүз елу мың төрт жүз елу) теңге 50 тиын"
        )
        assert (
            with_plain_spaces(write_amount_in_words("2750450.50", "ru"))
            == "2 750 450 (два миллиона семьсот пятьдесят тысяч четыреста пятьдесят) тенге 50 тиын"
        )
        assert with_plain_spaces(write_amount_in_words("3000000.00", "kk")) == "3 000 000 (үш миллион) теңге 00 тиын"

    def test_billions_are_spelled_and_larger_numbers_rejected(self) -> None:
        assert write_number_in_words(1_002_000_112, "ru") == "один миллиард два миллиона сто двенадцать"
        with pytest.raises(ValueError, match="cannot be spelled out in words"):
            write_number_in_words(MAX_SPELLED_NUMBER + 1, "ru")


@pytest.mark.parametrize(
    ("number", "kk", "ru"),
    [
        (0, "нөл", "ноль"),
        (11, "он бір", "одиннадцать"),
        (100, "бір жүз", "сто"),
        (1_001, "бір мың бір", "одна тысяча один"),
        (2_014, "екі мың он төрт", "две тысячи четырнадцать"),
        (21_000, "жиырма бір мың", "двадцать одна тысяча"),
        (1_111_000, "бір миллион бір жүз он бір мың", "один миллион сто одиннадцать тысяч"),
    ],
)
def test_number_is_spelled_in_kazakh_and_russian(number: int, kk: str, ru: str) -> None:
    assert (write_number_in_words(number, "kk"), write_number_in_words(number, "ru")) == (kk, ru)


@given(st.integers(0, MAX_SPELLED_NUMBER), st.integers(0, MAX_SPELLED_NUMBER))
def test_different_numbers_are_spelled_differently(number: int, other: int) -> None:
    for language in ("kk", "ru"):
        assert (write_number_in_words(number, language) == write_number_in_words(other, language)) == (number == other)


class TestDate:
    def test_date_is_written_with_the_month_name(self) -> None:
        assert format_date_with_month_name(date(2019, 12, 25), "kk") == "2019 жылғы 25 желтоқсан"
        assert format_date_with_month_name(date(2020, 3, 1), "ru") == "1 марта 2020 года"

    def test_document_date_takes_the_right_grammatical_form(self) -> None:
        assert format_date_following_document_number(date(2019, 12, 25), "kk") == "2019 жылғы 25 желтоқсандағы"
        assert format_date_following_document_number(date(2020, 7, 3), "kk") == "2020 жылғы 3 шілдедегі"
        assert format_date_following_document_number(date(2019, 12, 25), "ru") == "от 25 декабря 2019 года"

    def test_each_form_has_twelve_month_names(self) -> None:
        assert [
            len(set(NUMBER_AND_DATE_WORDS_BY_LANGUAGE[a][b]))
            for a, b in (("kk", "months"), ("kk", "of_months"), ("ru", "months"))
        ] == [12] * 3
