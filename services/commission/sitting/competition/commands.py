"""Request bodies of the commands that score the applications of a call and close its ranking."""

from typing import Annotated
from uuid import UUID

from pydantic import Field

from services.commission.sitting.commands import MAX_AGENDA_ITEMS, MemberIds
from shared.procedure.basics import Code
from shared.procedure.scores import MAX_SCORING_CRITERIA
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText
from shared.web.printed_text import PrintedText

MAX_SCORE_SHEETS_PER_COMMAND = MAX_AGENDA_ITEMS
Points = Annotated[int, Field(ge=0, le=100 * MAX_SCORING_CRITERIA)]
PointsByCriterion = Annotated[
    dict[Code, Points],
    Field(max_length=MAX_SCORING_CRITERIA, description="For every criterion", examples=[{"need": 9, "plan": 8}]),
]


class GivePoints(Command):
    """Gives the caller's own points to one application. They can be changed until the ranking is closed."""

    points: PointsByCriterion


class PaperSheet(Command):
    """A paper score sheet: the points that one commission member gave to one application."""

    application: UUID
    member: UUID
    points: PointsByCriterion


class RecordPaperPoints(Command):
    """Records the points from commission members' paper score sheets. If one sheet is invalid, none is recorded."""

    rows: tuple[PaperSheet, ...] = Field(min_length=1, max_length=MAX_SCORE_SHEETS_PER_COMMAND)


class CorrectPoints(Command):
    """Corrects a member's recorded points. If the ranking is closed, the whole call is ranked again."""

    member: UUID
    points: PointsByCriterion
    reason: NonEmptyInputText


class AddPrescribedPoints(Command):
    """Sets the bonus points that a competition's rules give to an applicant. A closed ranking is then recalculated."""

    points: Points = Field(description="Added to the members' mean. They replace earlier ones, and 0 removes them")
    reason: PrintedText = Field(description="The rule that prescribes them, and the fact that it rests on")


class CloseRanking(BackdatableCommand):
    """Ranks all applications of the call by points, and grants or refuses each application on the sitting's agenda."""

    silent: MemberIds = Field((), description="Members who abstain from the items that they have not scored")


class ExcludeApplication(Command):
    """Records the body's decision that an application may not compete."""

    ground: Code = Field(description="A ground of refusal of the act or of the general law", examples=["false-data"])
    reasons: PrintedText = Field(description="What the body has found. The applicant reads it")


class ReinstateApplication(Command):
    """Takes an exclusion back, after a mistake or a successful objection."""

    reason: NonEmptyInputText
