"""Render an evaluation sheet as XLSX: the official form, plus worksheets for reasons, organisations and missing
facts.
"""

from collections.abc import Iterable, Iterator, Sequence

from openpyxl import Workbook
from openpyxl.worksheet.worksheet import Worksheet

from services.scoring.papers.form import PrintableSheet
from shared.tables.xlsx import new_workbook, set_column_widths, workbook_to_bytes, write_row

MAX_LISTED_ORGANISATIONS = 5_000
"""How many organisations the workbook lists per row of the evaluation sheet.

If more organisations determined the row's score, a last line gives their number.
"""
RowValues = Sequence[str | int]


def render_workbook(*forms: PrintableSheet) -> bytes:
    """Render an evaluation sheet as XLSX with deterministic output.

    If several forms are given, they must be parts of one sheet, with the same state body, year and language.
    """
    book, first = new_workbook(), forms[0]
    book.properties.title, book.properties.language = first.label("sheet"), first.language
    book.properties.creator = "Reglament"
    _add_official_form_worksheet(book, forms)
    for position, form in enumerate(forms, 1):
        _add_detail_worksheets(book, form, f"{position}. " if len(forms) > 1 else "")
    return workbook_to_bytes(book)


def _add_official_form_worksheet(book: Workbook, forms: Sequence[PrintableSheet]) -> None:
    first = forms[0]
    sheet = book.create_sheet(first.label("sheet"))
    set_column_widths(sheet, 8, 100, 14)
    header_lines = [
        first.label("form"),
        first.label("sheet"),
        first.body,
        first.label("body"),
        first.period,
        first.label("period"),
    ]
    for number, text in enumerate(header_lines, 1):
        write_row(sheet, number, ["", text], bold=number in (2, 3, 5))
    for form in forms:
        _append_sheet_part_to_worksheet(sheet, form)
    for form in forms:
        notes = [f"{name}: {value}" for name, value in form.notes]
        for note in notes if len(forms) == 1 else [form.part, *notes]:
            write_row(sheet, sheet.max_row + 1, ["", note])
    if len(forms) == 1:
        sheet.print_title_rows = f"{len(header_lines) + 2}:{len(header_lines) + 2}"
    sheet.page_setup.paperSize, sheet.page_setup.fitToHeight = sheet.PAPERSIZE_A4, 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True


def _append_sheet_part_to_worksheet(sheet: Worksheet, form: PrintableSheet) -> None:
    """Append one part of the evaluation sheet, with its total score, below the worksheet's existing rows."""
    write_row(sheet, sheet.max_row + 1, ["", form.part], bold=True)
    write_row(sheet, sheet.max_row + 1, [form.label(w) for w in ("number", "criterion", "points")], bold=True)
    for line in form.lines:
        write_row(sheet, sheet.max_row + 1, [line.number, line.title, _to_number_cell(line.points)])
    write_row(sheet, sheet.max_row + 1, ["", form.label("total"), _to_number_cell(form.total)], bold=True)


def _add_detail_worksheets(book: Workbook, form: PrintableSheet, title_prefix: str) -> None:
    """Add the worksheets that explain the scores of one evaluation sheet part: reasons, organisations and missing
    facts.
    """
    headings = [form.label(w) for w in ("number", "points", "max", "paragraph", "because")]
    _add_table_worksheet(
        book, title_prefix + form.label("reasons"), headings, _build_score_explanation_rows(form), (8, 14, 10, 22, 100)
    )
    headings = [form.label(w) for w in ("row", "organisation")]
    _add_table_worksheet(
        book, title_prefix + form.label("organisations"), headings, _build_organisation_rows(form), (8, 30)
    )
    if form.missing:
        headings = [form.label(w) for w in ("row", "organisation", "what", "whom")]
        gaps = ((m.row, m.organisation or "", m.what, m.whom) for m in form.missing)
        _add_table_worksheet(book, title_prefix + form.label("missing"), headings, gaps, (8, 18, 50, 50))


def _add_table_worksheet(
    book: Workbook, title: str, headings: Sequence[str], lines: Iterable[RowValues], column_widths: Sequence[int]
) -> None:
    sheet = book.create_sheet(title.partition(" (")[0])  # A worksheet's name is limited to 31 characters.
    set_column_widths(sheet, *column_widths)
    write_row(sheet, 1, headings, bold=True)
    sheet.freeze_panes = "A2"
    for number, line in enumerate(lines, 2):
        write_row(sheet, number, line)


def _build_score_explanation_rows(form: PrintableSheet) -> Iterator[RowValues]:
    for line in form.lines:
        if row := line.scored:
            yield (
                line.number,
                _to_number_cell(line.points),
                row.max,
                form.format_legal_paragraph_reference(row),
                row.because,
            )


def _build_organisation_rows(form: PrintableSheet) -> Iterator[RowValues]:
    for line in form.lines:
        if line.scored:
            yield from ((line.number, bin_) for bin_ in line.scored.organisations[:MAX_LISTED_ORGANISATIONS])
            if more := form.count_unlisted_organisations(line.scored, MAX_LISTED_ORGANISATIONS):
                yield line.number, form.label("others", count=more)


def _to_number_cell(points: str) -> str | int:
    return int(points) if points.isdecimal() else points
