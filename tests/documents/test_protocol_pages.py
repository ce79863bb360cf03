"""The layout of a protocol and of its list of decisions."""

from dataclasses import replace
from io import BytesIO

import pytest
from pypdf import PdfReader

from shared.documents.rendering import render_sample_pdf
from shared.documents.samples import build_sample_document
from tests.documents.pdf_text import extract_pdf_text
from tests.documents.sample_edition import EDITION


@pytest.mark.parametrize("count", [1, 7, 9, 29])
def test_signatures_are_never_alone_on_a_page(count: int) -> None:
    sample = build_sample_document(EDITION, "protocol")
    items = [{**sample.values["items"][0], "number": f"KRG/{n:06}", "position": n} for n in range(1, count + 1)]
    signers = [{"name": f"Signer-{n}", "seat": "member"} for n in range(5)]
    pdf = render_sample_pdf(replace(sample, values=sample.values | {"items": items, "signers": signers}))
    last_page = PdfReader(BytesIO(pdf)).pages[-1].extract_text()
    assert all(text in last_page for text in (f"KRG/{count:06}", "Signer-0", "Signer-4"))


@pytest.mark.parametrize(("decision", "is_told"), [("granted", True), ("refused", False)])
def test_list_says_that_its_total_lacks_a_grant_without_a_sum(decision: str, is_told: bool) -> None:
    sample = build_sample_document(EDITION, "protocol-list")
    first = sample.values["items"][0]
    items = [first, first | {"row": first["row"] | {"decision": decision, "total": None}}]
    text = extract_pdf_text(render_sample_pdf(replace(sample, values=sample.values | {"items": items})))
    assert ("Помощь без суммы в итог не входит" in text) is is_told
