"""Skips Typst for the documents that no test reads. Such a PDF holds only a digest of its template and values."""

import hashlib

import pytest

from shared.documents.pdf_merge import append_annex, append_pdf_pages
from shared.documents.sample_scan import build_marked_pdf
from shared.documents.typst_compiler import CompileJob

DIGEST_LABEL = b"Not typeset, for want of the marker typesets: "


def compile_to_digest(job: CompileJob) -> bytes:
    return build_marked_pdf(DIGEST_LABEL + hashlib.sha256(repr(job).encode()).hexdigest().encode())


def is_typeset(pdf: bytes) -> bool:
    return DIGEST_LABEL not in pdf


def append_pages_if_typeset(document: bytes, sheet: bytes) -> bytes:
    """A PDF that was not typeset has no structure tree to merge."""
    return append_pdf_pages(document, sheet) if is_typeset(document) and is_typeset(sheet) else document


def append_annex_if_typeset(document: bytes, annex: bytes) -> bytes:
    return append_annex(document, annex) if is_typeset(document) else document


@pytest.fixture(autouse=True)
def skip_typesetting(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch, exhaustive: bool) -> None:
    """Applies to the folder whose `conftest.py` imports it, except in an exhaustive run and to tests marked `typesets`.

    Such a test may still download what an earlier test has stored in their installation.
    """
    monkeypatch.setattr("shared.documents.issuing.append_pdf_pages", append_pages_if_typeset)
    monkeypatch.setattr("shared.documents.rendering.append_annex", append_annex_if_typeset)
    if not (exhaustive or request.node.get_closest_marker("typesets")):
        monkeypatch.setattr("shared.documents.rendering.compile_in_subprocess", compile_to_digest)
