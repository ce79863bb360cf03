"""The board of one year: every state body with its evaluation sheets."""

from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.scoring.body.projections import StateBodyResponse
from services.scoring.evaluation.delivery import SheetDelivery
from services.scoring.evaluation.domain import Stage
from services.scoring.evaluation.projections import NextEvaluationStep

BoardStep = Literal[NextEvaluationStep, "delivery"]
BoardTurn = Literal["evaluator", "evaluated-body"]


class BoardSheet(BaseModel):
    """One evaluation on the board. A reporter gets only `id`, `stage`, `since` and `version`."""

    id: UUID
    stage: Stage
    since: AwareDatetime = Field(description="When the stage began")
    version: int = Field(description="The value for the If-Match header of a command")
    awaits: BoardStep | None = Field(
        None, description="As in the list of evaluations, or `delivery` if the body is not known to have its sheet"
    )
    turn: BoardTurn | None = Field(None, description="The role that must act. Null after approval")
    incomplete: int | None = Field(None, description="How many organisations lack facts, until the points are computed")
    delivery: SheetDelivery | None = None
    due: AwareDatetime | None = Field(None, description="Deadline for objections, once the sheet is delivered")
    points: int | None = Field(None, description="The computed total, which may not be approved yet")
    max: int | None = None
    digest: str | None = Field(None, description="What the approval must confirm")


class BoardBody(StateBodyResponse):
    """A state body with its evaluations of one year."""

    sheets: dict[str, BoardSheet] = Field(description="By the code of the part. A part that was never opened is absent")


class Board(BaseModel):
    """Every state body that the caller may see, with its evaluations of one year."""

    period: int | None = Field(description="Null if no evaluation was ever opened", examples=[2022])
    periods: list[int] = Field(description="The years that have evaluations, latest first")
    bodies: list[BoardBody]
