"""Uploaded scans that nobody could open are refused with the cause."""

import zipfile
import zlib
from io import BytesIO

import pytest
from pypdf import PdfWriter

from shared.documents.scans import require_readable_scan
from shared.refusal import Refused


def build_pdf(user_password: str | None = None) -> bytes:
    writer = PdfWriter()
    for _ in range(8):
        writer.add_blank_page(595, 842)
    if user_password is not None:
        writer.encrypt(user_password, "owner", algorithm="AES-128")
    writer.write(file := BytesIO())
    return file.getvalue()


def build_jpeg_segment(marker: int, content: bytes) -> bytes:
    return bytes([0xFF, marker]) + (len(content) + 2).to_bytes(2) + content


def build_png_chunk(kind: bytes, content: bytes) -> bytes:
    return len(content).to_bytes(4) + kind + content + zlib.crc32(kind + content).to_bytes(4)


def build_zip(content: bytes) -> bytes:
    with zipfile.ZipFile(file := BytesIO(), "w", zipfile.ZIP_STORED) as archive:
        archive.writestr("scan.pdf", content)
    return file.getvalue()


PDF = build_pdf()
THUMBNAIL = b"\xff\xd8" + build_jpeg_segment(0xDA, bytes(10)) + b"\x11\xff\xd9"
JPEG = (
    b"\xff\xd8"
    + build_jpeg_segment(0xE1, b"Exif\0\0" + THUMBNAIL)
    + build_jpeg_segment(0xDA, bytes(10))
    + b"\x11" * 500
    + b"\xff\xd9"
)
PNG_START = b"\x89PNG\r\n\x1a\n" + build_png_chunk(b"IHDR", b"\0\0\0\1\0\0\0\1\x08\0\0\0\0")
PNG = PNG_START + build_png_chunk(b"IDAT", zlib.compress(b"\0\0")) + build_png_chunk(b"IEND", b"")
ACCEPTED = {
    "PDF": PDF,
    "PDF with bytes after its end": PDF + bytes(5000),
    "PDF that only forbids changes": build_pdf(user_password=""),
    "JPEG": JPEG,
    "JPEG with a video after its end": JPEG + b"ftypmp42" * 100,
    "PNG with bytes after its end": PNG + b"more",
    "placeholder": b"%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\n",
    "long placeholder": b"%PDF-1.4\n" + b"0" * 5000,
}
REFUSED = {
    "first third of a PDF": (PDF[: len(PDF) // 3], "damaged-file"),
    "PDF cut off in a later revision": (PDF + b"20 0 obj<</Length 900>>stream\n", "damaged-file"),
    "PDF with a password": (build_pdf(user_password="4821"), "file-has-password"),
    "JPEG cut off after its thumbnail": (JPEG[:-200], "damaged-file"),
    "JPEG cut off in its header": (JPEG[:15], "damaged-file"),
    "PNG cut off": (PNG[:-15], "damaged-file"),
    "PNG without a picture": (PNG_START + build_png_chunk(b"IEND", b""), "damaged-file"),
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
