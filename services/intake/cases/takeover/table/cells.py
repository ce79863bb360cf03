"""Parsers for the dates, months and other cells of an office's old tables. An ambiguous value is refused."""

import re
from calendar import monthrange
from collections.abc import Iterator
from contextlib import suppress
from datetime import date, datetime, timedelta
from typing import NamedTuple

from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.vocabulary import load_vocabulary
from shared.calendar.deadline import add_months
from shared.identity.contact import find_first_phone
from shared.tables import people
from shared.tables.cells import CellValue, drop_zero_decimals, parse_date_text, text
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.refusals import CellIsNotValidDate
from shared.texts.pasted_numbers import find_unbroken_iins

CASH = "cash"
MONTHS_PER_YEAR = 12
MAX_DATED_TEXT_LENGTH = 200
SERIAL_EPOCH = date(1899, 12, 30)
SERIALS_OF_THIS_CENTURY = range(36_526, 73_051)
_YEAR_WORD_PATTERN = re.compile(r"(?<=[0-9]) ?(года?|жыл\w*|[гж])\b\.?")
_TIME_PATTERN = re.compile(r"[ t][0-9]{1,2}:[0-9]{2}(:[0-9]{2})?$")
_NUMERIC_DAY_PATTERN = re.compile(r"([0-9]{1,2})([./-]) ?([0-9]{1,2})\2 ?((?:20)?[0-9]{2})")
_INCLUSIVE_WORD_PATTERN = re.compile(r"^(с|по|за|from|through) | (включительно|вкл\.?|месяц|айы|қоса алғанда)$")
_PERIOD_SEPARATOR_PATTERN = re.compile(
    r"(?: ?-?(?<![^\W\d])[дтн][ае]н)?(?: бастап)(?: ?[-–—])? | ?-?(?<![^\W\d])[дтн][ае]н |(?<=[^\W\d][дтн][ае]н) "
    r"| ?[-–—] ?| (?:по|до|to|мен) "
)
"""Kazakh marks the start with «бастап», or only with a case ending."""
_PERIOD_ENDING_PATTERN = re.compile(r"( ?-?(?<![^\W\d])[ғгқк][ае])? (дейін|аралығы\w*)$| айлары\w*( аралығы\w*)?$")
_ORDINAL = r"(?P<{}>[1-4]|[^\W\d]+?)(?:(?:-|(?<=[0-9]))(?:[ыои]?й|о?е|і?н?ші|st|nd|rd|th))?"
_QUARTERS_PATTERN = re.compile(
    rf"{_ORDINAL.format('first')}(?: ?[-–—] ?{_ORDINAL.format('last')})?[ -]*"
    r"(?:кв(?:\.|арт\.?|артал\w*)?|(?<!жел)то[қк]сан\w*|quarter|(?P<half>полугоди\w+|жарты ?жылды[қк]\w*|half(?:-year)?))"
)
_DAY_IN_TEXT_PATTERN = re.compile(
    r"(?P<from>\bот ?)?(?<![0-9])(?P<day>(?:"
    r"[0-9]{1,2}(?P<mark>[./-]) ?[0-9]{1,2}(?P=mark) ?(?:20)?[0-9]{2}|20[0-9]{2}[./-][0-9]{1,2}[./-][0-9]{1,2}"
    r"|20[0-9]{2} ?(?:жыл\w*|ж\.?) ?«?[0-9]{1,2}»? [^\W\d]+|«?[0-9]{1,2}»? [^\W\d]+\.? 20[0-9]{2}|(?<=от )[0-9]{5}"
    r")(?![0-9])(?: ?(?:года?|жыл\w*|[гж])\b\.?)?(?:[ t][0-9]{1,2}:[0-9]{2}(?::[0-9]{2})?)?)",
    re.IGNORECASE,
)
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
    """A month as a cell names it. `day` is set if the cell is a full date."""

    year: int | None
    month: int
    day: int | None = None

    @property
    def is_last_day(self) -> bool:
        return self.year is not None and self.day == monthrange(self.year, self.month)[1]


class DecisionCell(NamedTuple):
    """The parts of a cell that names a decision. `words` are all that is neither its number nor its day."""

    number: str | None
    day: str
    words: str


def day(cell: CellValue) -> date | None:
    """Read a date cell, a serial number or a date in words or digits. A dash is an empty cell."""
    if isinstance(cell, date):
        return cell.date() if isinstance(cell, datetime) else cell
    written = _TIME_PATTERN.sub("", _simplify(cell))
    if is_placeholder_for_no_value(written):
        return None
    if re.fullmatch(r"[0-9]{5}([.,][0-9]+)?", written) and int(written[:5]) in SERIALS_OF_THIS_CENTURY:
        return SERIAL_EPOCH + timedelta(int(written[:5]))
    if numeric := _NUMERIC_DAY_PATTERN.fullmatch(written):
        return _read_numeric_day(*numeric.groups())
    numbers = sorted(re.findall("[0-9]+", written), key=len)
    if len(numbers) == 2 and (named := _find_named_month(written)):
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
        found = day(cell if isinstance(cell, date) else _INCLUSIVE_WORD_PATTERN.sub("", _simplify(cell)))
        return Month(found.year, found.month, found.day) if found else None
    written = _INCLUSIVE_WORD_PATTERN.sub("", _simplify(cell))
    numbers = sorted(re.findall("[0-9]+", written), key=len)
    if re.fullmatch(r"[0-9]{1,2}[./, -]20[0-9]{2}|20[0-9]{2}[./-][0-9]{1,2}", written) and 1 <= int(numbers[0]) <= 12:
        return Month(int(numbers[1]), int(numbers[0]))
    if named := _find_named_month(written):
        if not numbers:
            return Month(None, named)
        if len(numbers) == 1 and re.search(r"\b20[0-9]{2}\b|[^\W\d][. -]+[0-9]{2}$", written):
            return Month(2000 + int(numbers[0][-2:]), named)
    raise refusals.CellIsNotMonth


def period(cell: CellValue) -> tuple[Month, Month] | None:
    """Read two months or days, as in «март–декабрь 2026», or quarters or a half of a year."""
    if is_placeholder_for_no_value(text(cell)):
        return None
    written = _simplify(cell)
    if quarters := _find_quarters(written):
        return quarters
    readings = set(_iter_readings_of_period(written)) if len(written) <= MAX_DATED_TEXT_LENGTH else set()
    if len(readings) != 1:
        raise refusals.CellIsNotMonth
    first, last = readings.pop()
    if first.year is None and first.month <= last.month:
        return first._replace(year=last.year), last
    return first, last._replace(year=first.year) if last.year is None and first.month < last.month else last


def _iter_readings_of_period(written: str) -> Iterator[tuple[Month, Month]]:
    """A hyphen also stands inside dates, so every separator is tried. «До» may exclude the month that follows it."""
    written = _PERIOD_ENDING_PATTERN.sub("", written)
    for separator in _PERIOD_SEPARATOR_PATTERN.finditer(written):
        start, end = written[: separator.start()], written[separator.end() :]
        with suppress(refusals.CellIsNotMonth):
            last = month(end)
            if last and last.day and (short := re.fullmatch(r"(?:с )?[0-9]{2}\.(0[1-9]|1[0-2])\.?", start)):
                first: Month | None = Month(None, int(short[1]))
            else:
                first = month(start)
            if first and last and (separator[0] != " до " or last.is_last_day):
                yield first._replace(day=None), last._replace(day=None)


def _find_quarters(written: str) -> tuple[Month, Month] | None:
    """Return the first and last month of a text such as «IV кв. 2026», «2026 3-4 тоқсан» or «1 полугодие»."""
    years = re.findall(r"\b20[0-9]{2}\b", written)
    rest = re.sub(r"^q([1-4])\b", r"\1 quarter", re.sub(r"\b20[0-9]{2}\b|^(за|на|по) ", "", written).strip(" ,"))
    if len(years) > 1 or not (found := _QUARTERS_PATTERN.fullmatch(rest)):
        return None
    first, last = (_find_ordinal(one) for one in (found["first"], found["last"] or found["first"]))
    length = 6 if found["half"] else 3
    if not (first and last and first <= last <= MONTHS_PER_YEAR // length):
        return None
    year = int(years[0]) if years else None
    return Month(year, (first - 1) * length + 1), Month(year, last * length)


def _find_ordinal(written: str) -> int | None:
    latin = written.replace("\N{CYRILLIC SMALL LETTER BYELORUSSIAN-UKRAINIAN I}", "i")
    patterns = enumerate(load_vocabulary().ordinals, 1)
    return next((n for n, pattern in patterns if re.fullmatch(pattern, written) or re.fullmatch(pattern, latin)), None)


def split_decision(cell: str) -> DecisionCell | None:
    """Split a cell such as «№3, 14.01.2026» or «2026 ж. 14 қаңтардағы №3 шешім». Return None for a day alone."""
    written = text(cell)
    days = list(_DAY_IN_TEXT_PATTERN.finditer(written)) if len(written) <= MAX_DATED_TEXT_LENGTH else []
    days = [one for one in days if one["from"]] or days
    if len(days) != 1 or days[0].group("day") == written:
        return None
    rest = f"{written[: days[0].start()]} {written[days[0].end() :]}"
    parts = [part for one in re.split(r"[\s,;()№#]+", rest) if (part := one.strip("./-–—'"))]
    numbers = [part for part in parts if re.search("[0-9]", part)]
    if len(numbers) > 1:
        return None
    words = " ".join(part for part in parts if part not in numbers)
    return DecisionCell(numbers[0] if numbers else None, days[0]["day"], words)


def is_day(cell: object) -> bool:
    """A number is not taken for a day here, because it may be a sum."""
    return isinstance(cell, date) or (isinstance(cell, str) and bool(_DAY_IN_TEXT_PATTERN.fullmatch(text(cell))))


def find_month_in_heading(heading: str) -> int | None:
    return next(filter(None, map(_find_named_month, heading.casefold().split())), None)


def read_last_paid_month(cell: CellValue, *, may_exclude_month: bool) -> Month | None:
    """Return None only if the cell says that nothing was paid. An empty cell or a dash may mean "unknown".

    A day inside a month may be the day of paying for the month before. A spreadsheet stores a month as its first day.
    With `may_exclude_month`, the heading says "until", so only a month's last day is certain.
    """
    if cell is not None and says_nothing_was_paid(cell):
        return None
    if cell is None or re.match(r"(до|until|с|from) ", _simplify(cell)):
        raise refusals.PaidMonthUnclear
    found = quarters[1] if (quarters := _find_quarters(_simplify(cell))) else month(cell)
    if found is None or (not found.is_last_day and (may_exclude_month or found.day not in (None, 1))):
        raise refusals.PaidMonthUnclear
    return found


def says_nothing_was_paid(cell: CellValue) -> bool:
    return bool(_NOTHING_PAID_PATTERN.fullmatch(drop_zero_decimals(_simplify(cell))))


def mentions_end(*texts: object) -> bool:
    """Return whether a text speaks of a refusal, a stop, a death or a move."""
    return any(_END_PATTERN.search(str(one)) for one in texts)


def resolve_first_month(found: Month, decided_on: date) -> date:
    """Without a year, it is certain only from around the decision to the end of that year."""
    return _resolve_month(found, _get_month_before_decision(decided_on), date(decided_on.year, 12, 1))


def resolve_last_month(found: Month, decided_on: date, first: date | None) -> date:
    """Without a year, it lies in the decision's year, or less than a year after the first month."""
    earliest, latest = _get_month_before_decision(decided_on), date(decided_on.year, 12, 1)
    if first:
        earliest, latest = max(earliest, first), max(latest, add_months(first, MONTHS_PER_YEAR - 1))
    return _resolve_month(found, earliest, latest)


def resolve_paid_month(found: Month, decided_on: date, first: date | None, last: date | None, today: date) -> date:
    """Without a year, it lies in the row's period. It can be in the future only within the decision's year."""
    latest = min(last or date.max, max(today, date(decided_on.year, 12, 1)))
    return _resolve_month(found, first or _get_month_before_decision(decided_on), latest)


def _get_month_before_decision(decided_on: date) -> date:
    return date(decided_on.year, max(1, decided_on.month - 1), 1)


def _resolve_month(found: Month, earliest: date, latest: date) -> date:
    if found.year:
        return date(found.year, found.month, 1)
    months = (date(year, found.month, 1) for year in range(earliest.year, latest.year + 1))
    if len(fitting := [one for one in months if earliest <= one <= latest]) != 1:
        raise refusals.CellIsNotMonth
    return fitting[0]


def destination(cell: CellValue) -> str:
    """Read an IBAN, or a word for cash."""
    return CASH if _CASH_PATTERN.fullmatch(text(cell)) else people.account(cell)


def phone(cell: CellValue) -> str:
    """Read the first full number. Any other text is returned as it is, so that its row gets a warning."""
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


def _simplify(cell: CellValue) -> str:
    return " ".join(_YEAR_WORD_PATTERN.sub(" ", re.sub("[«»]", "", text(cell).casefold())).split()).lstrip("'")


def _find_named_month(written: str) -> int | None:
    """Return the month that the text's only word names."""
    words = re.findall(r"[^\W\d]+", written)
    patterns = enumerate(load_vocabulary().months, 1) if len(words) == 1 else ()
    return next((number for number, pattern in patterns if re.fullmatch(pattern, words[0])), None)
