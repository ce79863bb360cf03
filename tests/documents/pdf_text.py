"""Extracts the text of a PDF for tests."""

import re
from io import BytesIO

from pypdf import PdfReader


def extract_pdf_text(pdf: bytes | str) -> str:
    """Return all text of a PDF, given as bytes or as a path, with whitespace collapsed."""
    pages = [page.extract_text() for page in PdfReader(BytesIO(pdf) if isinstance(pdf, bytes) else pdf).pages]
    return re.sub(r"\s+", " ", " ".join(pages))
