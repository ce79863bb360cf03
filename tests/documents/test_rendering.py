"""Tests of PDF rendering, including that user input is never interpreted as markup."""

import os
import subprocess
import sys
from dataclasses import replace
from hashlib import sha256
from io import BytesIO
from pathlib import Path

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from pypdf import PdfReader

from shared.documents.fonts import find_unprintable_characters
from shared.documents.rendering import render_pdf
from shared.documents.samples import build_sample_document
from shared.documents.templates import DOCUMENT_KINDS
from shared.procedure.editions import load_all_editions
from tests.documents.pdf_text import extract_pdf_text
from tests.documents.sample_edition import EDITION

PRINT_DIGESTS_SCRIPT = """
from hashlib import sha256
from shared.documents.rendering import render_pdf
from shared.documents.samples import build_sample_document
from shared.documents.templates import DOCUMENT_KINDS
from shared.procedure.editions import load_all_editions
edition = load_all_editions()["karaganda-2019/new-business-ideas"].edition
print(*(sha256(render_pdf(build_sample_document(edition, kind))).hexdigest() for kind in DOCUMENT_KINDS))
"""


@pytest.mark.parametrize("kind", DOCUMENT_KINDS)
class TestEachDocumentKind:
    def test_document_is_rendered_in_kazakh_and_russian(self, kind: str) -> None:
        text = extract_pdf_text(render_pdf(build_sample_document(EDITION, kind)))
        assert "ҮЛГІ · ОБРАЗЕЦ" in text
        assert len(set("әіңғүұқөһ") & set(text)) > 3
        assert "ы" in text

    def test_user_text_is_not_interpreted_as_markup(self, kind: str) -> None:
        """Text from an applicant or an official is printed exactly as written."""
        hostile = '#panic("x") *bold* $x$ @ref <label> \\ // "quoted"'
        document = build_sample_document(EDITION, kind)
        values = {**document.values, "reasons": hostile, "note": hostile, "place": hostile, "project": hostile}
        text = extract_pdf_text(render_pdf(replace(document, values=values)))
        if any(name in document.values for name in ("reasons", "place", "project")):
            assert '#panic("x") *bold*' in text


def test_rendering_gives_the_same_bytes_in_another_environment() -> None:
    """Render in another process, with a different time zone and locale."""
    local_digests = [sha256(render_pdf(build_sample_document(EDITION, kind))).hexdigest() for kind in DOCUMENT_KINDS]
    environment = {
        **os.environ,
        "TZ": "Asia/Tokyo",
        "LANG": "C",
        "SOURCE_DATE_EPOCH": "1",
        "PYTHONPATH": str(Path.cwd()),
    }
    result = subprocess.run(
        [sys.executable, "-c", PRINT_DIGESTS_SCRIPT], env=environment, capture_output=True, text=True, check=True
    )
    assert result.stdout.split() == local_digests


@given(st.text(max_size=40))
@example("\0")
@settings(max_examples=25)
def test_any_user_text_can_be_rendered(user_text):
    document = build_sample_document(EDITION, "refusal")
    assert render_pdf(replace(document, values={**document.values, "reasons": user_text})).startswith(b"%PDF-")


def test_every_printable_character_can_be_rendered():
    document = build_sample_document(EDITION, "refusal")
    letters = [
        chr(code)
        for code in range(0x20000)
        if not 0xD800 <= code < 0xE000 and not find_unprintable_characters(chr(code))
    ]
    lines = ["".join(letters[first : first + 1000]) for first in range(0, len(letters), 1000)]
    assert render_pdf(replace(document, values={**document.values, "reasons": "\n".join(lines)})).startswith(b"%PDF-")


def test_only_characters_missing_from_the_fonts_are_replaced():
    document = build_sample_document(EDITION, "refusal")
    text = extract_pdf_text(
        render_pdf(replace(document, values={**document.values, "reasons": "3 000 000 ₸ 🚀, й as й"}))
    )
    assert "3 000 000 ₸ [U+1F680 ROCKET], й as й" in text


@pytest.mark.parametrize("lines", [1, 26, 32])
def test_no_page_of_a_refusal_holds_the_signature_alone(lines: int) -> None:
    document = build_sample_document(EDITION, "refusal")
    values = {"reasons": "\n".join(["Себеп"] * lines), "remedies": {"complaint": {"kk": "Шағым", "ru": "Жалоба"}}}
    pages = PdfReader(BytesIO(render_pdf(replace(document, values=document.values | values)))).pages
    assert [
        text for text in ("Как обжаловать", "Руководитель", "Подписано") if text not in pages[-1].extract_text()
    ] == []


def test_sample_decision_shows_the_benefit_of_its_procedure() -> None:
    """The amount is 50 × 2 525 tenge, the monthly calculation index of 2019."""
    text = extract_pdf_text(
        render_pdf(build_sample_document(load_all_editions()["sozak-2015/hardship"].edition, "decision"))
    )
    assert "SZK/2019/000003" in text
    assert "126 250 тенге" in text
    assert "грант" not in text
