"""The content of a diagram as a list, for screen readers."""

from dataclasses import dataclass

from shared.diagrams.marks import Marks, MarkState, select_most_important_progress_mark
from shared.diagrams.model import (
    END_NODE_KINDS,
    START_NODE_KINDS,
    Diagram,
    Edge,
    Node,
    capitalise,
    format_number_list,
    translate,
)


@dataclass(frozen=True, slots=True)
class OutlineItem:
    """The text version of one diagram node, for screen readers.

    `facts` are short sentences that give the actor, the time limit, the state and the next step.
    """

    code: str
    steps: tuple[str, ...]
    title: str
    state: MarkState | None
    facts: tuple[str, ...]


def build_text_outline_of_diagram(diagram: Diagram, marks: Marks | None = None) -> list[OutlineItem]:
    """Return a text description of each of the diagram's nodes, in reading order.

    The contradictions that they mention are in `diagram.contradictions`.
    """
    items = []
    for node in diagram.nodes:
        mark = select_most_important_progress_mark(node, marks)
        state = [translate(f"state-{mark.state}", diagram.language)] if mark.state else []
        ways = [_describe_edge(diagram, edge) for edge in diagram.edges if edge.source == node.code]
        facts = (*state, *mark.notes, *describe_node_in_sentences(diagram, node), *ways)
        items.append(OutlineItem(node.code, node.steps, get_node_outline_title(diagram, node), mark.state, facts))
    return items


def get_node_outline_title(diagram: Diagram, node: Node) -> str:
    """Return a node's title for the text version of a diagram.

    A symbol without a title gets the name of its kind, with a number if the diagram has several of that kind.
    """
    if node.title and node.kind in (*START_NODE_KINDS, *END_NODE_KINDS):
        return translate(
            "list-start" if node.kind in START_NODE_KINDS else "list-end", diagram.language, title=node.title
        )
    if node.title:
        return node.full_title
    name = translate(f"legend-{node.kind}", diagram.language)
    alike = [other for other in diagram.nodes if other.kind == node.kind]
    return f"{name} ({alike.index(node) + 1})" if len(alike) > 1 else name


def describe_node_in_sentences(diagram: Diagram, node: Node) -> list[str]:
    values = [
        ("list-lane", diagram.get_lane_title(node) if node.steps else ""),
        *(("list-time-limit", limit) for limit in node.time_limits),
        ("list-source", node.source),
        ("list-contradictions", format_number_list(node.contradictions)),
    ]
    facts = [translate(key, diagram.language, value=value) for key, value in values if value]
    return [*map(capitalise, node.details), *facts]


def _describe_edge(diagram: Diagram, edge: Edge) -> str:
    target = next(node for node in diagram.nodes if node.code == edge.target)
    return translate(f"list-{edge.answer or 'next'}", diagram.language, title=get_node_outline_title(diagram, target))
