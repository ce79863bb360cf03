"""A workbook's text is read without its formatting, whether it stands in the cell or in the table of shared strings."""

from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl.xml.constants import REL_NS, SHEET_MAIN_NS

from shared.tables.workbook import read_sheets
from tests.tables.files import write_xlsx

FORMATTED_TEXT = (
    '<r><rPr><b/></rPr><t xml:space="preserve">Асан </t></r><r><t>Ким</t></r><rPh sb="0" eb="1"><t>?</t></rPh>'
)
RELATIONSHIPS_PART = "xl/_rels/workbook.xml.rels"
SHARED_STRINGS_RELATIONSHIP = f'<Relationship Id="s" Type="{REL_NS}/sharedStrings" Target="strings.xml"/>'


@pytest.mark.parametrize(
    "cell", [f'<c r="B3" t="inlineStr"><is>{FORMATTED_TEXT}</is></c>', '<c r="B3" t="s"><v>1</v></c>']
)
def test_formatted_text_is_joined_and_keeps_its_place(tmp_path: Path, cell: str) -> None:
    write_xlsx(file := tmp_path / "book.xlsx", [{"name": "Асан"}])
    with ZipFile(file) as archive:
        parts = {name: archive.read(name).decode() for name in archive.namelist()}
    parts["xl/worksheets/sheet1.xml"] = (
        f'<worksheet xmlns="{SHEET_MAIN_NS}"><sheetData><row r="3">{cell}</row></sheetData></worksheet>'
    )
    parts["xl/strings.xml"] = f'<sst xmlns="{SHEET_MAIN_NS}"><si><t/></si><si>{FORMATTED_TEXT}</si></sst>'
    parts[RELATIONSHIPS_PART] = parts[RELATIONSHIPS_PART].replace("</Rel", f"{SHARED_STRINGS_RELATIONSHIP}</Rel")
    with ZipFile(file, "w") as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    rows = [(row.number, row.cells) for sheet in read_sheets(file) for row in sheet.rows]
    assert rows == [(1, ()), (2, ()), (3, (None, "Асан Ким"))]
