"""Normalising phone numbers from the ways people type them."""

import pytest

from shared.texts.phones import normalize_phone

NORMALIZED_PHONE = "+77010000001"


@pytest.mark.parametrize(
    "written",
    [
        "8 701 000 00 01",
        "8(701)000-00-01",
        "+7 (701) 000 00 01",
        "7 701 000 00 01",
        "701 000 00 01",
        "+8 701 000 00 01",
        "0077010000001",
        f" {NORMALIZED_PHONE} ",
    ],
)
def test_kazakhstan_phone_number_is_normalized(written: str) -> None:
    assert normalize_phone(written) == NORMALIZED_PHONE


@pytest.mark.parametrize(
    ("written", "kept"), [("+49 30 1234567", "+49301234567"), ("12345", "12345"), ("ask Aliya", "askAliya")]
)
def test_other_phone_numbers_only_lose_separators(written: str, kept: str) -> None:
    assert normalize_phone(written) == kept


def test_non_string_phone_is_returned_unchanged() -> None:
    assert normalize_phone(87010000001) == 87010000001
