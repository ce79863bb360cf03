"""Adds a stored calculation, and the head's reasons for departing from it, to a decision's document."""

from dataclasses import replace

from shared.contracts.calculation import Calculation, Departure, ExplanationLine
from shared.documents.rendering import PdfDocument
from shared.procedure.calculation_summary import summarise_calculation
from shared.procedure.format import Procedure
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import format_month


def add_calculation(
    document: PdfDocument,
    procedure: Procedure,
    calculation: Calculation | None,
    departure: Departure | None = None,
    *,
    is_complete: bool = False,
) -> PdfDocument:
    """Unless it `is_complete`, the annex has only the lines that explain the result."""
    values = dict(document.values)
    if calculation and (calculation.lines or calculation.missing or departure):
        if not is_complete:
            lines = tuple(line for line in calculation.lines if _explains_result(calculation, line))
            calculation = calculation.model_copy(update={"lines": lines})
        values["calculation"] = {
            "kk": _describe(procedure, calculation, "kk"),
            "ru": _describe(procedure, calculation, "ru"),
        }
    if departure:
        values["departure"] = departure.reasons.text
    return replace(document, values=values)


def add_calculation_to_refusal(
    document: PdfDocument,
    procedure: Procedure,
    ground: str | None,
    calculation: Calculation | None,
    departure: Departure | None = None,
) -> PdfDocument:
    """Add the calculation only if the refusal rests on it, or if the head explains a departure from it."""
    is_ground = (
        calculation and calculation.outcome == "refuse" and (ground in calculation.grounds or not calculation.grounds)
    )
    return add_calculation(document, procedure, calculation, departure) if is_ground or departure else document


def _explains_result(calculation: Calculation, line: ExplanationLine) -> bool:
    """A row's "no" stays if it holds for all months, as for a member who does not count."""
    is_false = line.value == "{false}"
    if line.kind == "ground":
        return not is_false
    if line.kind == "benefit":
        return not calculation.grounds and calculation.what in (None, line.code)
    return not (is_false and line.rows and line.months)


def _describe(procedure: Procedure, calculation: Calculation, language: Language) -> dict[str, object]:
    summary = summarise_calculation(procedure, calculation, language)
    payments = [
        {"month": format_month(p.month, language), "sum": format_money(p.sum), "provisional": p.provisional}
        for p in summary.payments
    ]
    return summary.model_dump() | {"payments": payments, "total": format_money(summary.total)}
