"""What the annex with a decision's calculation holds."""

from datetime import date

import pytest

from shared.contracts.calculation import Calculation, ExplanationLine
from shared.documents.calculations import add_calculation, add_calculation_to_refusal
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


@pytest.mark.parametrize(("is_complete", "count"), [(False, 1), (True, 2)])
def test_annex_omits_a_ground_that_does_not_hold_unless_it_was_issued_complete(is_complete, count):
    edition = load_all_editions()["example-grants-2026/innovation"].edition
    lines = (
        ExplanationLine(kind="rule", code="own_total", value="{1}"),
        ExplanationLine(kind="ground", code="low-co-financing", value="{false}"),
    )
    calculation = Calculation(received=DAY, decided=DAY, outcome="grant", lines=lines)
    document = add_calculation(
        PdfDocument("decision", edition, DAY, {}), edition.procedure, calculation, is_complete=is_complete
    )
    assert len(document.values["calculation"]["ru"]["lines"]) == count
