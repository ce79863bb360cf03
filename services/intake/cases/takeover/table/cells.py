"""Parsers for the dates, months and other cells of an office's old tables. An ambiguous value is refused."""

import re
from calendar import monthrange
from contextlib import suppress
from datetime import date, datetime, timedelta
from typing import NamedTuple

from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.vocabulary import load_vocabulary
from shared.tables import people
from shared.tables.cells import CellValue, drop_zero_decimals, parse_date_text, text
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.refusals import CellIsNotValidDate
from shared.texts.pasted_numbers import find_unbroken_iins
from shared.texts.phones import find_first_phone

CASH = "cash"
MAX_DATED_TEXT_LENGTH = 200
SERIAL_EPOCH = date(1899, 12, 30)
SERIALS_OF_THIS_CENTURY = range(36_526, 73_051)
_YEAR_WORD_PATTERN = re.compile(r"(?<=[0-9]) ?(года?|жыл\w*|[гж])\b\.?")
_TIME_PATTERN = re.compile(r"[ t][0-9]{1,2}:[0-9]{2}(:[0-9]{2})?$")
_NUMERIC_DAY_PATTERN = re.compile(r"([0-9]{1,2})([./-]) ?([0-9]{1,2})\2 ?((?:20)?[0-9]{2})")
_INCLUSIVE_WORD_PATTERN = re.compile(r"^(с|по|за|from|through) | (включительно|вкл\.?|месяц|айы|қоса алғанда)$")
_NOTHING_PAID_PATTERN = re.compile(
    r"0|нет|не (выпла|опла|плат)\w+|выплат не было|жоқ|төленбе\w+|төленген жоқ|none|not paid"
)
_END_PATTERN = re.compile(
    r"прекращ|приостан|\bумер(?:\b|л|ш)|смерт|\bвыбы[лвт]|выех|переех|исключ|\bотказ|\bотмен|\bзакрыт|\bснят"
    r"|тоқтатыл|қайтыс|көшіп кет|бас тарт|stopped|died|death|refused|cancelled|moved away",
    re.IGNORECASE,
)
_CASH_PATTERN = re.compile(r"нал(ичн\w+|\.)?|(через )?касс\w+|қолма.қол\w*|(in )?cash", re.IGNORECASE)
_LANGUAGE_PATTERNS = {"kk": "kk|kz|kaz|каз|қаз", "ru": "ru|рус|орыс", "en": "en|англ|ағыл"}


class Month(NamedTuple):
    """A month as a cell names it. `day` is set if the cell is a full date.

    With `may_be_count`, it ends a quarter whose number may instead say how many quarters there are.
    """

    year: int | None
    month: int
    day: int | None = None
    may_be_count: bool = False

    @property
    def is_last_day(self) -> bool:
        return self.year is not None and self.day == monthrange(self.year, self.month)[1]

    @property
    def is_day_before_last(self) -> bool:
        return self.day is not None and not self.is_last_day


def day(cell: CellValue) -> date | None:
    """Read a date cell, a serial number or a date in words or digits. A dash is an empty cell."""
    if isinstance(cell, date):
        return cell.date() if isinstance(cell, datetime) else cell
    written = _TIME_PATTERN.sub("", simplify(cell))
    if is_placeholder_for_no_value(written):
        return None
    if re.fullmatch(r"[0-9]{5}([.,][0-9]+)?", written) and int(written[:5]) in SERIALS_OF_THIS_CENTURY:
        return SERIAL_EPOCH + timedelta(int(written[:5]))
    if numeric := _NUMERIC_DAY_PATTERN.fullmatch(written):
        return _read_numeric_day(*numeric.groups())
    numbers = sorted(re.findall("[0-9]+", written), key=len)
    if len(numbers) == 2 and (named := find_named_month(written)):
        return parse_date_text(f"{numbers[0]}.{named}.{numbers[1]}")
    return parse_date_text(re.sub(r"^([0-9]{4})[./]([0-9]+)[./]", r"\1-\2-", written))


def _read_numeric_day(first: str, separator: str, second: str, year: str) -> date:
    """Only American programs put the month first, and they write slashes."""
    if separator == "-" and len(year) == 2:
        raise CellIsNotValidDate
    if separator == "/" and int(first) <= 12:
        if int(second) <= 12 and int(first) != int(second):
            raise refusals.DayAndMonthUnclear
        first, second = second, first
    return parse_date_text(f"{first}.{second}.20{year[-2:]}")


def month(cell: CellValue) -> Month | None:
    """Read a month such as `11.2026`, «ноябрь 2026», «ноя.26» or «қараша», or any day of it."""
    with suppress(CellIsNotValidDate):
        found = day(cell if isinstance(cell, date) else _INCLUSIVE_WORD_PATTERN.sub("", simplify(cell)))
        return Month(found.year, found.month, found.day) if found else None
    written = _INCLUSIVE_WORD_PATTERN.sub("", simplify(cell))
    numbers = sorted(re.findall("[0-9]+", written), key=len)
    if re.fullmatch(r"[0-9]{1,2}[./, -]20[0-9]{2}|20[0-9]{2}[./-][0-9]{1,2}", written) and 1 <= int(numbers[0]) <= 12:
        return Month(int(numbers[1]), int(numbers[0]))
    if named := find_named_month(written):
        if not numbers:
            return Month(None, named)
        if len(numbers) == 1 and re.search(r"\b20[0-9]{2}\b|[^\W\d][. -]+[0-9]{2}$", written):
            return Month(2000 + int(numbers[0][-2:]), named)
    raise refusals.CellIsNotMonth


def find_month_in_heading(heading: str) -> int | None:
    return next(filter(None, map(find_named_month, heading.casefold().split())), None)


def says_nothing_was_paid(cell: CellValue) -> bool:
    return bool(_NOTHING_PAID_PATTERN.fullmatch(drop_zero_decimals(simplify(cell))))


def mentions_end(*texts: object) -> bool:
    """Return whether a text speaks of a refusal, a stop, a death or a move."""
    return any(_END_PATTERN.search(str(one)) for one in texts)


def destination(cell: CellValue) -> str:
    """Read an IBAN, or a word for cash."""
    return CASH if _CASH_PATTERN.fullmatch(text(cell)) else people.account(cell)


def phone(cell: CellValue) -> str:
    """Read one full number. Any other text is returned as it is, so that its row gets a warning."""
    return find_first_phone(str(cell)) or people.words(cell)


def household(cell: CellValue) -> list[dict[str, str]]:
    if not people.words(cell):
        return []
    members = []
    for member in filter(str.strip, re.split(r"[;\n]", str(cell))):
        numbers = find_unbroken_iins(member)
        name = re.sub(r"[0-9]|ИИН|ЖСН|IIN|[(),:]", " ", member).strip(" -–")
        if len(numbers) != 1 or not name:
            raise refusals.CellIsNotHousehold
        members.append({"number": people.iin(numbers[0]), "name": people.name(name)})
    return members


def language(cell: CellValue) -> str | None:
    if not (written := people.words(cell).casefold()):
        return None
    for code, pattern in _LANGUAGE_PATTERNS.items():
        if re.match(pattern, written):
            return code
    raise refusals.CellIsNotLanguage


def simplify(cell: CellValue) -> str:
    """Return the text in lower case, without guillemets and the word for "year"."""
    return " ".join(_YEAR_WORD_PATTERN.sub(" ", re.sub("[«»]", "", text(cell).casefold())).split()).lstrip("'")


def find_named_month(written: str) -> int | None:
    """Return the month that the text's only word names."""
    words = re.findall(r"[^\W\d]+", written)
    patterns = enumerate(load_vocabulary().months, 1) if len(words) == 1 else ()
    return next((number for number, pattern in patterns if re.fullmatch(pattern, words[0])), None)
