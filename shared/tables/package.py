"""Find the XML files ("parts") inside an XLSX archive by following the links in its `.rels` files.

The Open Packaging Conventions require this, and call the links "relationships".

Programs name the parts differently: 1C, for example, writes `SharedStrings.xml`. Part names are case-insensitive.
"""

import posixpath
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote
from xml.etree.ElementTree import Element
from zipfile import ZipFile, ZipInfo

from shared.tables.refusals import StrictXlsxFormatNotSupported, TableFileDamaged, UnsupportedTableFileFormat

_WORKBOOK_TAG = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}workbook"
_STRICT_WORKBOOK_TAG = "{http://purl.oclc.org/ooxml/spreadsheetml/main}workbook"
XmlPartParser = Callable[[str], Element]


class WorkbookArchive(ZipFile):
    """A ZIP archive whose entries are found whatever their case, percent-encoding or kind of slash."""

    def __init__(self, file: Path) -> None:
        super().__init__(file)
        self._entry_by_key = {_normalize_zip_entry_name(entry.filename): entry for entry in self.infolist()}

    def getinfo(self, name: str) -> ZipInfo:
        """Override ZipFile's lookup of an entry, so that it compares normalised names."""
        return self._entry_by_key[_normalize_zip_entry_name(name)]

    def find_zip_entry_name(self, name: str) -> str | None:
        """Return the exact name of this file inside the XLSX archive, or None if the archive has no such file."""
        entry = self._entry_by_key.get(_normalize_zip_entry_name(name))
        return entry.filename if entry else None


class XlsxInternalFileNames(NamedTuple):
    """The names of the XML files ("parts") inside an XLSX archive.

    `worksheets` is keyed by relationship id. `other_relationships` has the ids of all other parts, such as charts.
    """

    workbook: str
    shared_strings: str | None
    styles: str | None
    worksheets: dict[str, str]
    other_relationships: set[str]


class _XlsxPartRelationship(NamedTuple):
    id: str
    kind: str
    target: str


def find_xlsx_internal_file_names(archive: WorkbookArchive, parse_part: XmlPartParser) -> XlsxInternalFileNames:
    """Locate the workbook, worksheet, style and shared string files inside an XLSX archive.

    Raise UnsupportedTableFileFormat, StrictXlsxFormatNotSupported, or TableFileDamaged if a worksheet is missing.
    """
    workbook = _find_xlsx_internal_file_of_kind(
        archive, _read_links_between_xlsx_parts(archive, "", parse_part), "officedocument", "xl/workbook.xml"
    )
    tag = parse_part(workbook).tag if workbook and not workbook.casefold().endswith(".bin") else None
    if workbook is None or tag != _WORKBOOK_TAG:
        raise StrictXlsxFormatNotSupported if tag == _STRICT_WORKBOOK_TAG else UnsupportedTableFileFormat
    relationships = _read_links_between_xlsx_parts(archive, workbook, parse_part)
    targets = {link.id: link.target for link in relationships if link.kind == "worksheet"}
    worksheets = {link_id: part for link_id, target in targets.items() if (part := archive.find_zip_entry_name(target))}
    if not worksheets or len(worksheets) < len(targets):
        raise TableFileDamaged
    return XlsxInternalFileNames(
        workbook,
        _find_xlsx_internal_file_of_kind(archive, relationships, "sharedstrings", "xl/sharedStrings.xml"),
        _find_xlsx_internal_file_of_kind(archive, relationships, "styles", "xl/styles.xml"),
        worksheets,
        {link.id for link in relationships} - worksheets.keys(),
    )


def find_comments_part(archive: WorkbookArchive, worksheet: str, parse_part: XmlPartParser) -> str | None:
    """Excel also copies its threaded comments into this part."""
    links = _read_links_between_xlsx_parts(archive, worksheet, parse_part)
    return next((archive.find_zip_entry_name(link.target) for link in links if link.kind == "comments"), None)


def _find_xlsx_internal_file_of_kind(
    archive: WorkbookArchive, relationships: list[_XlsxPartRelationship], kind: str, usual_name: str
) -> str | None:
    names = (*(link.target for link in relationships if link.kind == kind), usual_name)
    return next(filter(None, map(archive.find_zip_entry_name, names)), None)


def _read_links_between_xlsx_parts(
    archive: WorkbookArchive, source: str, parse_part: XmlPartParser
) -> list[_XlsxPartRelationship]:
    """Return the links from one file in an XLSX archive to other files, with absolute target paths.

    If `source` is empty, return the links from the archive's root.
    """
    folder, name = posixpath.split(source.replace("\\", "/"))
    part = archive.find_zip_entry_name(f"{folder}/_rels/{name}.rels")
    return [
        _XlsxPartRelationship(
            link.get("Id", ""),
            link.get("Type", "").rpartition("/")[2].casefold(),
            posixpath.join("/", folder, link.get("Target", "").replace("\\", "/")),
        )
        for link in (parse_part(part) if part else ())
    ]


def _normalize_zip_entry_name(name: str) -> str:
    return posixpath.normpath("/" + unquote(name).replace("\\", "/").lstrip("/")).casefold()
