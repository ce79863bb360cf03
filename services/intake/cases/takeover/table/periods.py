"""Reads the period and the last paid month of a row, and finds the year of a month that has none."""

import re
from collections.abc import Iterator
from contextlib import suppress
from datetime import date

from services.intake.cases.takeover.table import refusals
from services.intake.cases.takeover.table.cells import (
    MAX_DATED_TEXT_LENGTH,
    Month,
    find_named_month,
    month,
    says_nothing_was_paid,
    simplify,
)
from services.intake.cases.takeover.table.vocabulary import load_vocabulary
from shared.calendar.deadline import add_months
from shared.tables.cells import CellValue, text
from shared.tables.placeholders import is_placeholder_for_no_value

MONTHS_PER_YEAR = 12
LAST_YEAR_OF_THIS_CENTURY = 2099
_PERIOD_SEPARATOR_PATTERN = re.compile(
    r"(?: ?-?(?<![^\W\d])[дтн][ае]н)?(?: бастап)(?: ?[-–—])? | ?-?(?<![^\W\d])[дтн][ае]н |(?<=[^\W\d][дтн][ае]н) "
    r"| ?[-–—] ?| (?:по|до|to|мен) "
)
"""Kazakh marks the start with «бастап», or only with a case ending."""
_PLAIN_SEPARATOR_PATTERN = re.compile(r" ?[–—] ?| - | по | to |(?<=[^\W\d])-(?=[^\W\d])|(?<=[. ][0-9]{4})-")
_DAY_WITHOUT_YEAR_PATTERN = re.compile(r"(?:с )?([0-9]{1,2}) [^\W\d]+")
_PERIOD_ENDING_PATTERN = re.compile(r"( ?-?(?<![^\W\d])[ғгқк][ае])? (дейін|аралығы\w*)$| айлары\w*( аралығы\w*)?$")
_ORDINAL = r"(?P<{}>[1-4]|[^\W\d]+?)(?:(?:-|(?<=[0-9]))(?:[ыои]?й|о?е|і?н?ші|st|nd|rd|th))?"
_QUARTERS_PATTERN = re.compile(
    rf"{_ORDINAL.format('first')}(?:(?: ?[-–—] ?|(?P<and> и | және )){_ORDINAL.format('last')})?[ -]*"
    r"(?:кв(?:\.|арт\.?|артал\w*)?|(?<!жел)то[қк]сан(?!нан)\w*|quarter|(?P<half>полугоди\w+|жарты ?жылды[қк]\w*|half(?:-year)?))"
)
_YEAR_OF_QUARTER_PATTERN = re.compile(r"(?<![0-9])20[0-9]{2}(?![0-9])|(?<=[^\W\d][. ])[23][0-9]$|(?<=\. )[23][0-9]$")
_COUNT_PATTERN = re.compile(r"квартал(а|ов)$|полугоди[яй]$|[1-4] (то[қк]сан[ғг]|жарты ?жылды[қк]{2})а$")
_COUNT_OR_ORDINAL_PATTERN = re.compile(
    r"(за |на )?([1-4] ?(кв\.?|кварт\.?|то[қк]сан|жарты ?жылды[қк])|1 (квартал|полугодие|quarter|half(-year)?))"
)


def period(cell: CellValue) -> tuple[Month, Month] | None:
    """Read two months or days, as in «март–декабрь 2026», or quarters or a half of a year.

    An end before a month's last day may exclude that month. Only a plain range may have one, and its row is asked about.
    """
    if is_placeholder_for_no_value(text(cell)):
        return None
    written = simplify(cell)
    if quarters := _find_quarters(written):
        return quarters
    readings = set(_iter_readings_of_period(written)) if len(written) <= MAX_DATED_TEXT_LENGTH else set()
    if len(readings) != 1:
        raise refusals.CellIsNotMonth
    first, last = readings.pop()
    if last.is_day_before_last and not _is_plain_range(written):
        raise refusals.PeriodEndUnclear
    if first.year is None and first.month <= last.month:
        return first._replace(year=last.year), last
    return first, last._replace(year=first.year) if last.year is None and first.month < last.month else last


def _is_plain_range(written: str) -> bool:
    parts = _PLAIN_SEPARATOR_PATTERN.split(written)
    with suppress(refusals.CellIsNotMonth):
        return len(parts) == 2 and all(map(month, parts))
    return False


def _iter_readings_of_period(written: str) -> Iterator[tuple[Month, Month]]:
    """A hyphen also stands inside dates, so every separator is tried. «До» may exclude the month that follows it."""
    written = _PERIOD_ENDING_PATTERN.sub("", written)
    for separator in _PERIOD_SEPARATOR_PATTERN.finditer(written):
        with suppress(refusals.CellIsNotMonth):
            first, last = _read_ends(written[: separator.start()], written[separator.end() :])
            if first and last and (separator[0] != " до " or last.day):
                yield first._replace(day=None), last


def _read_ends(start: str, end: str) -> tuple[Month | None, Month | None]:
    """One of two days may lack its year."""
    if (short := _DAY_WITHOUT_YEAR_PATTERN.fullmatch(end)) and (named := find_named_month(end)):
        first = month(start)
        if not (first and first.year and first.day and first.month < named):
            raise refusals.CellIsNotMonth
        return first, month(f"{short[1]}.{named}.{first.year}")
    last = month(end)
    if last and last.day:
        if short := re.fullmatch(r"(?:с )?[0-9]{2}\.(0[1-9]|1[0-2])\.?", start):
            return Month(None, int(short[1])), last
        if _DAY_WITHOUT_YEAR_PATTERN.fullmatch(start) and (named := find_named_month(start.removeprefix("с "))):
            return Month(None, named), last
    return month(start), last


def _find_quarters(written: str) -> tuple[Month, Month] | None:
    """Return the first and last month of a text such as «IV кв. 2026», «2026 3-4 тоқсан» or «1 полугодие»."""
    years = _YEAR_OF_QUARTER_PATTERN.findall(written)
    rest = re.sub(r"^(за|на|по) ", "", _YEAR_OF_QUARTER_PATTERN.sub("", written)).strip(" ,")
    if len(years) > 1 or not (found := _QUARTERS_PATTERN.fullmatch(re.sub(r"^q([1-4])\b", r"\1 quarter", rest))):
        return None
    first, last = (_find_ordinal(one) for one in (found["first"], found["last"] or found["first"]))
    length = 6 if found["half"] else 3
    if not (first and last and first <= last <= MONTHS_PER_YEAR // length) or (found["and"] and last != first + 1):
        return None
    if _COUNT_PATTERN.search(rest):
        raise refusals.QuarterMayBeCount
    year = 2000 + int(years[0][-2:]) if years else None
    may_be_count = bool(_COUNT_OR_ORDINAL_PATTERN.fullmatch(written))
    return Month(year, (first - 1) * length + 1), Month(year, last * length, may_be_count=may_be_count)


def _find_ordinal(written: str) -> int | None:
    latin = written.replace("\N{CYRILLIC SMALL LETTER BYELORUSSIAN-UKRAINIAN I}", "i")
    patterns = enumerate(load_vocabulary().ordinals, 1)
    return next((n for n, pattern in patterns if re.fullmatch(pattern, written) or re.fullmatch(pattern, latin)), None)


def read_last_paid_month(cell: CellValue, *, may_exclude_month: bool) -> Month | None:
    """Return None only if the cell says that nothing was paid. An empty cell or a dash may mean "unknown".

    A day inside a month may be the day of paying for the month before. A spreadsheet stores a month as its first day.
    With `may_exclude_month`, the heading says "until", so only a month's last day is certain.
    """
    if cell is not None and says_nothing_was_paid(cell):
        return None
    if cell is None or re.match(r"(до|until|с|from) ", simplify(cell)):
        raise refusals.PaidMonthUnclear
    found = quarters[1] if (quarters := _find_quarters(simplify(cell))) else month(cell)
    if found is None or (not found.is_last_day and (may_exclude_month or found.day not in (None, 1))):
        raise refusals.PaidMonthUnclear
    return found


def resolve_first_month(found: Month, decided_on: date) -> date:
    """Without a year, it is certain only from around the decision to the end of that year."""
    if found.year and found.year > LAST_YEAR_OF_THIS_CENTURY:
        raise refusals.CellIsNotMonth
    return _resolve_month(found, _get_month_before_decision(decided_on), date(decided_on.year, 12, 1))


def resolve_last_month(found: Month, decided_on: date, first: date | None) -> date:
    """Without a year, it lies in the decision's year, or less than a year after the first month."""
    earliest, latest = _get_month_before_decision(decided_on), date(decided_on.year, 12, 1)
    if first:
        earliest, latest = max(earliest, first), max(latest, add_months(first, MONTHS_PER_YEAR - 1))
    return _resolve_month(found, earliest, latest)


def resolve_paid_month(found: Month, decided_on: date, first: date | None, last: date | None, today: date) -> date:
    """Without a year, it lies in the row's period. It can be in the future only within the decision's year."""
    if found.may_be_count and not (first and first.month == 1):
        raise refusals.QuarterMayBeCount
    if first and last and first <= last and not found.year:
        months_after_first = (found.month - first.month) % MONTHS_PER_YEAR
        if add_months(first, months_after_first) > last:
            raise refusals.PaidMonthOutsidePeriod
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
