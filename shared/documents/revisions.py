"""Incremental PDF updates: append objects to a finished PDF without changing its bytes (ISO 32000-1, 7.5.6)."""

import re
from collections.abc import Mapping

PDF_TRAILER_PATTERN = re.compile(
    rb"trailer\s*<<\s*/Size (\d+)(.*?)(/Prev \d+)?>>\s*startxref\s+(\d+)\s+%%EOF\s*$", re.DOTALL
)
PDF_TRAILER_SEARCH_BYTES = 2_000
"""How many bytes at the end of a PDF are searched for the trailer of its last revision."""


class UnrecognisedPdfTrailer(Exception):
    """The PDF does not end with the kind of trailer that this system writes."""


def get_next_pdf_object_number(pdf: bytes) -> int:
    """Return the first unused object number of the PDF. Raise UnrecognisedPdfTrailer if another program wrote the
    file.
    """
    return int(_find_pdf_trailer(pdf)[1])


def build_pdf_incremental_update(pdf: bytes, objects: Mapping[int, bytes]) -> bytes:
    """Return the bytes of an incremental PDF update that adds or replaces these objects, given by number.

    Raise UnrecognisedPdfTrailer if another program wrote the file.
    """
    trailer = _find_pdf_trailer(pdf)
    body, table = b"\n", b"xref\n0 1\n0000000000 65535 f\r\n"
    for number, content in sorted(objects.items()):
        table += b"%d 1\n%010d 00000 n\r\n" % (number, len(pdf) + len(body))
        body += b"%d 0 obj\n%b\nendobj\n" % (number, content)
    size = max(int(trailer[1]), max(objects) + 1)
    end = b"trailer\n<</Size %d%b/Prev %d>>\nstartxref\n%d\n%%%%EOF"
    return body + table + end % (size, trailer[2], int(trailer[4]), len(pdf) + len(body))


def _find_pdf_trailer(pdf: bytes) -> re.Match[bytes]:
    match = PDF_TRAILER_PATTERN.search(pdf, max(len(pdf) - PDF_TRAILER_SEARCH_BYTES, 0))
    if match is None:
        raise UnrecognisedPdfTrailer
    return match
