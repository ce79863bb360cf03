"""Build a blank XLSX template for a table, with headings in one language, a help sheet and drop-down lists."""

from collections.abc import Mapping, Sequence

from openpyxl.utils import get_column_letter
from openpyxl.worksheet.datavalidation import DataValidation
from openpyxl.worksheet.worksheet import Worksheet

from shared.procedure.basics import TrilingualName
from shared.tables.columns import ColumnDefinition, TableDefinition
from shared.tables.headings import quote_heading
from shared.tables.sheets import MAX_ROWS
from shared.tables.xlsx import new_workbook, set_column_widths, workbook_to_bytes, write_row
from shared.texts.languages import Language

MAX_COLUMN_WIDTH_CHARACTERS = 60
_HELP_SHEET_NAME = TrilingualName(kk="Толтыру тәртібі", ru="Как заполнять", en="How to fill in")
_REQUIRED_LABEL = TrilingualName(kk="міндетті", ru="обязательно", en="required")


def build_xlsx_template(
    table: TableDefinition,
    sheet_name: TrilingualName,
    language: Language,
    choices: Mapping[str, Sequence[str]],
    lists: Mapping[str, Sequence[str]] | None = None,
) -> bytes:
    """Return a blank XLSX template for this kind of table, with headings in the given language.

    `choices` defines drop-down lists. It maps the name of a cell parser to the values allowed in the columns that use
    that parser. All data cells are formatted as text, so that numbers keep their leading zeros and dates stay as typed.

    `lists` maps a column's code to choices that are too long for a formula, or contain commas. They are written on the
    help sheet.
    """
    offered = [column for column in table.columns if column.offered]
    return build_template_of_sheets(table, [(sheet_name, offered)], language, choices, lists or {})


def build_template_of_sheets(
    table: TableDefinition,
    sheets: Sequence[tuple[TrilingualName, Sequence[ColumnDefinition]]],
    language: Language,
    choices: Mapping[str, Sequence[str]],
    lists: Mapping[str, Sequence[str]],
) -> bytes:
    """Return a template in which each sheet has its own selection of the table's columns."""
    book = new_workbook()
    for name, columns in sheets:
        _fill_data_sheet(book.create_sheet(name.text_by_language[language]), columns, language, choices)
    help_sheet = book.create_sheet(_HELP_SHEET_NAME.text_by_language[language])
    _fill_help_sheet(help_sheet, table, language)
    for column in table.columns:
        if values := lists.get(column.code):
            source = _write_list(help_sheet, column.heading.text_by_language[language], values)
            for sheet, (_, columns) in zip(book.worksheets, sheets, strict=False):
                if column in columns:
                    _add_drop_down_list(sheet, get_column_letter(columns.index(column) + 1), source, values)
    return workbook_to_bytes(book)


def _fill_data_sheet(
    sheet: Worksheet, offered: Sequence[ColumnDefinition], language: Language, choices: Mapping[str, Sequence[str]]
) -> None:
    set_column_widths(sheet, *(24 for _ in offered))
    write_row(sheet, 1, [column.heading.text_by_language[language] for column in offered], bold=True)
    sheet.freeze_panes = "C2"
    for position, column in enumerate(offered, 1):
        letter = get_column_letter(position)
        sheet.column_dimensions[letter].number_format = "@"
        if column.reads in choices:
            words = ",".join(choices[column.reads])
            validation = DataValidation(type="list", formula1=f'"{words}"', allow_blank=True)
            validation.add(f"{letter}2:{letter}{MAX_ROWS}")
            sheet.add_data_validation(validation)


def _write_list(help_sheet: Worksheet, heading: str, values: Sequence[str]) -> str:
    """Write the values of a drop-down list in rows that an import skips, and return their range."""
    first = help_sheet.max_row + 2
    for row, value in enumerate(values, first):
        write_row(help_sheet, row, [quote_heading(heading), value])
    return f"'{help_sheet.title}'!$B${first}:$B${first + len(values) - 1}"


def _add_drop_down_list(sheet: Worksheet, letter: str, source: str, values: Sequence[str]) -> None:
    validation = DataValidation(type="list", formula1=source, allow_blank=True)
    validation.add(f"{letter}2:{letter}{MAX_ROWS}")
    sheet.add_data_validation(validation)
    sheet.column_dimensions[letter].width = min(max(map(len, values)), MAX_COLUMN_WIDTH_CHARACTERS)


def _fill_help_sheet(sheet: Worksheet, table: TableDefinition, language: Language) -> None:
    """Write one row of help per column, in a form that an import recognises and skips."""
    set_column_widths(sheet, 50, 100, 14)
    for row, column in enumerate(table.columns, 1):
        heading, hint = column.heading.text_by_language[language], column.hint.text_by_language[language]
        required = column.required and column.offered
        write_row(
            sheet, row, [quote_heading(heading), hint, _REQUIRED_LABEL.text_by_language[language] if required else ""]
        )
