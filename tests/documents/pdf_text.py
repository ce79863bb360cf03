"""What stands on a paper."""

import re
from io import BytesIO

from pypdf import PdfReader


def extract_pdf_text(pdf: bytes | str) -> str:
    """All of it, with single blanks; of a paper, or of the file with this path."""
    pages = [page.extract_text() for page in PdfReader(BytesIO(pdf) if isinstance(pdf, bytes) else pdf).pages]
    return re.sub(r"\s+", " ", " ".join(pages))
