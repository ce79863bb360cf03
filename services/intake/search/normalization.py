"""By which words and numbers an application is found, however they were typed."""

import re
import unicodedata
from collections.abc import Iterable

from services.intake.numbers import normalize_number

MAX_WORD_LENGTH = 60
"""Characters of a word that count."""
SERIAL_DIGITS = 6
"""Digits at the end of an application's number."""
WORD_PATTERN = re.compile(r"[^\W_]+")
IIN_PATTERN = re.compile(r"\D*([0-9]{12})\D*")
APPLICATION_NUMBER_PATTERN = re.compile(r"#?(.+)[-/\\–]([0-9]{4})[-/\\–]([0-9]+)\.?")
LOOKALIKE_LETTERS = str.maketrans("әғқңөұүһіёй", "агкноуухиеи") | str.maketrans("əɵiabcehkmopxty", "аоиавсенкморхту")
"""Kazakh letters, for which many keyboards have Russian ones alone; Latin letters that look like either."""
INVISIBLE_CATEGORIES = ("Cf", "Mn")
"""What comes along with a copied text: soft hyphens, marks of direction, stresses."""


def extract_search_words(texts: Iterable[str | None]) -> list[str]:
    """Each once. Where Kazakh writes йі, Russian has one letter: Сейітов, Сеитов."""
    plain = (
        re.sub("и+", "и", _strip_invisible(text).casefold().translate(LOOKALIKE_LETTERS)) for text in texts if text
    )
    return sorted({word[:MAX_WORD_LENGTH] for text in plain for word in WORD_PATTERN.findall(text)})


def build_tsquery(search_text: str) -> str:
    """Every word is to be found, or one that begins so, a serial number also without its zeros; empty where there is none."""
    return " & ".join(
        f"('{word}':* | '{word.zfill(SERIAL_DIGITS)}')" if word.isdecimal() else f"'{word}':*"
        for word in extract_search_words([search_text])
    )


def extract_iin_or_bin(search_text: str) -> str | None:
    """An IIN or BIN, whatever words stand beside it."""
    match = IIN_PATTERN.fullmatch("".join(_strip_invisible(search_text).replace("-", "").split()))
    return match[1] if match else None


def extract_application_number(search_text: str) -> str | None:
    """An application's number, as its receipt has it."""
    match = APPLICATION_NUMBER_PATTERN.fullmatch(normalize_number(_strip_invisible(search_text)))
    return f"{match[1]}/{match[2]}/{match[3].lstrip('0').zfill(SERIAL_DIGITS)}" if match else None


def _strip_invisible(text: str) -> str:
    normalized = unicodedata.normalize("NFKC", text.replace("№", " "))  # which would become a word, "No"
    return "".join(char for char in normalized if unicodedata.category(char) not in INVISIBLE_CATEGORIES)
