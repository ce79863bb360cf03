"""A refusal has the calculation as its annex only if it rests on it."""

from datetime import date

import pytest

from shared.contracts.calculation import Calculation, ExplanationLine
from shared.documents.calculations import add_calculation_to_refusal
from shared.documents.rendering import PdfDocument
from shared.procedure.editions import load_all_editions

DAY = date(2026, 4, 23)


@pytest.mark.parametrize(
    ("outcome", "holding", "ground", "has_annex"),
    [
        ("refuse", ("low-co-financing",), "low-co-financing", True),
        ("refuse", (), "not-eligible", True),
        ("refuse", ("low-co-financing",), "unreliable-data", False),
        ("grant", (), None, False),
    ],
)
def test_refusal_has_only_the_calculation_that_is_its_ground(outcome, holding, ground, has_annex):
    edition = load_all_editions()["example-grants-2026/innovation"].edition
    line = ExplanationLine(kind="rule", code="own_total", value="{1}")
    calculation = Calculation(received=DAY, decided=DAY, outcome=outcome, grounds=holding, lines=(line,))
    document = add_calculation_to_refusal(
        PdfDocument("refusal", edition, DAY, {}), edition.procedure, ground, calculation
    )
    assert ("calculation" in document.values) is has_annex
