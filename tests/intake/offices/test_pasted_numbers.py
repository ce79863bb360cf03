"""Tests of finding a case's number or a document's code in a pasted text."""

import pytest

from shared.texts.pasted_numbers import extract_document_code, find_written_numbers, keep_only_case_numbers

OWN, OTHER = "ABA/2021/000073", "KRG/2021/000073"


def list_numbers(text: str) -> list[str]:
    return [number for written in find_written_numbers(text) for number in written.list_meanings(("ABA", "KRG"))]


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("ABA/2021/000073-C12", [OWN]),
        ("Өтініш №ABA/2021/000073, 03.02.2021 ж.", [OWN]),
        ("от 03.02.2021 «aba/2021/73» (2021-02-03 10:15)", [OWN]),
        ("заявлениеABA/2021/000073бойынша", [OWN]),
        ("по делу АВА / 2021 /\n000073 1 лист", [OWN]),
        ("ABA\u20132021\u2013\u200b000073", [OWN]),
        ("scan_ABA_2021_000073.pdf", [OWN]),
        ("No ABA 2021 73", [OWN]),
        ("ABA2021000073", [OWN]),
        ("ABA/2021/000 073", [OWN]),
        ("03.02.2021 2021/000073", [OWN, OTHER]),
        ("case 2021 000073", [OWN, OTHER]),
        ("Заявление № 2021/73", [OWN, OTHER]),
        (f"{OWN} и {OTHER}", [OWN, OTHER]),
        ("XYZ/2021/000073", ["XYZ/2021/000073"]),
        ("КРГ/2021/000073", [OWN, OTHER]),
        ("Grant 2021 73", []),
        ("Мектеп 2021/2022", []),
        ("2021-02-03", []),
        ("2021/02/03", []),
        ("200101 500019", []),
    ],
)
def test_number_is_found_in_any_text(text: str, numbers: list[str]) -> None:
    assert list_numbers(text) == list_numbers(keep_only_case_numbers(text)) == numbers


def test_words_around_a_number_are_dropped() -> None:
    assert keep_only_case_numbers(f"Ахметова Сара, {OWN}-C1; Омар 2021/000074") == f"{OWN}, 2021/000074"


@pytest.mark.parametrize("text", ["{}", "https://office.example/papers#{}", f"Код: {{}}, заявление {OWN}."])
def test_document_code_is_found_in_any_text(text: str) -> None:
    assert extract_document_code(text.format("4M2P-QX7D-K93TB")) == "4M2P-QX7D-K93TB"
