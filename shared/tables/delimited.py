"""Read a CSV table, detecting the encoding and separator that the spreadsheet program used."""

import codecs
import csv
import re
from collections.abc import Iterator
from io import StringIO
from itertools import count, islice
from pathlib import Path
from typing import TextIO

from shared.tables.cells import MAX_CELL_LENGTH, CellValue
from shared.tables.columns import TableDefinition
from shared.tables.headings import MAX_ROWS_TO_SEARCH_FOR_HEADER
from shared.tables.refusals import (
    FormulaInCell,
    InvalidCsvQuoting,
    MixedTextEncodings,
    TableFileDamaged,
    TextEndsInsideLetter,
    UnknownEncoding,
    UnsupportedTableFileFormat,
)
from shared.tables.sheets import MAX_COLUMNS, TableRow, TableSheet, UnreadableCell, build_row

CSV_SEPARATORS = ",;\t|"
ENCODING_BY_BOM = {b"\xef\xbb\xbf": "utf-8-sig", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}
KAZAKH_ENCODING = "kz1048"
"""The encoding in which Kazakh and Russian Excel save CSV. It equals cp1251 except for letters of other languages."""
_LEGACY_XLS_MAGIC_BYTES = b"\xd0\xcf\x11\xe0"
"""The first bytes of an .xls file or a password-protected XLSX file."""
_PDF_MAGIC_BYTES = b"%PDF"
MAX_LINE_LENGTH = MAX_COLUMNS * MAX_CELL_LENGTH
_CHUNK_SIZE = 1 << 20
_SAMPLE_LENGTH = 4096
_UTF8_CYRILLIC_PATTERN = re.compile(rb"(?:[\xd0-\xd3][\x80-\xbf](?:[\x00-\x7f]|\xc2[\xab\xbb]){0,9}){6}")
"""Matches six Cyrillic letters encoded as UTF-8, to detect UTF-8 text inside a file with another encoding.

A false match in a KZ-1048 file is unlikely. In that encoding, the same bytes would mean a capital letter followed by a
Kazakh letter, six times.
"""
_CHUNK_OVERLAP_BYTES = 200
_WELL_QUOTED_CELL_PATTERN = r'(?:"(?:[^"]++|"")*+"[ \t]*|(?!")[^{0}\r\n]*)(?:{0}|\r?\n?\Z)'
"""Matches one CSV cell and its terminator. The cell is either fully quoted or does not start with a quote."""
_QUOTATION_PATTERN = re.compile(r'"(?:[^"]++|"")*+"')


def read_sheets(file: Path, table: TableDefinition) -> Iterator[TableSheet]:
    """Yield the CSV file as a single sheet.

    Raise UnsupportedTableFileFormat, UnknownEncoding, MixedTextEncodings, TextEndsInsideLetter or TableFileDamaged.
    """
    encoding = _detect_encoding(file)
    with file.open(encoding=encoding) as stream:
        start = stream.read(_SAMPLE_LENGTH)  # It decides if a stray quotation mark hides the headings.
    separator = max(
        CSV_SEPARATORS, key=lambda one: (_count_recognised_headings(file, encoding, one, table), start.count(one))
    )
    yield TableSheet(None, _iter_rows(file, encoding, separator), _count_lines(file), separator=separator)


def _detect_encoding(file: Path) -> str:
    with file.open("rb") as stream:
        start = stream.read(4)
    if start in (_LEGACY_XLS_MAGIC_BYTES, _PDF_MAGIC_BYTES):
        raise UnsupportedTableFileFormat
    bom_encoding = next((encoding for bom, encoding in ENCODING_BY_BOM.items() if start.startswith(bom)), None)
    for encoding in [bom_encoding] if bom_encoding else ["utf-8", KAZAKH_ENCODING]:
        if _can_decode_file(file, encoding):
            if encoding == KAZAKH_ENCODING and _contains_some_utf8_text(file):
                raise MixedTextEncodings
            if encoding == KAZAKH_ENCODING and _looks_like_dos_text(file):
                raise UnknownEncoding
            return encoding
        if encoding.startswith("utf-8") and _is_utf8_up_to_last_letter(file):
            raise TextEndsInsideLetter
    raise UnknownEncoding


def _is_utf8_up_to_last_letter(file: Path) -> bool:
    decoder = codecs.getincrementaldecoder("utf-8")()
    with file.open("rb") as stream:
        try:
            while chunk := stream.read(_CHUNK_SIZE):
                decoder.decode(chunk)
        except UnicodeError:
            return False
    return _contains_some_utf8_text(file)


def _looks_like_dos_text(file: Path) -> bool:
    """Recognise cp866, which would decode as nonsense. It is refused, because saving in it has lost the Kazakh letters.

    Half of its letters are rare bytes in KZ-1048, and it has no letters where that has its capitals.
    """
    with file.open("rb") as stream:
        start = stream.read(_SAMPLE_LENGTH)
    return bool(re.search(rb"[\x80-\x9f][\x80-\xaf]{2}", start)) and not re.search(rb"[\xc0-\xdf\xf2-\xfb]", start)


def _contains_some_utf8_text(file: Path) -> bool:
    """Return whether a file that is not valid UTF-8 contains some UTF-8 text, as when two files were concatenated."""
    with file.open("rb") as stream:
        overlap = b""
        while chunk := stream.read(_CHUNK_SIZE):
            if _UTF8_CYRILLIC_PATTERN.search(overlap + chunk):
                return True
            overlap = chunk[-_CHUNK_OVERLAP_BYTES:]
    return False


def _can_decode_file(file: Path, encoding: str) -> bool:
    with file.open(encoding=encoding) as stream:
        try:
            while stream.read(_CHUNK_SIZE):
                pass
        except UnicodeError:
            return False
    return True


def _count_recognised_headings(file: Path, encoding: str, separator: str, table: TableDefinition) -> int:
    """Return how many column headings are recognised when the file is split with this separator."""
    try:
        top_rows = list(islice(_iter_rows(file, encoding, separator), MAX_ROWS_TO_SEARCH_FOR_HEADER))
    except TableFileDamaged:
        return 0
    texts_by_row = ([cell for cell in row.cells if isinstance(cell, str)] for row in top_rows)
    return max((sum(table.find_column(cell) is not None for cell in texts) for texts in texts_by_row), default=0)


def _iter_rows(file: Path, encoding: str, separator: str) -> Iterator[TableRow]:
    with file.open(encoding=encoding, newline="") as stream:
        lines = _BoundedLineReader(stream)
        reader = csv.reader(lines, delimiter=separator, strict=True)
        for number in count(1):
            lines.row_lines.clear()
            try:
                cells = next(reader, None)
            except csv.Error:
                yield build_row(number, _parse_misquoted_row("".join(lines.row_lines), separator))
                continue
            if cells is None:
                return
            yield build_row(number, [_parse_csv_cell(cell) for cell in cells])


class _BoundedLineReader:
    """An iterator over a file's lines that rejects an overlong line.

    `row_lines` collects the lines of the current row.
    """

    def __init__(self, stream: TextIO) -> None:
        self.stream = stream
        self.row_lines: list[str] = []

    def __iter__(self) -> Iterator[str]:
        return self

    def __next__(self) -> str:
        line = self.stream.readline(MAX_LINE_LENGTH + 1)
        if len(line) > MAX_LINE_LENGTH:
            raise TableFileDamaged
        if not line:
            raise StopIteration
        self.row_lines.append(line)
        return line


def _parse_misquoted_row(row_text: str, separator: str) -> list[CellValue | UnreadableCell]:
    """Parse a row with ambiguous quotes and mark the offending cell as unreadable. Raise TableFileDamaged if that fails."""
    cell_pattern = re.compile(_WELL_QUOTED_CELL_PATTERN.format(re.escape(separator)))
    index = offset = 0
    while offset < len(row_text) and (match := cell_pattern.match(row_text, offset)):
        index, offset = index + 1, match.end()
    if offset == len(row_text):
        return _parse_row_leniently(row_text, separator)
    quotation = _QUOTATION_PATTERN.match(row_text, offset)
    if not quotation or any(mark in quotation[0] for mark in (separator, "\n", "\r")):
        up_to_line_end = row_text[:offset] + row_text[offset:].splitlines()[0]
        cells_before = _parse_row_leniently(up_to_line_end, separator)[:index]
        return [*cells_before, UnreadableCell(InvalidCsvQuoting, hides_other_cells=True)]
    cells = _parse_row_leniently(row_text, separator)
    is_left_open = any(isinstance(cell, str) and cell.endswith(("\n", "\r")) for cell in cells[index:])
    written = row_text[offset:].partition(separator)[0]
    cells[index : index + 1] = [UnreadableCell(InvalidCsvQuoting, hides_other_cells=is_left_open, written=written)]
    return cells


def _parse_row_leniently(row_text: str, separator: str) -> list[CellValue | UnreadableCell]:
    try:
        cells = next(csv.reader(StringIO(row_text, newline=""), delimiter=separator), [])
    except csv.Error as error:
        raise TableFileDamaged from error
    return [_parse_csv_cell(cell) for cell in cells]


def _parse_csv_cell(cell: str) -> CellValue | UnreadableCell:
    return UnreadableCell(FormulaInCell, written=cell) if cell.startswith("=") else cell


def _count_lines(file: Path) -> int:
    with file.open("rb") as stream:
        return sum(chunk.count(b"\n") for chunk in iter(lambda: stream.read(_CHUNK_SIZE), b""))
