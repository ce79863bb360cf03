"""Tests that a signed document keeps the look with which it was signed."""

from dataclasses import replace
from hashlib import sha256
from uuid import uuid4

from shared.documents.codes import IssuedDocument
from shared.documents.issuing import pin_original_template_version
from shared.documents.rendering import render_pdf
from shared.documents.samples import build_sample_document
from shared.documents.templates import get_built_in_templates_folder
from shared.procedure.display_names import get_participant_title, get_signer_title
from tests.documents.pdf_text import extract_pdf_text
from tests.documents.sample_edition import EDITION

FIRST_TEMPLATES_SHA256 = "60507393c5129e1612ba3bdcd93d159e4a682307eb830ffad6a197c6cb859516"


def test_only_new_applications_confirm_the_contacts() -> None:
    form = build_sample_document(EDITION, "application")
    assert "контакты верны" in extract_pdf_text(render_pdf(form))
    assert "контакты верны" not in extract_pdf_text(render_pdf(replace(form, template_version=1)))


def test_first_templates_never_change() -> None:
    files = sorted(get_built_in_templates_folder(1).iterdir())
    assert sha256(b"".join(file.read_bytes() for file in files)).hexdigest() == FIRST_TEMPLATES_SHA256


def test_signed_document_is_rendered_with_the_templates_of_its_time() -> None:
    signed, receipt = (build_sample_document(EDITION, kind) for kind in ("refusal", "receipt"))
    stored_earlier = IssuedDocument("code", "refusal/1", "file", uuid4())
    stored_now = IssuedDocument("code", "refusal/1", "file", uuid4(), template_version=2)
    versions = [
        pin_original_template_version(signed, issued).template_version for issued in (None, stored_earlier, stored_now)
    ]
    assert versions == [1, 1, 2]
    assert pin_original_template_version(receipt, None) == receipt
    assert "руководитель услугодателя" in extract_pdf_text(render_pdf(replace(signed, template_version=1)))
    assert "услугодателя" not in extract_pdf_text(render_pdf(signed))


def test_signature_line_keeps_the_title_under_which_the_applicant_signed() -> None:
    assert get_participant_title(EDITION, "applicant").ru == "заявитель"
    assert get_signer_title(EDITION, "applicant").ru == "услугополучатель"
    assert get_signer_title(EDITION, "head") == get_participant_title(EDITION, "head")
