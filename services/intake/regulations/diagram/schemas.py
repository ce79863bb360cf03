"""Response schemas of a procedure's diagrams, and of the changes that a new edition makes to them."""

from typing import Literal

from pydantic import BaseModel, Field

from shared.diagrams.build import build_diagram, list_diagram_kinds
from shared.diagrams.model import Answer, DiagramKind, NodeKind
from shared.procedure.act import RegulationEdition
from shared.texts.languages import Language


class DiagramLane(BaseModel):
    """A swimlane of a diagram. It stands for an actor of the procedure or for an information system."""

    code: str = Field(examples=["executor"])
    title: str


class DiagramNode(BaseModel):
    """A box or a symbol in a diagram. Consecutive steps of one action share a box."""

    code: str = Field(description="Its first step, or a code with an underscore", examples=["check", "end_1"])
    kind: NodeKind
    lane: str | None
    title: str
    steps: list[str]
    action: str | None
    number: str = Field(description="The text's own number of a portal step", examples=["Process 3"])
    details: list[str]
    time_limits: list[str]
    source: str = Field(description="The paragraph of the act")
    contradictions: list[int]


class DiagramEdge(BaseModel):
    source: str
    target: str
    answer: Answer | None
    is_message: bool = Field(description="Whether it leads from one information system to another")


class DiagramContradiction(BaseModel):
    """A contradiction in the legal text, with the interpretation that Reglament applies."""

    number: int
    code: str
    text: str


class DiagramResponse(BaseModel):
    """A diagram's lanes, boxes and arrows, without coordinates. `nodes` are in reading order."""

    kind: DiagramKind
    language: Language
    title: str
    service: str
    official_name: str
    act: str
    total: str = Field(description="The overall time limit in words; empty if there is none")
    lanes: list[DiagramLane]
    nodes: list[DiagramNode]
    edges: list[DiagramEdge]
    contradictions: list[DiagramContradiction]


class ProcedureDiagramsResponse(BaseModel):
    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    edition: str = Field(description="The digest of the edition that is drawn")
    diagrams: list[DiagramResponse] = Field(description="The directory, then the interaction diagram if there is one")


class StepChange(BaseModel):
    """A step that a new edition adds, changes or removes."""

    diagram: DiagramKind
    step: str = Field(examples=["check"])
    change: Literal["added", "changed", "removed"]
    title: str
    notes: list[str] = Field(description="What changed", examples=[["Earlier time limit: 2 working days"]])


class EditionPreview(BaseModel):
    """A procedure as it would be published, compared with its last published edition."""

    procedure: str = Field(examples=["example-2031/support"])
    previous: str | None = Field(description="The digest of the last published edition; null for a first edition")
    diagrams: list[DiagramResponse]
    changes: list[StepChange]
    other_changes: list[str] = Field(description="The other parts that differ, in words", examples=[["the documents"]])


def list_diagram_responses(edition: RegulationEdition, language: Language) -> list[DiagramResponse]:
    diagrams = (build_diagram(edition, kind, language) for kind in list_diagram_kinds(edition))
    return [DiagramResponse.model_validate(diagram, from_attributes=True) for diagram in diagrams]
