"""Tests that the seal distinguishes documents issued by an installation from changed or forged ones."""

import io
from functools import cache

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pypdf import PdfReader, PdfWriter

from shared.documents.rendering import render_pdf
from shared.documents.samples import build_sample_document
from shared.documents.seal import (
    PdfChangedAfterSigning,
    PdfSystemSignatureMissing,
    add_system_signature_to_pdf,
    derive_pdf_signing_public_key,
    verify_pdf_system_signature,
)
from tests.documents.pdf_text import extract_pdf_text
from tests.documents.sample_edition import EDITION
from tests.support.cli import run_reglament

INSTALLATION_SECRET = b"the installation's secret"
FORGER_SECRET = b"a forger's own"


@cache
def unsealed_pdf() -> bytes:
    return render_pdf(build_sample_document(EDITION, "contract"))


@cache
def sealed_pdf() -> bytes:
    return add_system_signature_to_pdf(unsealed_pdf(), INSTALLATION_SECRET)


def resave_pdf(pdf: bytes) -> bytes:
    """Rewrite a PDF the way a PDF editor saves it."""
    buffer = io.BytesIO()
    PdfWriter(clone_from=io.BytesIO(pdf)).write(buffer)
    return buffer.getvalue()


def test_sealed_pdf_keeps_its_text_and_identifies_its_issuer():
    assert extract_pdf_text(sealed_pdf()) == extract_pdf_text(unsealed_pdf())
    assert PdfReader(io.BytesIO(sealed_pdf()), strict=True).trailer["/Root"]["/Type"] == "/Catalog"
    assert verify_pdf_system_signature(sealed_pdf()) == derive_pdf_signing_public_key(INSTALLATION_SECRET)


@given(st.integers(0, 2**32), st.integers(1, 255))
def test_changing_any_byte_breaks_the_seal(offset, mask):
    changed = bytearray(sealed_pdf())
    changed[offset % len(changed)] ^= mask
    with pytest.raises((PdfChangedAfterSigning, PdfSystemSignatureMissing)):
        verify_pdf_system_signature(bytes(changed))


def test_appending_anything_breaks_the_seal():
    writer = PdfWriter(io.BytesIO(sealed_pdf()), incremental=True)
    writer.add_blank_page()
    added = io.BytesIO()
    writer.write(added)
    for file in (added.getvalue(), sealed_pdf() + b"\n", add_system_signature_to_pdf(sealed_pdf(), FORGER_SECRET)):
        with pytest.raises(PdfChangedAfterSigning):
            verify_pdf_system_signature(file)


def test_forged_pdf_has_a_different_issuer_key():
    forged = add_system_signature_to_pdf(unsealed_pdf().replace(b"%PDF-1.7", b"%PDF-1.6"), FORGER_SECRET)
    assert verify_pdf_system_signature(forged) != derive_pdf_signing_public_key(INSTALLATION_SECRET)


@pytest.mark.parametrize("file", [b"", b"%PDF-", b"no PDF", b"%%EOF" * 1000])
def test_file_that_was_never_issued_has_no_seal(file):
    with pytest.raises(PdfSystemSignatureMissing):
        verify_pdf_system_signature(file)


def test_resaving_a_pdf_breaks_the_seal():
    with pytest.raises((PdfChangedAfterSigning, PdfSystemSignatureMissing)):
        verify_pdf_system_signature(resave_pdf(sealed_pdf()))


class TestCheckCommand:
    @pytest.mark.parametrize(
        ("file", "issuer", "status", "message"),
        [
            (sealed_pdf, None, 0, "To verify its issuer"),
            (sealed_pdf, INSTALLATION_SECRET, 0, "intact and comes from this issuer"),
            (sealed_pdf, FORGER_SECRET, 1, "comes from another issuer"),
            (unsealed_pdf, None, 1, "no seal"),
            (lambda: sealed_pdf().replace(b"PT", b"TP"), INSTALLATION_SECRET, 1, "was changed"),
        ],
    )
    def test_check_command_verifies_a_seal_offline(self, tmp_path, file, issuer, status, message):
        (tmp_path / "contract.pdf").write_bytes(file())
        issuer_args = ["--issuer", derive_pdf_signing_public_key(issuer)] if issuer else []
        result = run_reglament("paper", "check", tmp_path / "contract.pdf", *issuer_args)
        assert (result.returncode, result.stderr) == (status, "")
        assert message in result.stdout

    def test_check_command_reports_a_missing_file(self, tmp_path):
        result = run_reglament("paper", "check", tmp_path / "contract.pdf")
        assert result.returncode == 2
        assert "No such file" in result.stderr
