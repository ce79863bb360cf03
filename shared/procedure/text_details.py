"""Models of the details that a legal act gives about an action, such as its results, participants and documents.

They are descriptive: `reglament lint` compares them for contradictions, and they are displayed with the procedure.
"""

from typing import Annotated, Literal

from pydantic import BeforeValidator, Field, StringConstraints

from shared.calendar.term import Term
from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.procedure.basics import (
    Code,
    Paragraph,
    RegulationModel,
    RuleWithLegalSource,
    StepPrecondition,
    TimeLimitStartPoint,
)

CollectiveActor = Literal["provider", "commission", "council", "national-institute"]
Actor = Annotated[Role | CollectiveActor | str, BeforeValidator(str)]
"""The actor named in the legal text: a person's role, a collective actor (such as a commission), or an office.

Office codes can be validated only against the legal act.
"""
ActOrAnnexName = Annotated[str, StringConstraints(pattern=r"^(act|article|annex \d+)$")]


@published_as("OtherTerm")
class OutcomeDependentTimeLimit(RegulationModel):
    """An alternative time limit for an action, which applies after a step has a certain outcome.

    For example, a refusal may have a shorter time limit.

    Set `from` if this time limit also has a different starting point.
    """

    outcome: StepPrecondition = Field(alias="for")
    term: Term
    runs_from: TimeLimitStartPoint | None = Field(None, alias="from")


@published_as("Place")
class ActionRestatedInAct(RegulationModel):
    """A second description of the same action, in another paragraph of the legal act.

    It holds the actor, the time limits and the starting point that this paragraph states.
    """

    paragraph: Paragraph
    term: Term | None = None
    other_terms: tuple[OutcomeDependentTimeLimit, ...] = ()
    actor: Actor | None = None
    runs_from: TimeLimitStartPoint | None = Field(None, alias="from")


class ActionResult(RegulationModel):
    """The paragraph of the legal act that states an action's result.

    `starts` names the action that follows this result, or several actions that follow in parallel.
    """

    paragraph: Paragraph
    starts: Code | tuple[Code, ...] | None = None

    @property
    def started_actions(self) -> tuple[str, ...]:
        return (self.starts,) if isinstance(self.starts, str) else self.starts or ()


@published_as("Participants")
class ProcedureParticipantList(RegulationModel):
    """The participants of a procedure in the order of the legal text, and the paragraph that lists them."""

    paragraph: Paragraph
    listed: tuple[Actor, ...] = Field(min_length=1)


@published_as("Given")
class ResultDocumentsRule(RuleWithLegalSource):
    """The documents that the applicant receives as the result, and their form (paper or electronic)."""

    papers: tuple[Literal["contract", "extract", "cover-letter", "decision", "notice"], ...] = Field(min_length=1)
    form: tuple[Literal["paper", "electronic"], ...] = Field(min_length=1)


@published_as("shared__procedure__text__Section")
class Section(RegulationModel):
    """A paragraph of the legal act that contains a list, and the number of entries in that list.

    Unnumbered entries are counted in order of appearance.
    """

    procedure: Code
    about: Literal["actions", "results", "participants", "portal", "documents", "grounds", "gives", "stops"]
    paragraph: Paragraph
    items: int = Field(ge=1, le=99)
