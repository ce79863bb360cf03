"""The colours of diagrams, and the border and fill that mark each state of a step."""

from typing import NamedTuple

from shared.diagrams.marks import MarkState

TEXT_COLOUR, MUTED_TEXT_COLOUR, BACKGROUND_COLOUR = "#16252b", "#46575f", "#ffffff"
BLUE, GREEN, RED, AMBER, VIOLET = "#0a5563", "#17693a", "#a12a13", "#714800", "#5b3a94"
LANE_BORDER_COLOUR, LANE_HEADER_COLOUR, ALTERNATE_LANE_COLOUR = "#aab7ba", "#e4eeee", "#f7f9f8"


class ShapeStyle(NamedTuple):
    stroke: str
    fill: str
    width: float = 1.2
    dashes: str | None = None


SHAPE_STYLE_BY_STATE: dict[MarkState, ShapeStyle] = {
    "done": ShapeStyle(GREEN, "#e2f2e7"),
    "refused": ShapeStyle(RED, "#fbe9e4"),
    "current": ShapeStyle(BLUE, "#dcecf7", 3),
    "overdue": ShapeStyle(RED, "#fbe9e4", 3),
    "stopped": ShapeStyle(MUTED_TEXT_COLOUR, "#e6eaeb", 3),
    "not-taken": ShapeStyle("#75868d", "#f3f4f4", 1.2, "4 3"),
    "added": ShapeStyle(GREEN, "#e2f2e7", 3),
    "changed": ShapeStyle(VIOLET, "#efe9f8", 3, "8 3"),
    "bottleneck": ShapeStyle(AMBER, "#fdf0cd", 3),
}
