"""Draws a diagram's symbols in SVG. Each state has its own icon, label and border, and not only its own colour.

Only presentation attributes are used, and no ids, so that a page with a strict content security policy can inline several
diagrams.
"""

from collections.abc import Sequence
from xml.etree.ElementTree import Element, SubElement

from shared.diagrams.colours import (
    AMBER,
    BACKGROUND_COLOUR,
    BLUE,
    GREEN,
    MUTED_TEXT_COLOUR,
    RED,
    SHAPE_STYLE_BY_STATE,
    TEXT_COLOUR,
    VIOLET,
    ShapeStyle,
)
from shared.diagrams.content import ICON_INDENT_PX, TextLine
from shared.diagrams.layout import QUESTION_NODE_TIP_WIDTH_PX, Point, Rectangle
from shared.diagrams.marks import MarkState
from shared.diagrams.model import QUESTION_NODE_KINDS, START_NODE_KINDS, NodeKind
from shared.diagrams.text import BOLD_WEIGHT

ARROWHEAD_LENGTH_PX = 8
SvgAttributes = dict[str, str | float | None]
CIRCLE_SVG_PATH = "M.5 6a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0-11 0"
ICONS: dict[str, tuple[str, str, str]] = {
    "time-limit": (BLUE, "none", f"{CIRCLE_SVG_PATH}M6 2.8V6.3H8.8"),
    "contradiction": (AMBER, "#fbd968", "M6 .3L12.2 11.5H-.2ZM6 4.2V7.6M6 9.5v.1"),
    "done": (GREEN, "none", "M1 6.5L4.5 10L11 2"),
    "refused": (RED, "none", "M2 2L10 10M10 2L2 10"),
    "current": (BLUE, BLUE, "M2.5 1.5L10.5 6L2.5 10.5Z"),
    "overdue": (RED, "none", f"{CIRCLE_SVG_PATH}M6 3V6.6M6 8.8v.1"),
    "stopped": (MUTED_TEXT_COLOUR, MUTED_TEXT_COLOUR, "M2 2H10V10H2Z"),
    "not-taken": (MUTED_TEXT_COLOUR, "none", f"{CIRCLE_SVG_PATH}M2.2 9.8L9.8 2.2"),
    "added": (GREEN, "none", "M6 1V11M1 6H11"),
    "changed": (VIOLET, "none", "M1 11L1.8 7.8L8.6 1L11 3.4L4.2 10.2Z"),
    "bottleneck": (AMBER, AMBER, "M2 1H10L2 11H10Z"),
}
"""The stroke, fill and path of each icon, in a square of 12 pixels."""
ENVELOPE_SVG_PATH = "M-7-5H7V5H-7ZM-7-5L0 1L7-5"
INNER_SVG_PATH_BY_NODE_KIND = {
    "message-start": ENVELOPE_SVG_PATH,
    "message-end": ENVELOPE_SVG_PATH,
    "error": "M-6 6L-2.5-6L2 1L6-6L2.5 6L-2-1Z",
    "refusal": "M-5-5L5 5M5-5L-5 5",
    "parallel": "M0-7V7M-7 0H7",
}


def add_element(parent: Element, tag: str, **attributes: str | float | None) -> Element:
    """Add a child XML element. Underscores in attribute names become hyphens, and None values are left out."""
    values = {
        name.replace("_", "-"): value if isinstance(value, str) else format_number(value)
        for name, value in attributes.items()
        if value is not None
    }
    return SubElement(parent, tag, values)


def format_number(value: float) -> str:
    return f"{value:.1f}".removesuffix(".0")


def _format_svg_points(points: Sequence[Point]) -> str:
    return " ".join(f"{format_number(x)},{format_number(y)}" for x, y in points)


def format_svg_translate(x: float, y: float) -> str:
    return f"translate({format_number(x)} {format_number(y)})"


def add_svg_group(parent: Element, x: float, y: float) -> Element:
    return add_element(parent, "g", transform=format_svg_translate(x, y))


def draw_rectangle(parent: Element, bounds: Rectangle, **attributes: str | float | None) -> None:
    add_element(parent, "rect", x=bounds.x, y=bounds.y, width=bounds.width, height=bounds.height, **attributes)


def draw_node_shape(parent: Element, kind: NodeKind, bounds: Rectangle, state: MarkState | None = None) -> None:
    colour = RED if kind in ("refusal", "error") else BLUE
    look = (
        SHAPE_STYLE_BY_STATE[state]
        if state
        else ShapeStyle(colour, "#fffaeb" if kind in QUESTION_NODE_KINDS else BACKGROUND_COLOUR)
    )
    paint: SvgAttributes = {
        "fill": look.fill,
        "stroke": look.stroke,
        "stroke_width": look.width,
        "stroke_dasharray": look.dashes,
    }
    left, top, right, bottom = bounds.x, bounds.y, bounds.right, bounds.bottom
    x, y, tip = (left + right) / 2, (top + bottom) / 2, QUESTION_NODE_TIP_WIDTH_PX
    outline: list[Point] = []
    if kind in ("action", "process"):
        draw_rectangle(parent, bounds, rx=6, **paint)
    elif kind == "document":
        outline = [(left, top), (right - tip, top), (right, top + tip), (right, bottom), (left, bottom)]
    elif kind in QUESTION_NODE_KINDS:
        outline = [(left, y), (left + tip, top), (right - tip, top), (right, y), (right - tip, bottom)]
        outline.append((left + tip, bottom))
    elif kind in ("parallel", "merge"):
        outline = [(left, y), (x, top), (right, y), (x, bottom)]
    else:
        width = 1.2 if kind in START_NODE_KINDS else 3
        add_element(parent, "circle", cx=x, cy=y, r=(bounds.width - width) / 2, **paint | {"stroke_width": width})
    if outline:
        add_element(parent, "polygon", points=_format_svg_points(outline), stroke_linejoin="round", **paint)
    if kind == "document":
        fold = _format_svg_points([(right - tip, top), (right - tip, top + tip), (right, top + tip)])
        add_element(parent, "polyline", points=fold, fill="none", stroke=look.stroke)
    _draw_inner_symbol(parent, kind, (x, y), look.stroke)


def _draw_inner_symbol(parent: Element, kind: NodeKind, middle: Point, colour: str) -> None:
    if path := INNER_SVG_PATH_BY_NODE_KIND.get(kind):
        fill = colour if kind in ("message-end", "error") else "none"
        pen: SvgAttributes = {
            "stroke": BACKGROUND_COLOUR if kind == "message-end" else colour,
            "stroke_width": 2.2 if kind in ("refusal", "parallel") else 1.1,
        }
        add_element(parent, "path", d=path, transform=format_svg_translate(*middle), fill=fill, **pen)


def draw_icon(parent: Element, name: str, x: float, y: float) -> None:
    stroke, fill, path = ICONS[name]
    pen: SvgAttributes = {
        "stroke_width": 2 if name in ("done", "refused", "added") else 1.2,
        "stroke_linecap": "round",
        "stroke_linejoin": "round",
    }
    add_element(parent, "path", d=path, transform=format_svg_translate(x, y), fill=fill, stroke=stroke, **pen)


def draw_arrow(parent: Element, points: Sequence[Point], *, is_message: bool) -> None:
    """Draw a solid arrow, or for a message a dashed one with an open head."""
    (from_x, from_y), (x, y) = points[-2:]
    dx, dy = ARROWHEAD_LENGTH_PX * ((x > from_x) - (x < from_x)), ARROWHEAD_LENGTH_PX * ((y > from_y) - (y < from_y))
    line = _format_svg_points([*points[:-1], (x - dx, y - dy)])
    dashes = "5 3" if is_message else None
    add_element(
        parent, "polyline", points=line, fill="none", stroke=TEXT_COLOUR, stroke_width=1.2, stroke_dasharray=dashes
    )
    head = [(x - dx / 8, y - dy / 8), (x - dx - dy * 0.4, y - dy - dx * 0.4), (x - dx + dy * 0.4, y - dy + dx * 0.4)]
    add_element(
        parent,
        "polygon",
        points=_format_svg_points(head),
        fill=BACKGROUND_COLOUR if is_message else TEXT_COLOUR,
        stroke=TEXT_COLOUR,
    )


def draw_text(parent: Element, lines: Sequence[TextLine]) -> None:
    """Draw lines of text in SVG. Each line has a fixed length, so it still fits if a device uses another font."""
    for line in lines:
        if line.icon:
            draw_icon(parent, line.icon, line.x - ICON_INDENT_PX, line.y + 2)
        add_element(
            parent,
            "text",
            x=line.x,
            y=line.y + line.style.size + 0.4,
            font_size=line.style.size,
            font_weight=BOLD_WEIGHT if line.style.is_bold else None,
            fill=MUTED_TEXT_COLOUR if line.style.is_muted else TEXT_COLOUR,
            textLength=line.width,
            lengthAdjust="spacingAndGlyphs",
        ).text = line.text
