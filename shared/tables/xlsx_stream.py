"""Writes a workbook whose sheets are too long to build in memory, and hands out its bytes as the rows arrive.

openpyxl is too slow for 200,000 rows. So it writes only the headings, styles and other sheets, and the
rows are written as XML here.
"""

import re
import zlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from io import BytesIO, RawIOBase
from typing import IO, Any, cast
from zipfile import ZIP_DEFLATED, ZipFile

from openpyxl import Workbook
from openpyxl.utils import get_column_letter
from openpyxl.utils.datetime import to_excel
from openpyxl.worksheet.worksheet import Worksheet

from shared.tables.xlsx import workbook_to_bytes

StreamedCellValue = str | int | Decimal | date
DATE_FORMAT = "dd.mm.yyyy"
AMOUNT_FORMAT = "0.00"
_WORKSHEET_ZIP_ENTRY = "xl/worksheets/sheet{number}.xml"
_FIRST_WORKSHEET_ZIP_ENTRY = _WORKSHEET_ZIP_ENTRY.format(number=1)
_END_OF_ROWS_XML_TAG = b"</sheetData>"
_SHEET_DIMENSION_TAG_PATTERN = re.compile(rb"<dimension [^>]*>")
_XML_UNSAFE_CHARACTER_PATTERN = re.compile("[&<>\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")
_XML_ESCAPE_BY_CHARACTER = {"&": "&amp;", "<": "&lt;", ">": "&gt;"}
"""The XML escapes. Control characters cannot be written in XML at all, so they become spaces."""


class _DrainableByteBuffer(RawIOBase):
    """An in-memory file that buffers written bytes until the caller takes them.

    It cannot seek, so ZipFile writes strictly forwards.
    """

    def __init__(self) -> None:
        self._chunks: list[bytes] = []

    def write(self, data: Any) -> int:
        self._chunks.append(bytes(data))
        return len(data)

    def take(self) -> bytes:
        chunks, self._chunks = self._chunks, []
        return b"".join(chunks)


@dataclass
class _GrowingSheet:
    """`held` has the compressed XML of the rows that wait for the first sheet to end."""

    column_letters: list[str]
    last_row: int
    held: list[bytes] = field(default_factory=list)

    @classmethod
    def below_headings_of(cls, sheet: Worksheet) -> _GrowingSheet:
        return cls([get_column_letter(column) for column in range(1, sheet.max_column + 1)], sheet.max_row)


class StreamingXlsxWriter:
    """Writes an XLSX file as a stream, by appending rows to the first sheet of the workbook `book`.

    `append_rows`, `iter_last_bytes` and `finish` return the next bytes of the file.

    The other sheets may change until `finish` is called, so they can hold totals.
    """

    def __init__(self, book: Workbook) -> None:
        sheet = book.worksheets[0]
        self._book, self._first = book, _GrowingSheet.below_headings_of(sheet)
        self._later_sheets: dict[str, _GrowingSheet] = {}
        sample_row = sheet.max_row + 1
        amount_sample, date_sample = sheet.cell(sample_row, 1), sheet.cell(sample_row, 2)
        amount_sample.number_format, date_sample.number_format = AMOUNT_FORMAT, DATE_FORMAT
        self._amount_style, self._date_style = amount_sample.style_id, date_sample.style_id
        sheet.delete_rows(sample_row)
        with self._render_workbook_as_zip() as parts:
            head, self._sheet_tail = _split_after_rows(parts.read(_FIRST_WORKSHEET_ZIP_ENTRY))
        self._output = _DrainableByteBuffer()
        self._archive = ZipFile(cast("IO[bytes]", self._output), "w", ZIP_DEFLATED, compresslevel=1)
        self._sheet = self._archive.open(_FIRST_WORKSHEET_ZIP_ENTRY, "w")
        self._sheet.write(head)

    def append_rows(self, rows: Iterable[Sequence[StreamedCellValue]]) -> bytes:
        """Append rows. Text stays text even if it starts like a formula, and an empty text leaves its cell empty."""
        self._sheet.write(self._format_rows(self._first, rows))
        return self._output.take()

    def hold_rows(self, sheet: Worksheet, rows: Iterable[Sequence[StreamedCellValue]]) -> None:
        """Append rows to another sheet, which has its headings. They wait in memory, compressed, until the end."""
        entry = _WORKSHEET_ZIP_ENTRY.format(number=self._book.index(sheet) + 1)
        growing = self._later_sheets.setdefault(entry, _GrowingSheet.below_headings_of(sheet))
        growing.held.append(zlib.compress(self._format_rows(growing, rows), 1))

    def finish(self) -> bytes:
        return b"".join(self.iter_last_bytes())

    def iter_last_bytes(self) -> Iterator[bytes]:
        """End the first sheet, and write the rest of the workbook as it is now."""
        self._sheet.write(self._sheet_tail)
        self._sheet.close()
        with self._render_workbook_as_zip() as parts:
            for name in parts.namelist():
                if name in self._later_sheets:
                    yield from self._write_held_rows(name, parts.read(name))
                elif name != _FIRST_WORKSHEET_ZIP_ENTRY:
                    self._archive.writestr(name, parts.read(name))
        self._archive.close()
        yield self._output.take()

    def _write_held_rows(self, entry: str, sheet_xml: bytes) -> Iterator[bytes]:
        head, tail = _split_after_rows(sheet_xml)
        self._sheet = self._archive.open(entry, "w")
        self._sheet.write(head)
        for rows in self._later_sheets[entry].held:
            self._sheet.write(zlib.decompress(rows))
            yield self._output.take()
        self._sheet.write(tail)
        self._sheet.close()

    def _format_rows(self, sheet: _GrowingSheet, rows: Iterable[Sequence[StreamedCellValue]]) -> bytes:
        xml = []
        for row in rows:
            sheet.last_row += 1
            number = str(sheet.last_row)
            cells = [
                self._format_cell(letter + number, value)
                for letter, value in zip(sheet.column_letters, row, strict=True)
                if value != ""
            ]
            xml.append(f'<row r="{number}">{"".join(cells)}</row>')
        return "".join(xml).encode()

    def close(self) -> None:
        """Release the archive, also if the workbook was not finished."""
        self._sheet.close()
        self._archive.close()

    def _render_workbook_as_zip(self) -> ZipFile:
        return ZipFile(BytesIO(workbook_to_bytes(self._book)))

    def _format_cell(self, reference: str, value: StreamedCellValue) -> str:
        if isinstance(value, str):
            text = _XML_UNSAFE_CHARACTER_PATTERN.sub(_escape_character, value)
            return f'<c r="{reference}" t="inlineStr"><is><t>{text}</t></is></c>'
        if isinstance(value, Decimal):
            return f'<c r="{reference}" s="{self._amount_style}" t="n"><v>{value.normalize():f}</v></c>'
        if isinstance(value, date):
            serial_day = to_excel(value)  # type: ignore[no-untyped-call]
            return f'<c r="{reference}" s="{self._date_style}" t="n"><v>{serial_day:.0f}</v></c>'
        return f'<c r="{reference}" t="n"><v>{value}</v></c>'


def _split_after_rows(sheet_xml: bytes) -> tuple[bytes, bytes]:
    """The stated last row is removed, because some readers would stop there."""
    head, end_of_rows, tail = sheet_xml.partition(_END_OF_ROWS_XML_TAG)
    return _SHEET_DIMENSION_TAG_PATTERN.sub(b"", head), end_of_rows + tail


def _escape_character(match: re.Match[str]) -> str:
    return _XML_ESCAPE_BY_CHARACTER.get(match[0], " ")
