"""Writes the report as a workbook that can be printed. One sheet counts the applications, and one the complaints."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Any

from openpyxl.styles import Alignment, Font, PatternFill
from openpyxl.worksheet.properties import PageSetupProperties
from openpyxl.worksheet.worksheet import Worksheet

from services.intake.offices.register.filters import RegisterFilters
from services.intake.offices.report.lines import (
    CASE_COUNT_FIELD_NAMES,
    COMPLAINT_COUNT_FIELD_NAMES,
    MONEY_TOTAL_FIELD_NAMES,
)
from services.intake.offices.report.schemas import ComplaintReport, RegisterReportResponse
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.tables.xlsx import new_workbook, set_column_widths, workbook_to_bytes, write_row
from shared.texts.languages import Language
from shared.texts.texts import format_value_in_language, get_display_name_for_code, load_display_names

FILTERABLE_REPORT_GROUPINGS = ("provider", "procedure", "unit", "executor", "step")
REPORT_GROUPINGS = (*FILTERABLE_REPORT_GROUPINGS, "month", "week", "holder")
CASE_COLUMNS = (
    *(name for name in CASE_COUNT_FIELD_NAMES if name != "revoked"),
    "sum",
    "proposed",
    "revoked",
    "revoked_sum",
)
"""A new column goes last, because programs read the others by their position."""
TITLE_COLUMN_WIDTH = 52
COUNT_COLUMN_WIDTH = 13
MONEY_COLUMN_WIDTH = 20
TENGE_CELL_FORMAT = "#,##0.00"
SECTION_HEADING_BACKGROUND = PatternFill("solid", fgColor="E4F0F0")
HEADING_ALIGNMENT = Alignment(wrap_text=True, horizontal="right", vertical="top")


def render_report_workbook(
    report: RegisterReportResponse, filters: RegisterFilters, now: datetime, language: Language
) -> bytes:
    texts = {name: getattr(text, language) for name, text in load_display_names("report").items()}
    counted_at = format_value_in_language(now.astimezone(DEFAULT_TIME_ZONE).replace(second=0, microsecond=0), language)
    notes = (*_describe_filters(report, filters, language), f"{texts['as-of']} {counted_at}")
    book = new_workbook()
    sheet = book.create_sheet(texts["sheet"])
    _write_worksheet_header(sheet, texts["title"], notes, [texts[name] for name in CASE_COLUMNS])
    widths = (MONEY_COLUMN_WIDTH if name in MONEY_TOTAL_FIELD_NAMES else COUNT_COLUMN_WIDTH for name in CASE_COLUMNS)
    set_column_widths(sheet, TITLE_COLUMN_WIDTH, *widths)
    _write_report_line(sheet, texts["total"], report.totals.model_dump(), bold=True)
    for name in REPORT_GROUPINGS if report.totals.all else ():
        _write_section_heading(sheet, texts[f"by-{name}"])
        for line in getattr(report, f"by_{name}"):
            _write_report_line(sheet, _capitalise_first_letter(line.title), line.model_dump())
    if Decimal(report.erased_sum or 0):
        _write_section_heading(sheet, texts["erased-sum"])
        _write_report_line(sheet, texts["erased"], {"sum": report.erased_sum})
    if report.complaints:
        _write_complaint_statistics(book.create_sheet(texts["complaints-sheet"]), report.complaints, notes, texts)
    return workbook_to_bytes(book)


def _write_complaint_statistics(
    sheet: Worksheet, report: ComplaintReport, notes: Sequence[str], texts: Mapping[str, str]
) -> None:
    headings = [texts[f"complaints-{name}"] for name in COMPLAINT_COUNT_FIELD_NAMES]
    _write_worksheet_header(sheet, texts["complaints-title"], notes, headings)
    set_column_widths(sheet, TITLE_COLUMN_WIDTH, *[MONEY_COLUMN_WIDTH] * len(headings))
    write_row(sheet, sheet.max_row + 1, [texts["total"], *report.totals.model_dump().values()], bold=True)
    for name in ("provider", "procedure") if report.totals.all else ():
        _write_section_heading(sheet, texts[f"by-{name}"])
        for line in getattr(report, f"by_{name}"):
            counts = (getattr(line, count) for count in COMPLAINT_COUNT_FIELD_NAMES)
            write_row(sheet, sheet.max_row + 1, [_capitalise_first_letter(line.title), *counts])


def _write_worksheet_header(sheet: Worksheet, title: str, notes: Sequence[str], headings: Sequence[str]) -> None:
    """Write a worksheet's title, notes and column headings, which stay in view when scrolling and are printed on every page."""
    sheet.cell(1, 1, title).font = Font(bold=True, size=14)
    for note in notes:
        sheet.cell(sheet.max_row + 1, 1, note).data_type = "s"
    heading_row = sheet.max_row + 2
    write_row(sheet, heading_row, ["", *headings], bold=True)
    for cell in sheet[heading_row]:
        cell.alignment = HEADING_ALIGNMENT
    sheet.freeze_panes, sheet.print_title_rows = f"A{heading_row + 1}", f"{heading_row}:{heading_row}"
    sheet.page_setup.orientation, sheet.page_setup.paperSize = "landscape", sheet.PAPERSIZE_A4
    sheet.page_setup.fitToHeight, sheet.sheet_properties.pageSetUpPr = 0, PageSetupProperties(fitToPage=True)


def _write_section_heading(sheet: Worksheet, title: str) -> None:
    write_row(sheet, sheet.max_row + 2, [title], bold=True)
    for cell in sheet[sheet.max_row]:
        cell.fill = SECTION_HEADING_BACKGROUND


def _capitalise_first_letter(title: str) -> str:
    return title[:1].upper() + title[1:]


def _write_report_line(sheet: Worksheet, title: str, totals: Mapping[str, Any], bold: bool = False) -> None:
    row = sheet.max_row + 1
    counts = ("" if name in MONEY_TOTAL_FIELD_NAMES else totals.get(name, "") for name in CASE_COLUMNS)
    write_row(sheet, row, [title, *counts], bold)
    for column, name in enumerate(CASE_COLUMNS, 2):
        if name in MONEY_TOTAL_FIELD_NAMES and (amount := totals.get(name)) is not None:
            cell = sheet.cell(row, column, Decimal(amount))
            cell.number_format, cell.font, cell.alignment = (
                TENGE_CELL_FORMAT,
                Font(bold=bold),
                Alignment(vertical="top"),
            )


def _describe_filters(report: RegisterReportResponse, filters: RegisterFilters, language: Language) -> list[str]:
    """Describe the report's filters in words, so that a printed report shows which cases were counted."""

    def translate(name: str) -> str:
        return get_display_name_for_code("report", name, language)

    days = format_value_in_language(f"{filters.first_day or ''}/{filters.last_day or ''}", language, "days")
    notes = [
        f"{translate(f'{filters.by}-on')} {days}" if filters.first_day or filters.last_day else translate("all-time")
    ]
    chosen = [
        line.title
        for name in FILTERABLE_REPORT_GROUPINGS
        if getattr(filters, name)
        for line in getattr(report, f"by_{name}")
    ]
    chosen += [line.title for line in report.by_holder if line.key == filters.holder]
    states = [
        filters.outcome,
        {"now": "overdue", "ever": "late", None: None}[filters.late],
        {True: "unanswered", False: "answered", None: None}[filters.unanswered],
        filters.channel,
        {"now": "in-hearing", "ever": "heard", None: None}[filters.hearing],
        {True: "anew", False: "not-anew", None: None}[filters.anew],
        {True: "revoked", False: "not-revoked", None: None}[filters.revoked],
    ]
    chosen += [translate(state) for state in states if state]
    return [*notes, f"{translate('only')} {'; '.join(chosen)}"] if chosen else notes
