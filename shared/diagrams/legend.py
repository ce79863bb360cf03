"""The legend of a diagram: only the symbols and marks that it uses."""

from dataclasses import dataclass
from functools import cache
from typing import cast, get_args
from xml.etree.ElementTree import Element

from shared.diagrams import colours, shapes
from shared.diagrams.layout import SYMBOL_SIZE_PX, Rectangle
from shared.diagrams.marks import NODE_MARK_STATES, Marks, MarkState, select_most_important_progress_mark
from shared.diagrams.model import BOX_NODE_KINDS, Diagram, NodeKind, translate
from shared.diagrams.svg import create_svg, serialise_svg

LEGEND_SYMBOL_WIDTH_PX, LEGEND_SYMBOL_HEIGHT_PX = 44, 30
LEGEND_STATES: tuple[MarkState, ...] = (
    "done",
    "refused",
    "current",
    "overdue",
    "stopped",
    "not-taken",
    "bottleneck",
    "added",
    "changed",
)


@dataclass(frozen=True, slots=True)
class LegendEntry:
    """One entry in a diagram's legend: a symbol or a step state, its meaning, and a small SVG picture of it."""

    code: str
    title: str
    svg: str


def build_symbol_legend(diagram: Diagram) -> list[LegendEntry]:
    kinds = {node.kind for node in diagram.nodes}
    is_interaction = diagram.kind == "interaction"
    is_used = {
        "system": is_interaction,
        **{kind: kind in kinds for kind in get_args(NodeKind)},
        "control-flow" if is_interaction else "transition": True,
        "message-flow": any(edge.is_message for edge in diagram.edges),
        "time-limit": any(node.time_limits for node in diagram.nodes),
        "contradiction": any(node.contradictions for node in diagram.nodes),
    }
    return [
        _build_legend_entry(code, translate(f"legend-{code}", diagram.language)) for code in is_used if is_used[code]
    ]


def build_legend_of_step_states(diagram: Diagram, marks: Marks) -> list[LegendEntry]:
    states = {select_most_important_progress_mark(node, marks).state for node in diagram.nodes}
    return [_build_legend_entry(s, translate(f"state-{s}", diagram.language)) for s in LEGEND_STATES if s in states]


@cache
def _build_legend_entry(code: str, title: str) -> LegendEntry:
    svg = create_svg(LEGEND_SYMBOL_WIDTH_PX, LEGEND_SYMBOL_HEIGHT_PX)
    svg.set("aria-hidden", "true")
    draw_legend_symbol(svg, code)
    if svg.find(".//text") is None:  # A page has many symbols inline, and these attributes are a third of each.
        del svg.attrib["font-family"], svg.attrib["text-rendering"]
    return LegendEntry(code, title, serialise_svg(svg))


def draw_legend_symbol(parent: Element, code: str) -> None:
    box = Rectangle(2, 4, LEGEND_SYMBOL_WIDTH_PX - 4, LEGEND_SYMBOL_HEIGHT_PX - 8)
    x, y = LEGEND_SYMBOL_WIDTH_PX / 2, LEGEND_SYMBOL_HEIGHT_PX / 2
    if code in NODE_MARK_STATES:
        shapes.draw_node_shape(parent, "action", box, code)
    if code in shapes.ICONS:
        shapes.draw_icon(parent, code, x - 6, y - 6)
    elif code in get_args(NodeKind):
        symbol = Rectangle(x - SYMBOL_SIZE_PX / 2, y - SYMBOL_SIZE_PX / 2, SYMBOL_SIZE_PX, SYMBOL_SIZE_PX)
        shapes.draw_node_shape(parent, cast("NodeKind", code), box if code in BOX_NODE_KINDS else symbol)
    elif code == "system":
        for height, fill in ((LEGEND_SYMBOL_HEIGHT_PX - 2, colours.BACKGROUND_COLOUR), (9, colours.LANE_HEADER_COLOUR)):
            shapes.draw_rectangle(parent, Rectangle(8, 1, 28, height), fill=fill, stroke=colours.LANE_BORDER_COLOUR)
    else:
        shapes.draw_arrow(parent, [(box.x, y), (box.right, y)], is_message=code == "message-flow")
