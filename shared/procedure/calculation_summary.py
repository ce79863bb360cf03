"""Arranges a stored calculation for a page or a document: the result first, and the lines about single rows last."""

from typing import Literal

from pydantic import BaseModel, Field

from shared.contracts.calculation import CalculatedPayment, Calculation
from shared.procedure.calculation import check_grounds
from shared.procedure.calculator import Calculator
from shared.procedure.explanation import describe_answer_path, render_explanation
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import get_display_name_for_code


class CalculationLine(BaseModel):
    """How a figure, a rule, a condition or a payment got its value."""

    title: str
    value: str
    working: str
    source: str = Field(description="The paragraph or a figure's source; empty if the rule cites none")


class CalculationSummary(BaseModel):
    """A calculation in the reader's language."""

    outcome: Literal["grant", "refuse", "incomplete"]
    headline: str
    causes: list[str] = Field(description="The grounds of refusal that hold, or else the answers that are missing")
    benefit: str | None = Field(description="Its title; null if none applies, or if that is unknown")
    payments: list[CalculatedPayment] = Field(description="By the calculation. A decision may grant less")
    total: str
    lines: list[CalculationLine]
    row_lines: list[CalculationLine] = Field(description="The lines about single rows, such as a family's members")


def summarise_calculation(procedure: Procedure, calculation: Calculation, language: Language) -> CalculationSummary:
    benefit = procedure.gives.find_benefit(calculation.what) if procedure.gives else None
    main = calculation.model_copy(update={"lines": [line for line in calculation.lines if not line.rows]})
    of_rows = {"lines": [line for line in calculation.lines if line.rows], "figures": (), "omitted_lines": 0}
    headline = _select_headline(calculation, is_ceiling=bool(benefit and benefit.up_to))
    return CalculationSummary(
        outcome=calculation.outcome,
        headline=get_display_name_for_code("calculation", f"outcome-{headline}", language),
        causes=[
            *(describe_ground(procedure, code, language) for code in calculation.grounds),
            *(describe_answer_path(procedure, path, language) for path in calculation.missing),
        ],
        benefit=getattr(benefit.title, language) if benefit else None,
        payments=list(calculation.payments),
        total=calculation.total,
        lines=_render_lines(procedure, main, language),
        row_lines=_render_lines(procedure, calculation.model_copy(update=of_rows), language),
    )


def describe_ground(procedure: Procedure, code: str, language: Language) -> str:
    ground = next(ground for ground in procedure.refusal_grounds if ground.code == code)
    title: str = getattr(ground.title, language)
    return f"{title} ({format_paragraph_reference(ground.paragraph, language)})" if ground.paragraph else title


def describe_figures_of_ground(procedure: Procedure, calculation: Calculation, code: str, language: Language) -> str:
    """Return the comparison by which a ground holds. It is empty if the calculation did not find this ground."""
    lines = [line for line in calculation.lines if (line.kind, line.code, line.value) == ("ground", code, "{true}")]
    only_ground = calculation.model_copy(update={"lines": lines, "figures": (), "omitted_lines": 0})
    return "; ".join(line.working for line in render_explanation(procedure, only_ground, language))


def describe_holding_grounds(calculator: Calculator, language: Language) -> dict[str, str]:
    """Return the titles of the grounds of refusal that the answers make true, by code."""
    results = check_grounds(calculator)
    return {code: describe_ground(calculator.procedure, code, language) for code, holds in results.items() if holds}


def _select_headline(calculation: Calculation, *, is_ceiling: bool) -> str:
    if calculation.outcome == "refuse":
        return "refuse" if calculation.grounds else "no-benefit"
    if calculation.outcome == "incomplete":
        return "incomplete" if calculation.missing else "failed"
    return "no-ground" if not calculation.payments else "ceiling" if is_ceiling else "payments"


def _render_lines(procedure: Procedure, calculation: Calculation, language: Language) -> list[CalculationLine]:
    return [CalculationLine(**line._asdict()) for line in render_explanation(procedure, calculation, language)]
