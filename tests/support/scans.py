"""Small images and PDF files that stand for scanned documents."""

import zlib
from io import BytesIO

from pypdf import PdfWriter
from pypdf.generic import DecodedStreamObject


def build_pdf(user_password: str | None = None, pages: int = 8) -> bytes:
    writer = PdfWriter()
    for _ in range(pages):
        content = DecodedStreamObject()
        content.set_data(b"".join(b"%d 0 m 9 %d l S " % (number, number) for number in range(60)))
        writer.add_blank_page(595, 842).replace_contents(content.flate_encode())
    if user_password is not None:
        writer.encrypt(user_password, "owner", algorithm="AES-128")
    writer.write(file := BytesIO())
    return file.getvalue()


def build_jpeg_segment(marker: int, content: bytes) -> bytes:
    return bytes([0xFF, marker]) + (len(content) + 2).to_bytes(2) + content


def build_png_chunk(kind: bytes, content: bytes) -> bytes:
    return len(content).to_bytes(4) + kind + content + zlib.crc32(kind + content).to_bytes(4)


THUMBNAIL = b"\xff\xd8" + build_jpeg_segment(0xDA, bytes(10)) + b"\x11\xff\xd9"
FRAME = build_jpeg_segment(0xC0, b"\x08\0\1\0\1\1\1\x11\0")
JPEG = (
    b"\xff\xd8"
    + build_jpeg_segment(0xE1, b"Exif\0\0" + THUMBNAIL)
    + FRAME
    + build_jpeg_segment(0xDA, bytes(10))
    + b"\x11" * 500
    + b"\xff\xd9"
)
PNG_START = b"\x89PNG\r\n\x1a\n" + build_png_chunk(b"IHDR", b"\0\0\0\1\0\0\0\1\x08\0\0\0\0")
PNG = PNG_START + build_png_chunk(b"IDAT", zlib.compress(b"\0\0")) + build_png_chunk(b"IEND", b"")
