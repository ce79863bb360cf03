"""A one-page PDF that stands in for a scan in demos and in the dry runs of commands."""

import hashlib
import re

EMBEDDED_DIGEST_PATTERN = re.compile(rb"\(([0-9a-f]{64})\) Tj")
MAX_SAMPLE_SCAN_BYTES = 1000


def make_sample_scan_pdf(text: str) -> bytes:
    """Return a small PDF, in ASCII, whose content is unique to the given text."""
    return build_marked_pdf(hashlib.sha256(text.encode()).hexdigest().encode())


def is_sample_scan(content: bytes) -> bool:
    """Return whether the file is a sample PDF made by `make_sample_scan_pdf`. Such a file is known to be valid."""
    mark = EMBEDDED_DIGEST_PATTERN.search(content, 0, MAX_SAMPLE_SCAN_BYTES)
    return mark is not None and content == build_marked_pdf(mark[1])


def build_marked_pdf(mark: bytes) -> bytes:
    page = b"BT /F 24 Tf 60 760 Td (SPECIMEN) Tj /F 9 Tf 0 -30 Td (%b) Tj ET" % mark
    objects = (
        b"<</Type/Catalog/Pages 2 0 R>>",
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>",
        b"<</Length %d>>\nstream\n%b\nendstream" % (len(page), page),
        b"<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
    )
    body, table = b"%PDF-1.4\n", b"xref\n0 %d\n0000000000 65535 f \n" % (len(objects) + 1)
    for number, content in enumerate(objects, 1):
        table += b"%010d 00000 n \n" % len(body)
        body += b"%d 0 obj\n%b\nendobj\n" % (number, content)
    return body + table + b"trailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n" % (len(objects) + 1, len(body))
