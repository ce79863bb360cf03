"""Joins issued PDFs into one file for printing."""

from collections.abc import Sequence
from io import BytesIO

from pypdf import PdfReader, PdfWriter


def join_pdfs(files: Sequence[bytes]) -> bytes:
    """Return the files' pages unchanged and in order. Do not call it on the event loop.

    An embedded file, such as a signed text, is kept under its document's position: `2-text.json`. The seals are lost.
    """
    writer, joined = PdfWriter(), BytesIO()
    for position, file in enumerate(files, start=1):
        reader = PdfReader(BytesIO(file))
        for page in reader.pages:
            writer.add_page(page)
        for name, [content, *_] in reader.attachments.items():
            writer.add_attachment(f"{position}-{name}", content)
    writer.write(joined)
    return joined.getvalue()
