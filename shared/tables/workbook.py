"""Read the sheets of an XLSX workbook row by row. Memory use is bounded, whatever size the workbook declares."""

import re
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import IO, Any
from xml.etree.ElementTree import Element, iterparse

from openpyxl.reader.workbook import WorkbookParser
from openpyxl.styles.stylesheet import Stylesheet
from openpyxl.utils.cell import range_boundaries
from openpyxl.worksheet._reader import WorkSheetParser
from openpyxl.xml.constants import SHEET_MAIN_NS

from shared.tables.archive import (
    SheetLayout,
    parse_xml_part,
    report_errors_as_damaged_file,
    scan_sheet_layout,
    validate_workbook_archive,
)
from shared.tables.cells import CellValue
from shared.tables.headings import MAX_ROWS_TO_SEARCH_FOR_HEADER
from shared.tables.package import WorkbookArchive, XlsxInternalFileNames, find_comments_part
from shared.tables.refusals import ErrorInCell, FormulaInCell, TableFileDamaged
from shared.tables.sheets import MAX_SHEET_NAME_LENGTH, TableRow, TableSheet, UnreadableCell, build_row

_XLSX_CHARACTER_ESCAPE_PATTERN = re.compile(r"_x((?![Dd][89A-Fa-f])[0-9A-Fa-f]{4})_")
"""Matches XLSX escapes for characters that XML cannot hold, such as `_x000D_`. Surrogate halves are not matched."""
_REFUSAL_BY_XLSX_TYPE = {"f": FormulaInCell, "e": ErrorInCell}
_NAMESPACE = f"{{{SHEET_MAIN_NS}}}"
_ParsedCell = dict[str, Any]
"""A cell as openpyxl's parser returns it: its `column`, `value`, `data_type` and `style_id`."""


def read_sheets(file: Path, *, as_shown: bool = False) -> Iterator[TableSheet]:
    """Yield each sheet. `as_shown` adds the comments, and replaces formulas with their saved results.

    Raise UnsupportedTableFileFormat, UnsafeWorkbook or TableFileDamaged.
    """
    with report_errors_as_damaged_file():
        archive = WorkbookArchive(file)
    with archive:
        parts = validate_workbook_archive(archive)
        with report_errors_as_damaged_file():
            reader = _WorkbookReader(archive, parts)
        for name, part in reader.visible_sheets:
            layout = scan_sheet_layout(file, part)
            rows = reader.iter_rows(part, layout.hidden, as_shown=as_shown)
            comments = _read_comments(archive, part, layout) if as_shown else {}
            yield TableSheet(name[:MAX_SHEET_NAME_LENGTH], rows, layout.rows, layout.merged, comments=comments)
        for name in reader.hidden_sheet_names:
            yield TableSheet(name[:MAX_SHEET_NAME_LENGTH], iter(()), 0, is_hidden=True)


class _WorkbookReader:
    """Holds what a workbook's sheets share, and reads their rows.

    openpyxl's `load_workbook` is not used, because it expects fixed part names and skips a sheet that it cannot find.
    """

    def __init__(self, archive: WorkbookArchive, parts: XlsxInternalFileNames) -> None:
        parser: Any = WorkbookParser(archive, parts.workbook, keep_links=False)
        parser.parse()
        self._archive, self._strings, self._date_options = archive, list[str](), {"epoch": parser.wb.epoch}
        self._is_struck_by_style = list[bool]()
        """Whether each cell style has struck-through text. It is empty if no font has."""
        self._partly_struck_strings = set[str]()
        self.visible_sheets: list[tuple[str, str]] = [
            (sheet.name, parts.worksheets[sheet.id])
            for sheet in parser.sheets
            if sheet.state == "visible" and sheet.id not in parts.other_relationships
        ]
        self.hidden_sheet_names: list[str] = [sheet.name for sheet in parser.sheets if sheet.state != "visible"]
        if parts.shared_strings:
            with archive.open(parts.shared_strings) as stream:
                for index, item in enumerate(_iter_xml_elements(stream, "si")):
                    self._strings.append(_read_plain_cell_text(item).replace("x005F_", ""))
                    if _has_struck_through_run(item):
                        self._partly_struck_strings.add(str(index))
        if parts.styles:
            styles_tree: Any = parse_xml_part(archive, parts.styles)
            styles: Any = Stylesheet.from_tree(styles_tree)
            self._date_options |= {"date_formats": styles.date_formats, "timedelta_formats": styles.timedelta_formats}
            if struck_fonts := {index for index, font in enumerate(styles.fonts) if font.strike}:
                self._is_struck_by_style = [style.fontId in struck_fonts for style in styles.cell_styles]

    def iter_rows(self, part: str, hidden: frozenset[int], *, as_shown: bool) -> Iterator[TableRow]:
        """Yield a sheet's rows. Well below the headings, one empty row stands for all that the file leaves out in a run."""
        last_number = 0
        with report_errors_as_damaged_file(), self._archive.open(part) as stream:
            parser: Any = WorkSheetParser(stream, self._strings, **self._date_options)
            for element in _iter_xml_elements(stream, "row"):
                has_results = as_shown and _drop_formulas_with_results(element)
                number, cells = _parse_row(parser, element)
                if number <= last_number:
                    raise TableFileDamaged
                end_of_gap = min(number, max(last_number + 2, 2 * MAX_ROWS_TO_SEARCH_FOR_HEADER))
                yield from (TableRow(missing, ()) for missing in range(last_number + 1, end_of_gap))
                last_number, row = number, build_row(number, _arrange_cell_values_by_column(cells))
                if has_results:
                    row = row._replace(has_saved_results=True)
                if as_shown and self._may_be_set_aside(element):
                    row = row._replace(may_be_set_aside=True)
                yield row._replace(set_aside=True) if number in hidden or self._has_struck_through_cell(cells) else row

    def _may_be_set_aside(self, row: Element) -> bool:
        if row.get("ht") in ("0", "0.0") or _has_struck_through_run(row):
            return True
        strings = (cell.findtext(_NAMESPACE + "v") for cell in row if cell.get("t") == "s")
        return bool(self._partly_struck_strings) and not self._partly_struck_strings.isdisjoint(strings)

    def _has_struck_through_cell(self, cells: list[_ParsedCell]) -> bool:
        return bool(self._is_struck_by_style) and any(
            cell["value"] is not None and self._is_struck_by_style[cell["style_id"]] for cell in cells
        )


def _has_struck_through_run(element: Element) -> bool:
    return any(mark.get("val") not in ("0", "false") for mark in element.iter(_NAMESPACE + "strike"))


def _read_comments(archive: WorkbookArchive, worksheet: str, layout: SheetLayout) -> dict[int, list[str]]:
    """The comment of a merged cell is about each of its rows."""
    comments: dict[int, list[str]] = {}
    merged = {cell_range.partition(":")[0]: cell_range for cell_range in layout.merged}
    with report_errors_as_damaged_file():
        if part := find_comments_part(archive, worksheet, partial(parse_xml_part, archive)):
            with archive.open(part) as stream:
                for comment in _iter_xml_elements(stream, "comment"):
                    place = comment.get("ref", "")
                    texts = [_unescape(_read_plain_cell_text(one)) for one in comment.findall(_NAMESPACE + "text")]
                    for row in _list_row_numbers(merged.get(place, place))[: layout.rows] or [0]:
                        comments.setdefault(row, []).extend(filter(str.strip, texts))
    return comments


def _list_row_numbers(cell_range: str) -> range:
    try:
        _, top, _, bottom = range_boundaries(cell_range)
    except ValueError:
        return range(0)
    return range(top, bottom + 1) if top and bottom else range(0)


def _unescape(value: str) -> str:
    return _XLSX_CHARACTER_ESCAPE_PATTERN.sub(lambda match: chr(int(match[1], 16)), value)


def _drop_formulas_with_results(row: Element) -> bool:
    """Return whether there were any. An empty result counts only if it is marked as a text."""
    has_results = False
    for cell in row:
        if (formula := cell.find(_NAMESPACE + "f")) is not None:
            result = cell.findtext(_NAMESPACE + "v")
            if result or (result == "" and cell.get("t") == "str"):
                cell.remove(formula)
                has_results = True
    return has_results


def _iter_xml_elements(stream: IO[bytes], name: str) -> Iterator[Element]:
    """Yield each complete element with this name, and free its content afterwards."""
    tag = _NAMESPACE + name
    for _, element in iterparse(stream):  # noqa: S314 (validate_workbook_archive has checked the XML)
        if element.tag == tag:
            yield element
            element.clear()


def _parse_row(parser: Any, row: Element) -> tuple[int, list[_ParsedCell]]:
    """Return a row's number and cells. A formula stays a formula, so that it can be refused.

    Inline text is first turned into plain text, because openpyxl reads it slowly.
    """
    for cell in row:
        if cell.get("t") == "inlineStr" and (inline := cell.find(_NAMESPACE + "is")) is not None:
            cell.set("t", "str")
            cell.insert(0, value := Element(_NAMESPACE + "v"))
            value.text = _read_plain_cell_text(inline)
    parsed: tuple[int, list[_ParsedCell]] = parser.parse_row(row)
    parser.row_dimensions.clear()  # It would keep every row's height.
    return parsed


def _read_plain_cell_text(item: Element) -> str:
    """Return a string without its formatting and its phonetic hints."""
    runs = item.findall(_NAMESPACE + "r")
    return "".join([part.findtext(_NAMESPACE + "t", "") for part in (item, *runs)])


def _arrange_cell_values_by_column(cells: list[_ParsedCell]) -> list[CellValue | UnreadableCell]:
    """Return the cells' values by position, with None for each cell that the file leaves out."""
    values: list[CellValue | UnreadableCell] = [None] * max([cell["column"] for cell in cells], default=0)
    for cell in cells:
        value = cell["value"]
        if isinstance(value, str) and "_x" in value:
            value = _unescape(value)
        if refused := _REFUSAL_BY_XLSX_TYPE.get(cell["data_type"]):
            value = UnreadableCell(refused, written=value if isinstance(value, str) else "=")
        values[cell["column"] - 1] = value
    return values
