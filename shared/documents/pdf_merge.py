"""Appends pages to a rendered PDF without changing its bytes: a signature page, or an uploaded annex.

A signature page's structure tree is merged into the document's (ISO 32000-1, 14.7), so that screen readers read both.
"""

import re
from io import BytesIO
from typing import Any

from pypdf import PdfReader, PdfWriter
from pypdf.generic import NameObject, NumberObject

from shared.documents.revisions import build_pdf_incremental_update

TABLE_HEADER_ID_PATTERN = re.compile(rb"\(U(\d+x\d+y\d+)\)")
"""Matches the ids that link table cells to their headers in a PDF.

The document and the appended signature page use the same ids, so the ids in the signature page are renamed.
"""


def append_pdf_pages(document: bytes, sheet: bytes) -> bytes:
    """Return a PDF that starts with the exact bytes of `document`, followed by the pages and attachments of the PDF
    `sheet`.
    """
    writer = PdfWriter(_NamedBytesIO(document), incremental=True)
    root: Any = writer.root_object
    added: Any = PdfReader(BytesIO(TABLE_HEADER_ID_PATTERN.sub(rb"(V\1)", sheet))).root_object.clone(writer)
    _merge_pdf_page_trees(root, added, int(root["/StructTreeRoot"]["/ParentTreeNextKey"]))
    _merge_pdf_structure_trees(root, added)
    for key in ("/Names", "/AF"):
        if key in added:
            root[NameObject(key)] = added.raw_get(key)
    return _add_changed_objects(document, writer)


def append_annex(document: bytes, annex: bytes) -> bytes:
    """`annex` comes from `prepare_annex`. Another program made its pages, so the result no longer claims to be PDF/A."""
    writer = PdfWriter(_NamedBytesIO(document), incremental=True)
    for page in PdfReader(BytesIO(annex)).pages:
        writer.add_page(page)
    del writer.root_object["/Metadata"]
    return _add_changed_objects(document, writer)


def _add_changed_objects(document: bytes, writer: PdfWriter) -> bytes:
    return document + build_pdf_incremental_update(
        document, {ref.idnum: _serialise_pdf_object(ref.get_object()) for ref in writer.list_objects_in_increment()}
    )


def _merge_pdf_page_trees(root: Any, added: Any, first: int) -> None:
    """Add the signature pages to the PDF's page tree.

    Pages and annotations refer to the accessibility structure by number (`/StructParents`). The numbers in the added
    pages are increased by `first`, the first unused number, so that they do not clash with the document's own.
    """
    pages = root["/Pages"]
    for page in added["/Pages"]["/Kids"]:
        page.get_object()[NameObject("/Parent")] = root.raw_get("/Pages")
        for part, number in ((page, "/StructParents"), *((note, "/StructParent") for note in page.get("/Annots", ()))):
            part.get_object()[NameObject(number)] = NumberObject(first + int(part.get_object()[number]))
        pages["/Kids"].append(page)
    pages[NameObject("/Count")] = NumberObject(len(pages["/Kids"]))


def _merge_pdf_structure_trees(root: Any, added: Any) -> None:
    tree, new = root["/StructTreeRoot"], added["/StructTreeRoot"]
    first = int(tree["/ParentTreeNextKey"])
    for part in new["/K"]:
        part.get_object()[NameObject("/P")] = root.raw_get("/StructTreeRoot")
        tree["/K"].append(part)
    numbers = new["/ParentTree"]["/Nums"]
    for number, parts in zip(numbers[::2], numbers[1::2], strict=True):
        tree["/ParentTree"]["/Nums"].extend([NumberObject(first + int(number)), parts])
    tree[NameObject("/ParentTreeNextKey")] = NumberObject(first + int(new["/ParentTreeNextKey"]))
    if "/IDTree" in tree and "/IDTree" in new:
        tree["/IDTree"]["/Names"].extend(new["/IDTree"]["/Names"])
    elif "/IDTree" in new:
        tree[NameObject("/IDTree")] = new.raw_get("/IDTree")


def _serialise_pdf_object(part: Any) -> bytes:
    buffer = BytesIO()
    part.write_to_stream(buffer)
    return buffer.getvalue()


class _NamedBytesIO(BytesIO):
    """A BytesIO with a `name` attribute, which PdfWriter expects its source to have."""

    name = ""
