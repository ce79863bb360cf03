"""The readers keep what a person sees beside a sheet's plain values."""

from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment

from shared.tables.headings import SheetHeadings
from shared.tables.people import load_people_table_definition
from shared.tables.sheets import TableRow
from shared.tables.workbook import read_sheets

STRINGS = """<sst xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">
<si><r><rPr><strike/></rPr><t>a</t></r></si><si><r><rPr><strike val="false"/></rPr><t>a</t></r></si></sst>"""


def save_edited(book: Workbook, file: Path, old: str, new: str) -> Path:
    book.save(plain := BytesIO())
    with ZipFile(plain) as parts, ZipFile(file, "w") as output:
        for name in set(parts.namelist()) - {"xl/sharedStrings.xml"}:
            output.writestr(name, parts.read(name).decode().replace(old, new))
        output.writestr("xl/sharedStrings.xml", STRINGS)
    return file


@pytest.mark.parametrize(("place", "rows"), [("A1", [1, 2]), ("$B$2", [2]), ("B1:B2", [1, 2]), ("", [0]), ("?", [0])])
def test_comment_reaches_all_its_rows(tmp_path: Path, place: str, rows: list[int]) -> None:
    book = Workbook()
    book.worksheets[0]["B2"].comment = Comment("a_x000D_b", "")
    book.worksheets[0].merge_cells("A1:A2")
    file = save_edited(book, tmp_path / "table", 'comment ref="B2"', f'comment ref="{place}"')
    [sheet] = read_sheets(file, as_shown=True)
    assert sheet.comments == {row: ["a\rb"] for row in rows}


def test_struck_words_flat_rows_and_errors_are_kept(tmp_path: Path) -> None:
    book = Workbook()
    for cell in (0, 1, CellRichText(TextBlock(InlineFont(strike=True), "a"), "b"), "flat", "#N/A"):
        book.worksheets[0].append([cell])
    file = save_edited(book, tmp_path / "table", 't="n"', 't="s"')
    rows = [row for sheet in read_sheets(file, as_shown=True) for row in sheet.rows]
    assert [row.number for row in rows if row.may_be_set_aside] == [1, 3]
    assert rows[-1].cells[0].written == "#N/A"
    save_edited(book, file, '<row r="4"', '<row r="4" ht="0"')
    rows = [row for sheet in read_sheets(file, as_shown=True) for row in sheet.rows]
    assert [row.number for row in rows if row.may_be_set_aside] == [3, 4]


def test_column_beyond_the_headings_has_no_heading() -> None:
    table = load_people_table_definition()
    headings = SheetHeadings(table, TableRow(1, ("ИИН",)), dict(enumerate(table.columns[:2])))
    assert [headings.get_heading_above_cell(cell) for cell in ("A2", "B2")] == ["ИИН", None]
