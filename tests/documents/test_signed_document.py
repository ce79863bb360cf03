"""Tests of a signed PDF: the original pages, followed by a signature sheet, with the signed text embedded."""

import io
import json
from base64 import b64encode
from dataclasses import replace
from hashlib import sha256
from pathlib import Path
from uuid import uuid4

import pytest
from pypdf import PdfReader
from typer.testing import CliRunner

from reglament.cli import app
from shared.contracts.personal import Personal
from shared.documents.issuing import append_signature_page_to_pdf
from shared.documents.rendering import PdfDocument, render_pdf
from shared.documents.samples import build_sample_document
from shared.documents.seal import (
    add_system_signature_to_pdf,
    derive_pdf_signing_public_key,
    verify_pdf_system_signature,
)
from shared.documents.values import add_certificates_to_signature_lines
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.proofs import SignatureProof
from shared.identity.roles import Role
from tests.documents.pdf_text import extract_pdf_text
from tests.documents.sample_edition import EDITION
from tests.eds.keys import BIN, NOW, FakeAuthority
from tests.support.signatures import TEXT, make_trust_config, sign_as_pem, verify_and_collect_evidence

SIGNATURE_LINES = [
    {"name": "Гүлнар Омарова", "role": "chair", "at": {"kk": "19 желтоқсан", "ru": "19 декабря"}, "way": "account"}
]
INSTALLATION_SECRET = b"the installation's secret"
FORGER_SECRET = b"a forger's own"


def sample_contract(**changed: object) -> PdfDocument:
    document = build_sample_document(EDITION, "contract")
    return replace(document, values={**document.values, "signed": SIGNATURE_LINES, **changed})


def render_with_signatures(document: PdfDocument, text: str | None = None) -> tuple[bytes, bytes]:
    """Return the unsigned pages and the issued PDF. By default the signed text holds the digest of the pages."""
    pages = render_pdf(replace(document, values={**document.values, "signed": ()}))
    signed_text = text or json.dumps({"file": sha256(pages).hexdigest()})
    return pages, append_signature_page_to_pdf(pages, replace(document, signed_text=signed_text))


def test_issued_pdf_starts_with_the_bytes_whose_digest_was_signed():
    pages, issued = render_with_signatures(sample_contract())
    assert issued.startswith(pages)
    [text] = PdfReader(io.BytesIO(issued)).attachments["text.json"]
    assert json.loads(text)["file"] == sha256(pages).hexdigest()
    assert "называет предыдущие страницы по их SHA-256" in extract_pdf_text(issued)


def test_sheet_of_a_legacy_document_says_that_only_the_text_was_signed():
    _, issued = render_with_signatures(sample_contract(), '{"number":"KRG/2019/000001"}')
    assert "предыдущие страницы излагают его содержание" in extract_pdf_text(issued)


def test_signed_pdf_keeps_its_pages_and_has_one_structure_tree():
    pages, issued = render_with_signatures(sample_contract())
    assert extract_pdf_text(issued).startswith(extract_pdf_text(pages))
    root = PdfReader(io.BytesIO(issued), strict=True).trailer["/Root"]
    assert [part.get_object()["/S"] for part in root["/StructTreeRoot"]["/K"]] == ["/Document", "/Document"]


@pytest.mark.parametrize("amount", ["3 000 000", "9 000 000"])
def test_fully_recreated_document_lacks_the_installations_seal(amount):
    _, issued = render_with_signatures(sample_contract(sum={"kk": amount, "ru": amount}))
    assert verify_pdf_system_signature(
        add_system_signature_to_pdf(issued, INSTALLATION_SECRET)
    ) == derive_pdf_signing_public_key(INSTALLATION_SECRET)
    assert verify_pdf_system_signature(
        add_system_signature_to_pdf(issued, FORGER_SECRET)
    ) != derive_pdf_signing_public_key(INSTALLATION_SECRET)


def test_unsigned_document_has_no_signature_sheet():
    document = sample_contract(signed=())
    assert render_with_signatures(document)[0] == render_with_signatures(document)[1]


@pytest.mark.parametrize(("text", "code", "message"), [(TEXT, 0, "not these pages"), ("Шарт № 2", 1, "is invalid")])
async def test_signature_copied_from_another_document_is_detected(tmp_path: Path, text: str, code: int, message: str):
    centre = FakeAuthority("rsa")
    evidence = Personal(
        person=uuid4(),
        text=(
            await verify_and_collect_evidence(make_trust_config(centre), sign_as_pem(centre.issue_person()))
        ).model_dump_json(),
    )
    _, file = render_with_signatures(
        sample_contract(
            signed=add_certificates_to_signature_lines(
                EDITION, (), [SignatureProof(by=None, role=Role.HEAD, at=NOW, kept=evidence)]
            )
        ),
        text,
    )
    (tmp_path / "a.pdf").write_bytes(add_system_signature_to_pdf(file, FORGER_SECRET))
    checked = CliRunner().invoke(app, ["paper", "check", str(tmp_path / "a.pdf")])
    assert (checked.exit_code, message in checked.output) == (code, True)


def test_sheet_names_the_organisation_of_an_employees_key():
    centre = FakeAuthority("rsa")
    signature, issuer = centre.issue_person(organisation=BIN).sign(TEXT.encode(), NOW), centre.root.certificate.der
    evidence = DigitalSignatureEvidence(signature=b64encode(signature), issuer=b64encode(issuer), answer="AA==")
    kept = Personal(person=uuid4(), text=evidence.model_dump_json())
    lines = add_certificates_to_signature_lines(
        EDITION, (), [SignatureProof(by=None, role=Role.HEAD, at=NOW, kept=kept)]
    )
    file = render_with_signatures(sample_contract(signed=lines))[1]
    assert f"«Тұмар» ЖШС, БСН · БИН {BIN}" in extract_pdf_text(file)
