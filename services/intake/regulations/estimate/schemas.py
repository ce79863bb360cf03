"""The response of an estimate."""

from datetime import date
from typing import Literal

from pydantic import BaseModel, Field

from shared.contracts.calculation import CalculatedPayment, Calculation
from shared.procedure.calculation_summary import CalculationLine
from shared.procedure.explanation import describe_answer_path, render_explanation
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference


class EstimateGround(BaseModel):
    """A ground of refusal."""

    code: str
    title: str
    source: str | None = Field(description="Its paragraph; null if it is assumed")


class MissingAnswer(BaseModel):
    path: str = Field(examples=["household.1.income"])
    title: str


class EstimateResponse(BaseModel):
    """What the rules advise for an application received today. It binds nobody: an official decides."""

    day: date
    outcome: Literal["grant", "refuse", "incomplete"]
    benefit: str | None = Field(description="Its title; null if none applies, or if that is unknown")
    is_ceiling: bool = Field(description="The payments are the most that can be granted")
    payments: list[CalculatedPayment]
    total: str
    grounds: list[EstimateGround] = Field(description="The grounds of refusal that hold")
    unjudged_grounds: list[EstimateGround] = Field(description="Those that the answers neither show nor rule out")
    missing: list[MissingAnswer]
    explanation: list[CalculationLine]


def build_estimate_response(procedure: Procedure, calculation: Calculation, language: Language) -> EstimateResponse:
    benefit = procedure.gives.find_benefit(calculation.what) if procedure.gives else None
    grounds = [
        EstimateGround(
            code=ground.code,
            title=getattr(ground.title, language),
            source=ground.paragraph and format_paragraph_reference(ground.paragraph, language),
        )
        for ground in procedure.refusal_grounds
        if ground.code not in calculation.excluded_grounds
    ]
    return EstimateResponse(
        day=calculation.received,
        outcome=calculation.outcome,
        benefit=getattr(benefit.title, language) if benefit else None,
        is_ceiling=bool(benefit and benefit.up_to),
        payments=list(calculation.payments),
        total=calculation.total,
        grounds=[ground for ground in grounds if ground.code in calculation.grounds],
        unjudged_grounds=[ground for ground in grounds if ground.code not in calculation.grounds],
        missing=[
            MissingAnswer(path=p, title=describe_answer_path(procedure, p, language)) for p in calculation.missing
        ],
        explanation=[
            CalculationLine(**line._asdict()) for line in render_explanation(procedure, calculation, language)
        ],
    )
