"""Find out whether a PDF can be opened. Viewers repair many faults, so only a lost or unreadable part counts as damage."""

import zlib
from collections.abc import Callable
from io import BytesIO
from typing import Any, Literal

from pypdf import PageObject, PasswordType, PdfReader
from pypdf.generic import DictionaryObject, IndirectObject, NullObject, StreamObject

from shared.documents.image_checks import MAX_INFLATED_BYTES, count_inflated_bytes

PdfVerdict = Literal["opens", "damaged", "needs-password", "no-pages"]

TRAILER_THAT_FORCES_PDF_REPAIR = b"\nstartxref\n1\n%%EOF\n"
"""Points to no cross-reference table, which makes pypdf search the file for its objects, as viewers do."""
ZLIB_HEADER_BYTES = 2
PDF_KEYS_LEADING_TO_FONT_FILE = ("/DescendantFonts", "/FontDescriptor", "/FontFile", "/FontFile2", "/FontFile3")


def is_pdf_cut_off(content: bytes) -> bool:
    """Return True if the PDF file is truncated, so that its final end-of-file marker is missing.

    A PDF that was edited or is linearised has several such markers.
    """
    return content.rfind(b"%%EOF") <= max(content.rfind(b" 0 obj"), content.rfind(b"startxref"))


def check_pdf_opens_and_report_to_parent(content: bytes, send: Callable[[PdfVerdict], None]) -> None:
    """Check whether a PDF can be opened, and report the result through `send`.

    A preliminary "opens" is sent once the page list is read. The final verdict is sent when the check ends.

    Run it in a subprocess with resource limits, because parsing a hostile PDF may never end.
    """
    verdict = _check_whether_pdf_opens(content, send)
    send(_check_whether_pdf_opens(content + TRAILER_THAT_FORCES_PDF_REPAIR, send) if verdict == "damaged" else verdict)


def _check_whether_pdf_opens(content: bytes, send: Callable[[PdfVerdict], None]) -> PdfVerdict:
    try:
        try:
            reader = PdfReader(BytesIO(content))
        except NotImplementedError:  # It is encrypted in another way, such as for a certificate.
            return "needs-password"
        if reader.is_encrypted and reader.decrypt("") == PasswordType.NOT_DECRYPTED:
            return "needs-password"
        tree = _resolve_pdf_reference(reader.root_object.get("/Pages"))
        if not _resolve_pdf_reference(tree.get("/Kids")) and tree.get("/Type") != "/Page":
            return "no-pages"
        pages = list(reader.pages)
        if not pages or _has_lost_pages(tree):
            return "damaged"
        send("opens")
        return "opens" if all(map(_is_page_readable, pages)) else "damaged"
    except MemoryError:
        raise
    except Exception:  # pypdf raises errors of many classes for a damaged file.
        return "damaged"


def _has_lost_pages(node: Any) -> bool:
    """Return True if the page tree refers to an object that is not in the file. pypdf skips such pages."""
    if not isinstance(node, DictionaryObject):
        return True
    return any(
        _has_lost_pages(_resolve_pdf_reference(kid))
        for kid in _resolve_pdf_reference(node.get("/Kids")) or ()
        if not isinstance(kid, NullObject)
    )


def _is_page_readable(page: PageObject) -> bool:
    """Return whether a PDF page's content, pictures and fonts are present and intact. A blank page is readable.

    Editors leave references to deleted objects behind, so a page is unreadable only if all objects of one kind are lost.
    """
    entry = page.get("/Contents", NullObject())
    parts = (
        []
        if isinstance(entry, NullObject)
        else listed
        if isinstance(listed := _resolve_pdf_reference(entry), list)
        else [entry]
    )
    contents = [_resolve_pdf_reference(part) for part in parts]
    resources = _resolve_pdf_reference(page.get("/Resources")) or {}
    pictures = [
        _resolve_pdf_reference(picture)
        for picture in (_resolve_pdf_reference(resources.get("/XObject")) or {}).values()
    ]
    fonts = [_resolve_font_file(font) for font in (_resolve_pdf_reference(resources.get("/Font")) or {}).values()]
    if any(objects and all(item is None for item in objects) for objects in (contents, pictures, fonts)):
        return False
    return all(_is_pdf_stream_intact(item) for item in (*contents, *pictures, *fonts) if isinstance(item, StreamObject))


def _resolve_font_file(reference: Any) -> Any:
    """Return a PDF font's embedded file, or its dictionary if it embeds none.

    Return None if a part of the font is missing.
    """
    part = _resolve_pdf_reference(reference)
    if isinstance(part, list) and part:
        return _resolve_font_file(part[0])
    keys = [
        key
        for key in PDF_KEYS_LEADING_TO_FONT_FILE
        if isinstance(part, dict) and isinstance(part.get(key), IndirectObject | list)
    ]
    return _resolve_font_file(part.get(keys[0])) if keys else part


def _is_pdf_stream_intact(stream: StreamObject) -> bool:
    """Return False if a PDF stream's data cannot be decompressed. Its checksum is ignored, as in PDF viewers."""
    filters = _resolve_pdf_reference(stream.get("/Filter"))
    if (filters[0] if isinstance(filters, list) and filters else filters) != "/FlateDecode":
        return True
    data = memoryview(stream._data.lstrip(b"\r\n"))[ZLIB_HEADER_BYTES:]  # `get_data` hides damage
    try:
        count_inflated_bytes([data], MAX_INFLATED_BYTES, -zlib.MAX_WBITS)
    except zlib.error:
        return False
    return True


def _resolve_pdf_reference(value: Any) -> Any:
    """Return the PDF object that an indirect reference points to, or None if it is missing."""
    resolved = None if value is None else value.get_object()
    return None if isinstance(resolved, NullObject) else resolved
