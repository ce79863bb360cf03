"""Check an untrusted XLSX file, which is a ZIP archive, for size and XML bombs before it is parsed."""

import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple
from xml.etree.ElementTree import Element, fromstring
from xml.parsers.expat import ExpatError, ParserCreate
from zipfile import ZipFile, ZipInfo

from shared.tables.package import WorkbookArchive, XlsxInternalFileNames, find_xlsx_internal_file_names
from shared.tables.refusals import TableFileDamaged, TableImportError, UnsafeWorkbook
from shared.tables.sheets import MAX_REPORTED_TABLE_ERRORS, MAX_ROWS

MEGABYTE = 1_000_000
MAX_UNPACKED_BYTES = 600 * MEGABYTE
MAX_IN_MEMORY_ZIP_ENTRY_BYTES = 80 * MEGABYTE
"""The size limit for each file inside an XLSX archive, except worksheets. These files are read into memory whole."""
MAX_XLSX_ZIP_ENTRIES = 500

MAX_TAGS_PER_XML_TREE = 100_000
"""The most XML tags allowed in an XLSX file's entry that is parsed into a tree in memory, such as the styles.

This is ten times what a workbook with thousands of cell formats needs.
"""
MAX_XML_TAG_BYTES = 1 << 20
"""The size limit for one XML tag or comment. A streaming parser rescans an unfinished tag with every new chunk."""
_CHUNK_BYTES = 1 << 20
_CHUNK_OVERLAP_BYTES = 200
_ROW_TAG_PATTERN = re.compile(rb"<(?:\w{1,20}:)?row[ >/]")
_MERGED_RANGE_PATTERN = re.compile(
    rb"<(?:\w{1,20}:)?mergeCell [^<>]{0,150}?ref=\"([A-Z]{1,3}[0-9]{1,7}(?::[A-Z]{1,3}[0-9]{1,7})?)\""
)
_HIDDEN_ROW_PATTERN = re.compile(
    rb"<(?:\w{1,20}:)?row(?=[^<>]{0,170}? hidden=\"(?:1|true)\")[^<>]{0,170}? r=\"([0-9]{1,7})\""
)


class SheetLayout(NamedTuple):
    """A worksheet's number of rows, its merged ranges (at most `MAX_REPORTED_TABLE_ERRORS`) and the rows hidden by hand
    or by a filter.
    """

    rows: int
    merged: tuple[str, ...]
    hidden: frozenset[int]


@contextmanager
def report_errors_as_damaged_file() -> Iterator[None]:
    """Convert any unexpected exception raised while reading an untrusted file into TableFileDamaged."""
    try:
        yield
    except TableImportError, MemoryError:
        raise
    except Exception as error:
        raise TableFileDamaged from error


def validate_workbook_archive(archive: WorkbookArchive) -> XlsxInternalFileNames:
    """Return the workbook's parts, or reject an archive that is not a workbook or is unsafe to unpack.

    The sizes that the archive declares can be trusted, because no more than the declared size is ever unpacked.

    Raise UnsupportedTableFileFormat, UnsafeWorkbook, StrictXlsxFormatNotSupported or TableFileDamaged.
    """
    entries = archive.infolist()
    if len(entries) > MAX_XLSX_ZIP_ENTRIES or sum(entry.file_size for entry in entries) > MAX_UNPACKED_BYTES:
        raise _build_unsafe_workbook_error()
    with report_errors_as_damaged_file():
        parts = find_xlsx_internal_file_names(archive, partial(parse_xml_part, archive))
        streamed = set(parts.worksheets.values()) - {parts.shared_strings}
        for entry in entries:
            if entry.filename not in streamed and entry.file_size > MAX_IN_MEMORY_ZIP_ENTRY_BYTES:
                raise _build_unsafe_workbook_error()
            _reject_unsafe_xml(archive, entry, max_tags=entry.file_size)
    return parts


def parse_xml_part(archive: WorkbookArchive, part: str) -> Element:
    """Parse a small part of a workbook into a tree. Raise UnsafeWorkbook if it is too large for that."""
    entry = archive.getinfo(part)
    if entry.file_size > MAX_IN_MEMORY_ZIP_ENTRY_BYTES:
        raise _build_unsafe_workbook_error()
    _reject_unsafe_xml(archive, entry, MAX_TAGS_PER_XML_TREE)
    return fromstring(archive.read(entry))  # noqa: S314 (checked above)


def scan_sheet_layout(file: Path, part: str) -> SheetLayout:
    """Count a sheet's rows and find its merged ranges without reading its cells. Raises TableFileDamaged."""
    rows, merged, hidden = 0, set[str](), set[int]()
    with report_errors_as_damaged_file():
        for text in _iter_overlapping_chunks(file, part):
            rows += len(_ROW_TAG_PATTERN.findall(text[:-_CHUNK_OVERLAP_BYTES]))
            if len(merged) < MAX_REPORTED_TABLE_ERRORS:
                merged |= {cell_range.decode() for cell_range in _MERGED_RANGE_PATTERN.findall(text)}
            if len(hidden) < MAX_ROWS and b" hidden=" in text:
                hidden.update(map(int, _HIDDEN_ROW_PATTERN.findall(text)))
    return SheetLayout(rows, tuple(sorted(merged)[:MAX_REPORTED_TABLE_ERRORS]), frozenset(hidden))


def _reject_unsafe_xml(archive: ZipFile, part: ZipInfo, max_tags: int) -> None:
    """Raise UnsafeWorkbook for XML that would stall a parser, or that has a DOCTYPE.

    A DOCTYPE can define entities that expand without limit, and no real workbook has one. This uses the same parser
    that reads workbooks, so that nothing can hide from the check.
    """
    parser = ParserCreate()
    parser.StartDoctypeDeclHandler = _reject_xml_doctype
    bytes_fed = tags = 0
    with archive.open(part) as stream, suppress(ExpatError):  # a picture isn't XML
        while text := stream.read(_CHUNK_BYTES):
            parser.Parse(text)
            bytes_fed, tags = bytes_fed + len(text), tags + text.count(b"<")
            if tags > max_tags or bytes_fed - parser.CurrentByteIndex >= MAX_XML_TAG_BYTES:
                raise _build_unsafe_workbook_error()


def _reject_xml_doctype(*_doctype: object) -> None:
    raise _build_unsafe_workbook_error()


def _build_unsafe_workbook_error() -> UnsafeWorkbook:
    return UnsafeWorkbook(megabytes=MAX_UNPACKED_BYTES // MEGABYTE)


def _iter_overlapping_chunks(file: Path, part: str) -> Iterator[bytes]:
    """Yield the bytes of a file inside the XLSX archive in overlapping chunks, so that an XML tag on a chunk boundary
    is seen whole.
    """
    with ZipFile(file) as archive, archive.open(part) as stream:
        overlap = b""
        while chunk := stream.read(_CHUNK_BYTES):
            yield (text := overlap + chunk)
            overlap = text[-_CHUNK_OVERLAP_BYTES:]
        yield overlap + b" " * _CHUNK_OVERLAP_BYTES
