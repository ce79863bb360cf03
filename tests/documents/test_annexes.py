"""An uploaded PDF becomes bare pages of a contract, or is refused with its cause."""

from dataclasses import replace
from io import BytesIO

import pytest
from pypdf import PdfReader, PdfWriter
from pypdf.annotations import FreeText, Link

from shared.documents import annexes, scans
from shared.documents.rendering import render_sample_pdf
from shared.documents.samples import build_sample_document
from shared.procedure.editions import load_all_editions


def build_pdf(pages: int = 1, password: str | None = None, annotation: FreeText | Link | None = None) -> bytes:
    writer = PdfWriter()
    for _ in range(pages):
        writer.add_blank_page(200, 300)
    writer.add_attachment("notes.txt", b"An internal note")
    if annotation:
        writer.add_annotation(0, annotation)
    if password is not None:
        writer.encrypt(password, "owner")
    writer.write(content := BytesIO())
    return content.getvalue()


@pytest.mark.parametrize(
    ("content", "refusal"),
    [
        (b"PK\x03\x04 a Word file", annexes.AnnexIsNotPdf),
        (build_pdf()[:300], scans.ScanDamaged),
        (build_pdf(password="secret"), scans.ScanNeedsPassword),
        (build_pdf(pages=51), annexes.AnnexTooLarge),
        (build_pdf() + b" " * 1_000_000, annexes.AnnexTooLarge),
        (build_pdf(annotation=FreeText(text="Except clause 3", rect=(0, 0, 90, 20))), annexes.AnnexHasOverlays),
    ],
    ids=["word", "cut off", "password", "long", "heavy", "comment"],
)
async def test_unusable_file_is_refused_with_its_cause(content: bytes, refusal: type[Exception]) -> None:
    with pytest.raises(refusal):
        await annexes.prepare_annex(content, megabytes=1)


async def test_only_the_pages_reach_the_contract() -> None:
    """The file is locked only against editing, so it opens without a password."""
    upload = build_pdf(2, password="", annotation=Link(rect=(0, 0, 9, 9), url="https://example.kz"))
    annex = await annexes.prepare_annex(upload, megabytes=1)
    contract = build_sample_document(load_all_editions()["example-grants-2026/innovation"].edition, "contract")
    joined = render_sample_pdf(replace(contract, annex=annex.content))
    reader = PdfReader(BytesIO(joined), strict=True)
    assert [(page.mediabox.width, page.annotations) for page in reader.pages[-2:]] == [(200, None)] * 2
    assert b"An internal note" not in joined
    assert reader.xmp_metadata is None
