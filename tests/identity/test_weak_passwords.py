"""Tests of the list of common passwords, and of the words that are guessable for one person only."""

import gzip
from pathlib import Path

import pytest

from reglament.demo.people import DEMO_PASSWORD
from services.intake.identity.account.password_length import MIN_PASSWORD_LENGTH
from shared.identity import common_passwords
from shared.identity.common_passwords import is_password_common
from shared.identity.guessable import is_password_guessable


@pytest.mark.parametrize("password", ["basketball", "liverpool1", "Football123", "1234567890", "!Dragon2024"])
def test_common_password_is_recognised(password: str) -> None:
    assert is_password_common(password)


def test_list_has_thousands_of_passwords_that_are_long_enough_to_be_chosen() -> None:
    entries = gzip.decompress(Path(common_passwords.__file__).with_suffix(".txt.gz").read_bytes()).decode().split("\n")
    assert sum(len(entry) >= MIN_PASSWORD_LENGTH for entry in entries) > 100_000


@pytest.mark.parametrize(
    "password", ["8350294716", "83502947160284", "mudkettlefern", "ҚОЙШЫТЕРЕЗЕБҰЛТ", "#)&!~^*<?@", DEMO_PASSWORD]
)
def test_no_kind_of_character_is_required_or_forbidden(password: str) -> None:
    assert not is_password_guessable(password)
    assert not is_password_common(password)


@pytest.mark.parametrize("password", ["900101300017", "8 (701) 593-04-28", "17.03.1985"])
def test_number_that_others_may_know_is_guessable(password: str) -> None:
    assert is_password_guessable(password)


def test_own_name_is_guessable_only_for_its_holder() -> None:
    assert is_password_guessable("Бейсенов1985!", ["Асқар Бейсенов"])
    assert not is_password_guessable("Бейсенов1985!", ["Ерлан Сағатов"])
