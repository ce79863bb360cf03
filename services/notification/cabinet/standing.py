"""An application's points and place in a competition. No data about competing applications is included."""

from typing import Any, Literal

from pydantic import BaseModel, Field

from shared.case.award import find_competition_result_announced_to_applicant
from shared.case.case import Case


class StandingResponse(BaseModel):
    """An application's points, rank and outcome in a competition between applications."""

    points: str = Field(examples=["14.67"])
    place: int = Field(description="Within its lot, if each lot has one winner")
    most: int = Field(description="The most points that the criteria give")
    at_least: str = Field(description="The pass mark", examples=["10"])
    outcome: Literal["granted", "refused"]
    is_preliminary: bool = Field(description="True until the decision itself is told")


def describe_competition_result(case: Case) -> dict[str, Any] | None:
    """Return the application's points and rank in a competition, or None until the applicant has been told the result."""
    announced, scores = find_competition_result_announced_to_applicant(case), case.procedure.scores
    if announced is None or scores is None:
        return None
    vote, is_preliminary = announced
    return {
        "points": vote.points,
        "place": vote.place,
        "most": scores.most,
        "at_least": f"{scores.at_least.normalize():f}",
        "outcome": vote.step and vote.step.outcome,
        "is_preliminary": is_preliminary,
    }
