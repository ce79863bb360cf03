"""Extracts the text of a PDF for tests."""

import re
from io import BytesIO
from pathlib import Path

from pypdf import PdfReader

from tests.support.typesetting import is_typeset


def extract_pdf_text(pdf: bytes | str) -> str:
    """Return all text of a PDF, given as bytes or as a path, with whitespace collapsed."""
    content = pdf if isinstance(pdf, bytes) else Path(pdf).read_bytes()
    assert is_typeset(content), "This test reads a PDF. Mark it with @pytest.mark.typesets."
    return re.sub(r"\s+", " ", " ".join(page.extract_text() for page in PdfReader(BytesIO(content)).pages))
