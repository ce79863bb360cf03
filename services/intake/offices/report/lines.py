"""Builds the report on cases from grouped SQL rows, with totals by provider, procedure, executor, step, week and so on."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, timedelta
from functools import lru_cache
from typing import Any
from uuid import UUID

from babel.dates import format_date, format_interval

from services.intake.offices.register.filters import FILTER_VALUE_FOR_EMPTY_FIELD
from services.intake.offices.register.holders import find_holder_title
from services.intake.offices.report.projections import GroupedReportRows
from services.intake.offices.report.schemas import (
    ComplaintReport,
    ComplaintReportLine,
    ComplaintTotals,
    RegisterReportLine,
    RegisterReportResponse,
    RegisterTotals,
)
from shared.calendar.reason import BABEL_LOCALES
from shared.case.loading import load_published_editions
from shared.case.people.officials import load_names_of_officials
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_step_title
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

ReportRow = EventRow | dict[str, Any]
CASE_COUNT_FIELD_NAMES = (
    "all",
    "running",
    "granted",
    "refused",
    "withdrawn",
    "late",
    "overdue",
    "paper",
    "portal",
    "heard",
    "anew",
    "revoked",
)
COMPLAINT_COUNT_FIELD_NAMES = tuple(ComplaintTotals.model_fields)
MONEY_TOTAL_FIELD_NAMES = ("sum", "proposed", "revoked_sum")
NO_CASES = dict.fromkeys((*CASE_COUNT_FIELD_NAMES, "proposed"), 0) | {"are_sums_readable": True}
"""Completes a row of kept sums. The erased cases are counted by their own rows, which also decide who reads the sum."""
MAX_CACHED_WEEK_AND_MONTH_TITLES = 2048
"""The cache size for formatted weeks and months: enough for ten years in three languages. Babel formats them slowly."""


async def build_case_statistics_report(
    work: UnitOfWork, groups: GroupedReportRows, language: Language
) -> RegisterReportResponse:
    rows, locale = groups.by_edition_step_executor_and_unit, BABEL_LOCALES[language]
    digests = {row["edition"] for row in (*rows, *(groups.complaints or ()))}
    editions = {p.digest: p.edition for p in await load_published_editions(work.store) if p.digest in digests}
    titles = _collect_group_titles_by_code(editions.values(), language)
    officials = await load_names_of_officials(work, {row["executor"] for row in rows if row["executor"]})
    names = {str(account): official.name for account, official in officials.items()}
    names[FILTER_VALUE_FOR_EMPTY_FIELD] = get_display_name_for_code("report", "no-executor", language)
    dated = groups.by_week_and_month
    week_titles = {str(row["week"]): _format_week(row["week"], locale) for row in dated}
    month_titles = {str(row["month"]): _format_month(row["month"], locale) for row in dated}
    running = [row for row in rows if row["is_running"]]
    kept = [NO_CASES | dict(row) for row in groups.kept_sums]
    totals = RegisterTotals(**_sum_counts_and_amounts([*rows, *kept]))
    return RegisterReportResponse(
        totals=totals,
        erased_sum=totals.sum and _sum_counts_and_amounts(kept)["sum"],
        by_provider=_list_report_lines_largest_first(
            [*rows, *kept], lambda r: editions[r["edition"]].procedure.provider.code, titles["provider"]
        ),
        by_procedure=_list_report_lines_largest_first(
            [*rows, *kept], lambda row: editions[row["edition"]].code, titles["procedure"]
        ),
        by_unit=_list_report_lines_largest_first(rows, lambda row: row["unit"], titles["unit"]),
        by_executor=_list_report_lines_largest_first(rows, lambda row: row["executor"], names),
        by_step=_list_report_lines_largest_first(running, lambda row: row["step"], titles["step"]),
        by_holder=_list_holder_lines(running, editions, names, language),
        by_week=_group_rows_into_report_lines(dated, lambda row: row["week"], week_titles),
        by_month=_group_rows_into_report_lines([*dated, *kept], lambda row: row["month"], month_titles),
        complaints=None if groups.complaints is None else _build_complaint_statistics(groups.complaints, titles),
    )


def _list_holder_lines(
    rows: Sequence[EventRow], editions: Mapping[str, RegulationEdition], names: Mapping[str, str], language: Language
) -> list[RegisterReportLine]:
    """`names` holds the executors' names by account."""
    held = [{**row, "holder": key} for row in rows for key in row["holders"] or [None]]
    edition_by_key = {row["holder"]: editions[row["edition"]] for row in held if row["holder"]}
    has_several_providers = len({edition.procedure.provider.code for edition in edition_by_key.values()}) > 1
    titles = {
        key: names.get(key) or find_holder_title(edition, key, language, with_provider=has_several_providers) or key
        for key, edition in edition_by_key.items()
    }
    titles[FILTER_VALUE_FOR_EMPTY_FIELD] = get_display_name_for_code("report", "no-step", language)
    return _list_report_lines_largest_first(held, lambda row: row["holder"], titles)


def _build_complaint_statistics(rows: Sequence[EventRow], titles: Mapping[str, Mapping[str, str]]) -> ComplaintReport:
    def list_lines(column: str) -> list[ComplaintReportLine]:
        lines = (
            ComplaintReportLine(key=key, title=titles[column][key], **_count_complaints(rows, **{column: key}))
            for key in sorted({row[column] for row in rows})
        )
        return sorted(lines, key=lambda line: -line.all)

    totals = ComplaintTotals(**_count_complaints(rows))
    return ComplaintReport(totals=totals, by_provider=list_lines("provider"), by_procedure=list_lines("procedure"))


def _count_complaints(rows: Sequence[EventRow], **columns: str) -> dict[str, int]:
    matching = [row for row in rows if all(row[column] == value for column, value in columns.items())]
    return {name: sum(row[name] for row in matching) for name in COMPLAINT_COUNT_FIELD_NAMES}


@lru_cache(maxsize=MAX_CACHED_WEEK_AND_MONTH_TITLES)
def _format_week(monday: date, locale: str) -> str:
    return format_interval(monday, monday + timedelta(days=6), "yMMMd", locale=locale)


@lru_cache(maxsize=MAX_CACHED_WEEK_AND_MONTH_TITLES)
def _format_month(first_day: date, locale: str) -> str:
    return format_date(first_day, "LLLL y", locale=locale)


def _collect_group_titles_by_code(
    editions: Iterable[RegulationEdition], language: Language
) -> dict[str, dict[str, str]]:
    """Return the titles of providers, procedures, settlements and steps, by code. A later edition overrides an earlier one."""
    titles: dict[str, dict[str, str]] = {"provider": {}, "procedure": {}}
    titles |= {
        name: {FILTER_VALUE_FOR_EMPTY_FIELD: get_display_name_for_code("report", f"no-{name}", language)}
        for name in ("unit", "step")
    }
    for edition in editions:
        names = get_display_names(edition)
        titles["provider"][edition.procedure.provider.code] = getattr(names.provider, language)
        titles["procedure"][edition.code] = getattr(names.short, language)
        titles["unit"] |= {code: getattr(title, language) for code, title in edition.act.units.items()}
        titles["step"] |= {
            code: getattr(get_step_title(edition.procedure, code), language) for code in edition.procedure.steps
        }
    return titles


def _group_rows_into_report_lines(
    rows: Iterable[ReportRow], get_key: Callable[[ReportRow], str | UUID | date | None], titles: Mapping[str, str]
) -> list[RegisterReportLine]:
    """Group the rows by `get_key`, and return one report line with totals for each group, ordered by key."""
    rows_by_key = defaultdict[str, list[ReportRow]](list)
    for row in rows:
        rows_by_key[str(get_key(row) or FILTER_VALUE_FOR_EMPTY_FIELD)].append(row)
    return [
        RegisterReportLine(key=key, title=titles.get(key, key), **_sum_counts_and_amounts(rows_by_key[key]))
        for key in sorted(rows_by_key)
    ]


def _list_report_lines_largest_first(
    rows: Iterable[ReportRow], get_key: Callable[[ReportRow], str | UUID | None], titles: Mapping[str, str]
) -> list[RegisterReportLine]:
    return sorted(
        _group_rows_into_report_lines(rows, get_key, titles),
        key=lambda line: (line.key == FILTER_VALUE_FOR_EMPTY_FIELD, -line.all),
    )


def _sum_counts_and_amounts(rows: Sequence[ReportRow]) -> dict[str, Any]:
    """Add up the counts and money of grouped rows. Money totals are None unless the caller may read every case's sum."""
    are_sums_readable = all(row["are_sums_readable"] for row in rows)
    sums = {
        name: f"{sum(row[name] for row in rows):.2f}" if are_sums_readable else None for name in MONEY_TOTAL_FIELD_NAMES
    }
    return {name: sum(row[name] for row in rows) for name in CASE_COUNT_FIELD_NAMES} | sums
