"""Tests of XLSX tables, including the features that spreadsheet programs add besides plain values."""

from decimal import Decimal
from pathlib import Path
from zipfile import ZipFile

import pytest

from tests.tables.files import write_xlsx
from tests.tables.parcels import CheckedParcels, make_row

TRANSITIONAL_NAMESPACE = b"http://schemas.openxmlformats.org/spreadsheetml/2006/main"
STRICT_NAMESPACE = b"http://purl.oclc.org/ooxml/spreadsheetml/main"


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "parcels.xlsx"


class TestReadingWorkbook:
    @pytest.mark.parametrize(
        ("cell_text", "expected"),
        [("Кітап,_x000D_\nдәптер", "Кітап, дәптер"), ("A_x005F_x000D_B", "A_x000D_B"), ("_xD800_", "_xD800_")],
    )
    def test_escaped_line_breaks_are_decoded(self, file: Path, cell_text: str, expected: str) -> None:
        """Text that only looks like an escape is left unchanged."""
        write_xlsx(file, [make_row(contents=cell_text)])
        assert CheckedParcels(file).parcels[0].contents == expected

    def test_floating_point_noise_in_a_sum_is_dropped(self, file: Path) -> None:
        """The sum 1234567.10 + 2345678.20 is shown with 15 digits but written to the file with 17."""
        write_xlsx(file, [make_row(price=1234567.10 + 2345678.20)])
        assert CheckedParcels(file).parcels[0].price == Decimal("3580245.30")

    def test_merged_cells_above_the_headings_are_allowed(self, file: Path) -> None:
        workbook = write_xlsx(file, [make_row()])
        workbook.worksheets[0].insert_rows(1, 2)
        workbook.worksheets[0]["A1"] = "All that we have sent"
        workbook.worksheets[0].merge_cells("A1:D1")
        workbook.save(file)
        assert len(CheckedParcels(file).parcels) == 1

    def test_all_visible_sheets_are_read(self, file: Path) -> None:
        workbook = write_xlsx(file, [make_row()])
        workbook.create_sheet("Empty")
        workbook.copy_worksheet(workbook.worksheets[0]).sheet_state = "hidden"
        other = workbook.create_sheet("Others")
        other.append(list(make_row()))
        other.append(list(make_row(number="B-1").values()))
        workbook.save(file)
        assert [parcel.number for parcel in CheckedParcels(file).parcels] == ["A-1", "B-1"]


class TestInvalidWorkbook:
    def test_strict_open_xml_workbook_is_refused(self, file: Path, tmp_path: Path) -> None:
        write_xlsx(tmp_path / "ordinary.xlsx", [make_row()])
        with ZipFile(tmp_path / "ordinary.xlsx") as old, ZipFile(file, "w") as strict:
            for part in old.namelist():
                strict.writestr(part, old.read(part).replace(TRANSITIONAL_NAMESPACE, STRICT_NAMESPACE))
        assert CheckedParcels(file).errors == [(None, "strict-workbook")]

    def test_cell_with_a_formula_is_refused(self, file: Path) -> None:
        write_xlsx(file, [make_row(price="=1+1")])
        assert CheckedParcels(file).errors == [("D2", "formula-in-cell")]

    def test_cell_with_an_error_value_is_refused(self, file: Path) -> None:
        workbook = write_xlsx(file, [make_row(price="#N/A")])
        workbook.worksheets[0]["D2"].data_type = "e"
        workbook.save(file)
        assert CheckedParcels(file).errors == [("D2", "error-in-cell")]

    def test_merged_cells_in_the_table_are_reported(self, file: Path) -> None:
        workbook = write_xlsx(file, [make_row(), make_row()])
        workbook.worksheets[0].merge_cells("B2:B3")
        workbook.save(file)
        assert CheckedParcels(file).errors == [("B2:B3", "merged-cells"), ("B3", "empty-cell")]

    @pytest.mark.parametrize("heading", ["numbers", "«number»", "Call them on Monday"])
    def test_second_sheet_with_unknown_headings_is_refused(self, file: Path, heading: str) -> None:
        workbook = write_xlsx(file, [make_row()])
        other = workbook.create_sheet("Second")
        other.append([heading, *list(make_row())[1:]])
        other.append(list(make_row().values()))
        workbook.save(file)
        [problem] = CheckedParcels(file).checked.problems
        assert (problem.sheet, problem.cell, problem.code) == ("Second", None, "no-parcels-table")

    def test_second_sheet_with_headings_too_far_down_is_refused(self, file: Path) -> None:
        workbook = write_xlsx(file, [make_row()])
        workbook.create_sheet("Second")["A40"] = "number"
        workbook.save(file)
        assert CheckedParcels(file).errors == [(None, "no-parcels-table")]

    @pytest.mark.parametrize("cell", ["DY2", "XFD2", "DY1"])
    def test_value_beyond_the_column_limit_is_refused(self, file: Path, cell: str) -> None:
        workbook = write_xlsx(file, [make_row()])
        workbook.worksheets[0][cell] = "what is this"
        workbook.save(file)
        # column 128 is DX
        assert CheckedParcels(file).errors == [(f"DY{cell[-1]}", "too-many-columns")]
