"""Extracts the text of a PDF for tests."""

import re
from collections import defaultdict
from io import BytesIO
from pathlib import Path
from typing import Any

from pypdf import PdfReader

from tests.support.typesetting import is_typeset

TEXT_RUN_PATTERN = re.compile(rb"(/f\d+) [\d.]+ Tf(.*?)\nET\n", re.DOTALL)
STRING_PATTERN = re.compile(rb"\(((?:\\.|[^\\])*?)\)(?=[-\d.]*(?:[(<]|\]TJ|Tj))|<([0-9A-F]+)>", re.DOTALL)


def extract_pdf_text(pdf: bytes | str) -> str:
    """Return all text of a PDF, given as bytes or as a path, with whitespace collapsed."""
    content = pdf if isinstance(pdf, bytes) else Path(pdf).read_bytes()
    assert is_typeset(content), "This test reads a PDF. Mark it with @pytest.mark.typesets."
    return re.sub(r"\s+", " ", " ".join(page.extract_text() for page in PdfReader(BytesIO(content)).pages))


def extract_typst_text(pdf: bytes) -> str:
    """Read a PDF that Typst wrote, several times faster than `extract_pdf_text`. A change of font adds a space."""
    assert is_typeset(pdf), "This test reads a PDF. Mark it with @pytest.mark.typesets."
    runs = []
    for page in PdfReader(BytesIO(pdf)).pages:
        glyphs_by_font = {name: _read_glyphs(font) for name, font in page["/Resources"]["/Font"].items()}
        for font, shown in TEXT_RUN_PATTERN.findall(page["/Contents"].get_data()):
            codes = b"".join(_decode_string(*string) for string in STRING_PATTERN.findall(shown))
            glyphs = glyphs_by_font[font.decode()]
            runs.append("".join(glyphs[codes[at : at + 2]] for at in range(0, len(codes), 2)))
    return re.sub(r"\s+", " ", " ".join(runs))


def _read_glyphs(font: Any) -> defaultdict[bytes, str]:
    pairs = re.findall(r"<(\w{4})> <(\w+)>", font["/ToUnicode"].get_data().decode().partition("beginbfchar")[2])
    return defaultdict(str, {bytes.fromhex(code): bytes.fromhex(text).decode("utf-16-be") for code, text in pairs})


def _decode_string(literal: bytes, hexadecimal: bytes) -> bytes:
    plain = re.sub(rb"\\([()\\])", lambda match: b"\\%03o" % match[1][0], literal)
    return plain.decode("unicode_escape").encode("latin-1") + bytes.fromhex(hexadecimal.decode())
