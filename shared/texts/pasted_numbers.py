"""Find a case's number, an IIN or a document's code in a pasted text, such as a sentence from a letter."""

import re
import unicodedata
from collections.abc import Collection, Iterator
from typing import NamedTuple

from shared.texts.pasted import join_text_into_one_line, normalize_pasted_text

APPLICATION_SERIAL_DIGIT_COUNT = 6
"""The number of digits at the end of an application number."""
_CYRILLIC_TO_LATIN = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI")
"""Maps Cyrillic capitals to the identical-looking Latin ones that numbers use."""
_WHOLE_NUMBER_PATTERN = re.compile(r"#? ?([^\W\d_]{2,6}) ?[-/\\] ?([0-9]{4}) ?[-/\\]((?: ?[0-9]){1,6})\.?")
"""Matches a number that stands alone, and may therefore have spaces anywhere in its serial."""
_YEAR_AND_SERIAL_PATTERN = re.compile(
    r"(?<![0-9])(?=(?P<year>(?:19|20)[0-9]{2})(?P<link> ?[-/\\_.] ?| |(?=[0-9]{6}))"
    r"(?P<serial>0[0-9]{2} [0-9]{3}|0{0,6}[0-9]{1,6})(?![0-9]))"
)
"""Matches by looking ahead, so that the year of a date cannot consume the number that follows it."""
_PREFIX_PATTERN = re.compile(r"(?<![^\W\d_])(?P<prefix>[^\W\d_]{2,6})(?P<link> ?[-/\\_.]? ?)$")
_WORD_RUN_INTO_PREFIX_PATTERN = re.compile(r"(?<=[a-zа-яёәғқңөұүһі])(?=[A-Z]{2,6}\b)")
_MAX_PREFIX_WITH_LINK_LENGTH = 9
_UNBROKEN_IIN_PATTERN = re.compile(r"(?<![0-9])[0-9]{12}(?![0-9])")
_DOCUMENT_CODE_PATTERN = re.compile(r"\b(?![A-Z]{4}-(?:19|20)[0-9]{2}-[0-9]{5})\w{4}-\w{4}-\w{5}\b")


class WrittenNumber(NamedTuple):
    """A year and a serial number in a text. Only an installation's prefixes can tell whether they are a case's number.

    - `prefix`: the short word before them, or an empty string.
    - `is_prefix_attached`: that word is certainly meant as a prefix, as in `SZK/2016/295`.
    - `needs_prefix`: without a prefix, they are more likely something else, as in `2016-04` or `Grant 2019 5`.
    """

    prefix: str
    year: str
    serial: int
    is_prefix_attached: bool
    needs_prefix: bool

    def list_meanings(self, prefixes: Collection[str]) -> list[str]:
        """Return the numbers that this can stand for, as receipts print them. A Cyrillic prefix matches every office."""
        if (self.is_prefix_attached and self.prefix.isascii()) or self.prefix in prefixes:
            prefixes = [self.prefix]
        elif self.needs_prefix and not self.is_prefix_attached:
            return []
        return [f"{prefix}/{self.year}/{self.serial:0{APPLICATION_SERIAL_DIGIT_COUNT}}" for prefix in prefixes]

    def __str__(self) -> str:
        if self.is_prefix_attached:
            return self.list_meanings([self.prefix])[0]
        serial = f" {self.serial}" if self.needs_prefix else f"/{self.serial:0{APPLICATION_SERIAL_DIGIT_COUNT}}"
        return f"{self.prefix} {self.year}{serial}".strip()


def find_written_numbers(text: str) -> list[WrittenNumber]:
    """Return whatever may be a case's number in the text. A complaint's number contains its case's."""
    plain = normalize_pasted_text(unicodedata.normalize("NFKC", join_text_into_one_line(text).replace("№", "#")))
    plain = plain.replace("\0", "").replace("\N{FRACTION SLASH}", "/").replace("\N{DIVISION SLASH}", "/")
    plain = _WORD_RUN_INTO_PREFIX_PATTERN.sub(" ", plain)
    if whole := _WHOLE_NUMBER_PATTERN.fullmatch(plain):
        return [WrittenNumber(_to_latin_capitals(whole[1]), whole[2], int(whole[3].replace(" ", "")), True, False)]
    return list(dict.fromkeys(_iter_written_numbers(plain)))


def keep_only_case_numbers(text: str) -> str:
    """Return the text's possible case numbers without the words around them, which may name a person."""
    return ", ".join(map(str, find_written_numbers(text)))


def find_unbroken_iins(text: str) -> list[str]:
    return _UNBROKEN_IIN_PATTERN.findall(normalize_pasted_text(text))


def extract_document_code(text: str) -> str:
    """Return the verification code in a text or in a printed link. Without one, return the text's last segment."""
    codes = _DOCUMENT_CODE_PATTERN.findall(normalize_pasted_text(text))
    with_digits = [code for code in codes if re.search("[0-9]", code)]
    return str((with_digits or codes or re.split("[/#]", text.strip()))[-1])


def _iter_written_numbers(plain: str) -> Iterator[WrittenNumber]:
    has_words = any(map(str.isalpha, plain))
    for match in _YEAR_AND_SERIAL_PATTERN.finditer(plain):
        start, serial = match.start(), match["serial"].replace(" ", "")
        is_padded, has_slash = len(serial) >= APPLICATION_SERIAL_DIGIT_COUNT, "/" in match["link"]
        if has_slash and not re.match("/[0-9]", plain[match.end("serial") :]):
            stands_alone = is_padded or not has_words or plain[:start].rstrip().endswith("#")
        else:
            stands_alone = is_padded and serial.startswith("0") and bool(match["link"])
        before = _PREFIX_PATTERN.search(plain, max(0, start - _MAX_PREFIX_WITH_LINK_LENGTH), start)
        is_attached = bool(before and "/" in before["link"] and has_slash)
        is_prefix = before and (is_attached or before["prefix"].isupper() or re.search("[A-Za-z]", before["prefix"]))
        prefix = _to_latin_capitals(before["prefix"]) if before and is_prefix else ""
        prefix = prefix if is_attached or prefix.isascii() else ""
        if prefix or stands_alone:
            yield WrittenNumber(prefix, match["year"], int(serial), is_attached, not stands_alone)


def _to_latin_capitals(word: str) -> str:
    return word.upper().translate(_CYRILLIC_TO_LATIN)
