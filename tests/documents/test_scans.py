"""Uploaded scans that nobody could open are refused with the cause."""

import zipfile
import zlib
from io import BytesIO

import pytest
from pypdf import PdfWriter

from shared.documents.pdf_checks import check_pdf_opens_and_report_to_parent, is_pdf_cut_off
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.documents.scans import require_readable_scan
from shared.refusal import Refused
from shared.texts.texts import render_problem_text
from tests.support.scans import FRAME, JPEG, PNG, PNG_START, build_jpeg_segment, build_pdf, build_png_chunk


def overwrite(content: bytes, start: int, filler: bytes) -> bytes:
    return content[:start] + filler + content[start + len(filler) :]


def save_incrementally(pdf: bytes) -> bytes:
    writer = PdfWriter(BytesIO(pdf), incremental=True)
    writer.add_blank_page(595, 842)
    writer.write(file := BytesIO())
    return file.getvalue()


def build_zip(content: bytes, name: str = "scan.pdf") -> bytes:
    with zipfile.ZipFile(file := BytesIO(), "w", zipfile.ZIP_STORED) as archive:
        archive.writestr(name, content)
    return file.getvalue()


PDF = build_pdf()


def build_jpeg(picture: bytes, shortest_code_symbol: int = 1) -> bytes:
    table = build_jpeg_segment(0xC4, b"\x10\1" + bytes(15) + bytes([shortest_code_symbol]))
    return b"\xff\xd8" + FRAME + table + build_jpeg_segment(0xDA, bytes(10)) + picture + b"\xff\xd9"


RESTARTS = b"".join(bytes([0x11, 0xFF, 0xD0 + number % 8]) for number in range(20))
ACCEPTED = {
    "PDF": PDF,
    "JPEG": JPEG,
    "progressive JPEG": JPEG[:-2]
    + build_jpeg_segment(0xC4, b"\xff\xd9")
    + build_jpeg_segment(0xDA, bytes(10))
    + b"\xff\0\xff\xd0\1\xff\xd9",
    "JPEG with a video after its end": JPEG + b"ftypmp42" * 100,
    "JPEG with restart markers": build_jpeg(RESTARTS),
    "JPEG of a blank page, coded as zeros": build_jpeg(bytes(5000), shortest_code_symbol=0),
    "PNG with bytes after its end": PNG + b"more",
    "sample scan": make_sample_scan_pdf("a"),
}
REFUSED = {
    "first third of a PDF": (PDF[: len(PDF) // 3], "damaged-file"),
    "PDF cut off in a later revision": (PDF + b"20 0 obj<</Length 900>>stream\n", "damaged-file"),
    "PDF with a password": (build_pdf(user_password="4821"), "file-has-password"),
    "JPEG cut off after its thumbnail": (JPEG[:-200], "damaged-file"),
    "JPEG cut off in its header": (JPEG[:15], "damaged-file"),
    "PNG cut off": (PNG[:-15], "damaged-file"),
    "PNG without a picture": (PNG_START + build_png_chunk(b"IEND", b""), "damaged-file"),
    "PDF cut off after its first lines": (PDF[:40], "damaged-file"),
    "PDF header alone": (b"%PDF-1.4\n" + b"0" * 5000, "damaged-file"),
    "PDF without pages": (build_pdf(pages=0), "file-has-no-pages"),
    "JPEG without a picture": (b"\xff\xd8" + FRAME + b"\xff\xd9", "damaged-file"),
    "JPEG overwritten in the middle": (overwrite(JPEG, 200, b"\xff\x42"), "damaged-file"),
    "JPEG with zeros in the middle": (build_jpeg(b"\x11" + bytes(512) + b"\x11"), "damaged-file"),
    "JPEG without its middle": (build_jpeg(RESTARTS[:9] + RESTARTS[18:]), "damaged-file"),
    "PNG with a changed byte": (overwrite(PNG, len(PNG_START) + 10, b"?"), "damaged-file"),
    "PNG with too few rows": (PNG_START + build_png_chunk(b"IDAT", zlib.compress(b"")) + PNG[-12:], "damaged-file"),
    "ZIP with a PDF": (build_zip(PDF), "unknown-format"),
}


@pytest.mark.parametrize("name", ACCEPTED)
async def test_scan_is_accepted(name: str) -> None:
    await require_readable_scan(ACCEPTED[name])


@pytest.mark.parametrize("name", REFUSED)
async def test_scan_is_refused_with_its_cause(name: str) -> None:
    content, code = REFUSED[name]
    with pytest.raises(Refused) as refused:
        await require_readable_scan(content)
    assert (refused.value.code(), refused.value.field) == (code, "/file")


def test_pdf_cut_off_at_any_length_is_noticed() -> None:
    assert [length for length in range(len(PDF.rstrip())) if not is_pdf_cut_off(PDF[:length])] == []


VERDICT_BY_PDF = {
    "sample scan": (make_sample_scan_pdf("a"), "opens"),
    "header and end alone": (b"%PDF-1.4\n% a\n%%EOF\n", "damaged"),
    "bytes after its end": (PDF + bytes(5000), "opens"),
    "only forbids changes": (build_pdf(user_password=""), "opens"),
    "saved incrementally": (save_incrementally(PDF), "opens"),
    "no cross-reference table": (PDF[: PDF.rindex(b"\nxref")] + b"\ntrailer<</Root 3 0 R>>\n%%EOF", "opens"),
    "zeros in the middle": (overwrite(PDF, len(PDF) // 3, bytes(1500)), "damaged"),
    "cut off and given an end": (PDF[: len(PDF) // 3] + b"\n%%EOF", "damaged"),
    "unreadable page content": (overwrite(PDF, PDF.index(b"stream\n") + 9, b"\xff" * 20), "damaged"),
}


@pytest.mark.parametrize("name", VERDICT_BY_PDF)
def test_pdf_is_damaged_only_if_a_viewer_cannot_repair_it(name: str) -> None:
    content, expected = VERDICT_BY_PDF[name]
    check_pdf_opens_and_report_to_parent(content, (verdicts := []).append)
    assert verdicts[-1] == expected


@pytest.mark.parametrize(
    ("content", "advice"),
    [
        (b"", "is empty"),
        (b"\0\0\0\x18ftypheic", "Save it as JPEG"),
        (build_zip(b"", "[Content_Types].xml"), "Word"),
        (build_zip(PDF), "Unpack it"),
    ],
    ids=["empty", "HEIC", "Word", "ZIP"],
)
async def test_file_in_another_format_gets_its_own_advice(content: bytes, advice: str) -> None:
    with pytest.raises(Refused) as refused:
        await require_readable_scan(content, "/scan")
    assert refused.value.field == "/scan"
    assert advice in render_problem_text(refused.value.code(), "en", refused.value.params).detail
