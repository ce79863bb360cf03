"""The data model of a diagram, in one language and without coordinates: its lanes, nodes, edges and notes."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Literal, get_args

from shared.texts.languages import Language
from shared.texts.texts import load_display_names

DiagramKind = Literal["directory", "interaction"]
DIAGRAM_KINDS: tuple[DiagramKind, ...] = get_args(DiagramKind)
NodeKind = Literal[
    "start",
    "message-start",
    "action",
    "process",
    "document",
    "decision",
    "condition",
    "parallel",
    "merge",
    "end",
    "message-end",
    "refusal",
    "error",
]
START_NODE_KINDS = ("start", "message-start")
SUCCESSFUL_END_NODE_KINDS = ("end", "message-end")
END_NODE_KINDS = (*SUCCESSFUL_END_NODE_KINDS, "refusal", "error")
QUESTION_NODE_KINDS = ("decision", "condition")
BOX_NODE_KINDS = ("action", "process", "document", *QUESTION_NODE_KINDS)
"""The nodes that have their text inside. The others are small symbols, with their title as a caption."""
Answer = Literal["yes", "no"]


@dataclass(frozen=True, slots=True)
class Lane:
    """A swimlane of a diagram, for one actor of the procedure or one information system."""

    code: str
    title: str


@dataclass(frozen=True, slots=True)
class Node:
    """A node of a diagram: a box with text, or a symbol such as a start or end circle.

    - `code`: the code of its first step. A node without steps has a code with an underscore, such as `end_1`.
    - `lane`: None for an end of the procedure, which is drawn in the lane that leads to it.
    - `steps`: the codes of the steps that it shows. Consecutive steps of one action share a box.
    - `action`: the code of their action. An action that branches has several boxes.
    - `number`: the number that the act gives to a portal step, such as "Process 3".
    - `source`: the paragraph of the act.
    - `contradictions`: the numbers of the contradictions that occur here. The start node has the general ones.
    """

    code: str
    kind: NodeKind
    lane: str | None
    title: str = ""
    steps: tuple[str, ...] = ()
    action: str | None = None
    number: str = ""
    details: tuple[str, ...] = ()
    time_limits: tuple[str, ...] = ()
    source: str = ""
    contradictions: tuple[int, ...] = ()

    @property
    def full_title(self) -> str:
        return f"{self.number}. {self.title}" if self.number else self.title


@dataclass(frozen=True, slots=True)
class Edge:
    """An arrow between two nodes of a diagram.

    `is_message` is set if it leads from one information system to another.
    """

    source: str
    target: str
    answer: Answer | None = None
    is_message: bool = False


@dataclass(frozen=True, slots=True)
class Contradiction:
    """A note on a contradiction in the legal text, which says how Reglament interprets it.

    `text` omits the note's number.
    """

    number: int
    code: str
    text: str


@dataclass(frozen=True, slots=True)
class Diagram:
    """One diagram of a procedure. Its `nodes` are in reading order.

    `service` is the procedure's short name, and `official_name` the service's name in the act. `total` states the overall
    time limit, if there is one.
    """

    kind: DiagramKind
    language: Language
    title: str
    service: str
    official_name: str
    act: str
    total: str
    lanes: tuple[Lane, ...]
    nodes: tuple[Node, ...]
    edges: tuple[Edge, ...]
    contradictions: tuple[Contradiction, ...]

    def get_lane_title(self, node: Node) -> str:
        return next((lane.title for lane in self.lanes if lane.code == node.lane), "")

    def without_contradictions(self) -> Diagram:
        return replace(self, nodes=tuple(replace(node, contradictions=()) for node in self.nodes), contradictions=())


def translate(key: str, language: Language, **params: object) -> str:
    """Return a diagram label in one language, from `shared/texts/names/diagrams.yaml`."""
    return load_display_names("diagrams")[key].render(language, params)


def format_number_list(numbers: Sequence[int]) -> str:
    """Return a list such as "1, 4", or a range such as "5–8" for three or more consecutive numbers."""
    if len(numbers) > 2 and numbers[-1] - numbers[0] == len(numbers) - 1:
        return f"{numbers[0]}–{numbers[-1]}"
    return ", ".join(map(str, numbers))


def capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]
