"""Tests of malicious and corrupted table files."""

import re
import struct
import time
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from shared.procedure.basics import TrilingualName
from shared.tables import archive, check, delimited, sheets
from shared.tables.refusals import TableFileDamaged
from shared.tables.template import build_xlsx_template
from tests.tables.files import write_csv, write_xlsx
from tests.tables.parcels import PARCELS, CheckedParcels, make_row

SHEET_PATH = "xl/worksheets/sheet1.xml"
SHEET_NAME = TrilingualName(kk="Сәлемдемелер", ru="Посылки", en="Parcels")


def write_patched_workbook(path: Path, part: str, pattern: bytes, replacement: bytes, **cells: object) -> Path:
    """Write a workbook with one row, then replace the first match of `pattern` in one of its ZIP parts."""
    write_xlsx(path, [make_row(**cells)])
    with ZipFile(path) as stream:
        parts = {name: stream.read(name) for name in stream.namelist()}
    assert re.search(pattern, parts[part])
    parts[part] = re.sub(pattern, replacement, parts[part], count=1)
    with ZipFile(path, "w", ZIP_DEFLATED) as output:
        for name, content in parts.items():
            output.writestr(name, content)
    return path


class TestWorkbookBombs:
    def test_zip_bomb_is_refused(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(archive, "MAX_UNPACKED_BYTES", 20_000_000)  # Packing the real limit takes seconds.
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb"</sheetData>", rb"</sheetData>")
        with ZipFile(file, "a", ZIP_DEFLATED) as stream, stream.open("xl/worksheets/sheet2.xml", "w") as part:
            for _ in range(archive.MAX_UNPACKED_BYTES // 10_000_000 + 1):
                part.write(bytes(10_000_000))
        assert file.stat().st_size < 1_000_000
        assert CheckedParcels(file).errors == [(None, "unsafe-workbook")]

    def test_xml_entity_bomb_is_refused(self, tmp_path: Path) -> None:
        bomb = b'<!DOCTYPE x [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;">]><worksheet'
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb"<worksheet", bomb)
        assert CheckedParcels(file).errors == [(None, "unsafe-workbook")]

    @pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
    def test_doctype_hidden_after_a_comment_is_refused_in_any_encoding(self, tmp_path: Path, encoding: str) -> None:
        hidden = f"<!--{' ' * 5000}-->" + '<!DOCTYPE x [<!ENTITY a "aaaaaaaaaa">]><worksheet/>'
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb"(?s).+", hidden.encode(encoding))
        assert CheckedParcels(file).errors == [(None, "unsafe-workbook")]

    @pytest.mark.parametrize("tag_template", [b"<!--%s-->", b'<c r="%s"/>'], ids=["comment", "tag"])
    @pytest.mark.parametrize("part", [SHEET_PATH, "xl/theme/theme1.xml"])
    def test_overlong_xml_tag_is_refused(self, tmp_path: Path, part: str, tag_template: bytes) -> None:
        content = b"<a>" + tag_template % (b" " * (2 * archive.MAX_XML_TAG_BYTES)) + b"</a>"
        file = write_patched_workbook(tmp_path / "parcels.xlsx", part, rb"(?s).+", content)
        assert CheckedParcels(file).errors == [(None, "unsafe-workbook")]

    def test_workbook_with_too_many_cell_formats_is_refused(self, tmp_path: Path) -> None:
        formats = b"<xf/>" * (archive.MAX_TAGS_PER_XML_TREE + 1) + b"</cellXfs>"
        file = write_patched_workbook(tmp_path / "parcels.xlsx", "xl/styles.xml", rb"</cellXfs>", formats)
        assert file.stat().st_size < 20_000
        assert CheckedParcels(file).errors == [(None, "unsafe-workbook")]

    def test_many_unclosed_merge_tags_are_scanned_quickly(self, tmp_path: Path) -> None:
        ranges = b"<worksheet><sheetData/><!--" + b"<mergeCell " * 30_000 + b"--></worksheet>"
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb"(?s).+", ranges)
        start_time = time.process_time()
        assert archive.scan_sheet_layout(file, SHEET_PATH) == (0, (), frozenset())
        assert time.process_time() - start_time < 5

    def test_workbook_with_too_many_parts_is_refused(self, tmp_path: Path) -> None:
        write_xlsx(tmp_path / "parcels.xlsx", [make_row()])
        with ZipFile(tmp_path / "parcels.xlsx", "a") as stream:
            for number in range(archive.MAX_XLSX_ZIP_ENTRIES):
                stream.writestr(f"xl/media/{number}.png", b"")
        assert CheckedParcels(tmp_path / "parcels.xlsx").errors == [(None, "unsafe-workbook")]


class TestOversizedSheet:
    def test_small_sheet_that_declares_a_huge_size_is_read(self, tmp_path: Path) -> None:
        file = write_patched_workbook(
            tmp_path / "parcels.xlsx", SHEET_PATH, rb'<dimension ref="[^"]*"', rb'<dimension ref="A1:XFD1048576"'
        )
        assert len(CheckedParcels(file).parcels) == 1

    def test_sheet_with_a_huge_row_number_is_refused(self, tmp_path: Path) -> None:
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb'<row r="2"', rb'<row r="2000000000"')
        assert CheckedParcels(file).errors == [(None, "too-many-rows")]

    def test_sheet_with_rows_out_of_order_is_refused_instead_of_losing_one(self, tmp_path: Path) -> None:
        pattern = rb'(?s)<row r="2".*</row>'
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, pattern, rb'<row r="3"/>\g<0>')
        assert CheckedParcels(file).errors == [(None, TableFileDamaged.code())]

    def test_table_with_too_many_rows_is_refused(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(check, "MAX_ROWS", 3)
        assert CheckedParcels(write_csv(tmp_path / "parcels.csv", [make_row()] * 4)).errors[-1] == (
            None,
            "too-many-rows",
        )

    def test_list_of_cell_errors_is_capped(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(check, "MAX_REPORTED_TABLE_ERRORS", 5)
        errors = CheckedParcels(write_csv(tmp_path / "parcels.csv", [make_row(sent="soon")] * 9)).errors
        assert [code for _, code in errors] == ["no-day"] * 5 + ["too-many-problems"]

    def test_list_of_merged_cells_is_capped(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        for module in (check, archive):
            monkeypatch.setattr(module, "MAX_REPORTED_TABLE_ERRORS", 5)
        merged = "".join(f'<mergeCell ref="A{n}:B{n}"/>' for n in range(2, 1000)) + "</mergeCells>"
        file = write_patched_workbook(
            tmp_path / "parcels.xlsx", SHEET_PATH, rb"</sheetData>", rb"</sheetData><mergeCells>" + merged.encode()
        )
        assert archive.scan_sheet_layout(file, SHEET_PATH).merged == (
            "A100:B100",
            "A101:B101",
            "A102:B102",
            "A103:B103",
            "A104:B104",
        )
        assert [code for _, code in CheckedParcels(file).errors] == ["merged-cells"] * 5 + ["too-many-problems"]

    def test_malformed_merge_ranges_are_ignored(self, tmp_path: Path) -> None:
        invalid_ranges = rb'</sheetData><mergeCells><mergeCell ref="ABCDEFG"/><mergeCell ref="99"/></mergeCells>'
        file = write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb"</sheetData>", invalid_ranges)
        assert CheckedParcels(file).checked.rows == 1

    def test_overlong_sheet_name_is_truncated(self, tmp_path: Path) -> None:
        name = b'name="' + b"F" * 100_000 + b'"'
        file = write_patched_workbook(tmp_path / "parcels.xlsx", "xl/workbook.xml", rb'name="Facts"', name, sent="soon")
        assert [problem.sheet for problem in CheckedParcels(file).checked.problems] == ["F" * 31]

    def test_overlong_csv_line_is_refused(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row()])
        with file.open("a") as stream:
            stream.write("," * (delimited.MAX_LINE_LENGTH + 1))
        assert CheckedParcels(file).errors == [(None, "broken-table")]

    def test_empty_cells_beyond_the_column_limit_are_ignored(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row()])
        file.write_text("\n".join(line + "," * (sheets.MAX_COLUMNS * 100) for line in file.read_text().splitlines()))
        assert len(CheckedParcels(file).parcels) == 1


class TestCorruptedWorkbook:
    @pytest.fixture
    def workbook_file(self, tmp_path: Path) -> Path:
        return write_patched_workbook(tmp_path / "parcels.xlsx", SHEET_PATH, rb"</sheetData>", rb"</sheetData>")

    @pytest.mark.parametrize("fraction", [0.1, 0.6, 0.9])
    def test_sheet_with_corrupted_bytes_is_reported_as_broken(self, workbook_file: Path, fraction: float) -> None:
        with ZipFile(workbook_file) as stream:
            part = stream.getinfo(SHEET_PATH)
        content = bytearray(workbook_file.read_bytes())
        data_start = part.header_offset + 30 + sum(struct.unpack_from("<HH", content, part.header_offset + 26))
        offset = data_start + int(part.compress_size * fraction)
        content[offset : offset + 8] = b"\xff" * 8
        workbook_file.write_bytes(content)
        assert CheckedParcels(workbook_file).errors[-1:] == [(None, "broken-table")]

    def test_sheet_with_a_wrong_checksum_is_reported_as_broken(self, workbook_file: Path) -> None:
        with ZipFile(workbook_file) as stream:
            checksum = struct.pack("<I", stream.getinfo(SHEET_PATH).CRC)
        workbook_file.write_bytes(workbook_file.read_bytes().replace(checksum, b"\0\0\0\0"))
        assert CheckedParcels(workbook_file).errors == [(None, "broken-table")]


class TestFileThatIsNotATable:
    @pytest.mark.parametrize(
        ("content", "code"),
        [
            (b"", "no-parcels-table"),
            (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(600), "no-table"),
            (b"%PDF-1.7 and so on", "no-table"),
            (b"PK\x03\x04", "broken-table"),
            (b'"' + b"x" * 200_000, "broken-table"),
        ],
        ids=["empty", "an-old-xls", "a-pdf", "a-cut-archive", "an-endless-cell"],
    )
    def test_file_that_is_not_a_table_is_refused(self, tmp_path: Path, content: bytes, code: str) -> None:
        (tmp_path / "parcels.xlsx").write_bytes(content)
        assert CheckedParcels(tmp_path / "parcels.xlsx").errors == [(None, code)]

    def test_zip_archive_that_is_not_a_workbook_is_refused(self, tmp_path: Path) -> None:
        with ZipFile(tmp_path / "parcels.xlsx", "w") as zip_file:
            zip_file.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        assert CheckedParcels(tmp_path / "parcels.xlsx").errors == [(None, "no-table")]


def valid_file_bytes(file: Path, kind: str) -> bytes:
    """Return the bytes of a valid table file: CSV, an uncompressed workbook or a compressed workbook."""
    if kind == "csv":
        return write_csv(file, [make_row()]).read_bytes()
    if kind == "stored":
        return build_xlsx_template(PARCELS, SHEET_NAME, "en", {})
    return write_patched_workbook(file, SHEET_PATH, rb"</sheetData>", rb"</sheetData>").read_bytes()


@settings(max_examples=60, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    place=st.floats(0, 1, exclude_max=True),
    put=st.binary(min_size=1, max_size=40),
    cut=st.booleans(),
    kind=st.sampled_from(["csv", "stored", "packed"]),
)
def test_any_corruption_is_reported_and_never_raises(
    tmp_path: Path, place: float, put: bytes, cut: bool, kind: str
) -> None:
    file = tmp_path / "parcels"
    content = valid_file_bytes(file, kind)
    offset = int(place * len(content))
    file.write_bytes(content[:offset] if cut else content[:offset] + put + content[offset + len(put) :])
    assert CheckedParcels(file).checked is not None
