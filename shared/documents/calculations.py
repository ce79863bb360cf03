"""Adds a stored calculation, and the head's reasons for departing from it, to a decision's document."""

from dataclasses import replace

from shared.contracts.calculation import Calculation, Departure
from shared.documents.rendering import PdfDocument
from shared.procedure.calculation_summary import summarise_calculation
from shared.procedure.format import Procedure
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import format_month


def add_calculation(
    document: PdfDocument, procedure: Procedure, calculation: Calculation | None, departure: Departure | None = None
) -> PdfDocument:
    values = dict(document.values)
    if calculation and (calculation.lines or calculation.missing or departure):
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


def _describe(procedure: Procedure, calculation: Calculation, language: Language) -> dict[str, object]:
    summary = summarise_calculation(procedure, calculation, language)
    payments = [
        {"month": format_month(p.month, language), "sum": format_money(p.sum), "provisional": p.provisional}
        for p in summary.payments
    ]
    return summary.model_dump() | {"payments": payments, "total": format_money(summary.total)}
