"""The response that explains a case's calculation."""

from typing import Literal

from pydantic import Field

from shared.procedure.calculation_summary import CalculationSummary

CalculationBasis = Literal["current", "announcement", "recalculation", "decision"]


class CaseCalculation(CalculationSummary):
    """A calculation of a case. Only a `current` one is worked out now; the others are shown as they were stored."""

    basis: CalculationBasis
    departure: str | None = Field(description="The head's reasons for deciding otherwise")
    household: list[str] = Field(description="In a recalculation or its announcement, the names in the rows from 2 on")
