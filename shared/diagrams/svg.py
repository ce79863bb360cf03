"""Writes a diagram as SVG."""

from xml.etree.ElementTree import Element, tostring

from shared.diagrams import colours, shapes
from shared.diagrams.layout import NARROW_LAYOUT_WIDTH_PX, WIDE_LAYOUT_WIDTH_PX, Layout, Rectangle, lay_out_diagram
from shared.diagrams.marks import Marks
from shared.diagrams.model import Diagram, translate
from shared.diagrams.shapes import add_element, format_number
from shared.diagrams.text import FONT_FAMILY, to_single_line_of_visible_text

FONT_FAMILIES = f"'{FONT_FAMILY}', 'Segoe UI', Roboto, 'Helvetica Neue', Arial, 'DejaVu Sans', sans-serif"


def render_svg(diagram: Diagram, marks: Marks | None = None, *, narrow: bool = False) -> str:
    """Return the diagram as SVG without a heading or legend, for an image file or for inlining in a page."""
    layout = lay_out_diagram(diagram, marks, NARROW_LAYOUT_WIDTH_PX if narrow else WIDE_LAYOUT_WIDTH_PX)
    svg = create_titled_svg(diagram, layout.width, layout.height)
    draw_lanes(svg, layout, layout.height)
    draw_nodes_and_edges(svg, layout)
    return serialise_svg(svg)


def measure_svg(diagram: Diagram, marks: Marks, *, narrow: bool) -> tuple[int, int]:
    """Return the width and the height in pixels of the picture that `render_svg` draws."""
    layout = lay_out_diagram(diagram, marks, NARROW_LAYOUT_WIDTH_PX if narrow else WIDE_LAYOUT_WIDTH_PX)
    return round(layout.width), round(layout.height)


def create_svg(width: float, height: float) -> Element:
    size = {"width": format_number(width), "height": format_number(height)}
    view = {"viewBox": f"0 0 {size['width']} {size['height']}", "font-family": FONT_FAMILIES}
    # Without this, a browser rounds each letter's width to whole pixels, and a line no longer has its measured length.
    precision = {"text-rendering": "geometricPrecision"}
    return Element("svg", {"xmlns": "http://www.w3.org/2000/svg", **size, **view, **precision})


def create_titled_svg(diagram: Diagram, width: float, height: float) -> Element:
    svg = create_svg(width, height)
    svg.attrib |= {"role": "img", "lang": diagram.language}
    add_element(svg, "title").text = to_single_line_of_visible_text(f"{diagram.title}: {diagram.service}")
    add_element(svg, "desc").text = build_diagram_alt_text(diagram)
    return svg


def build_diagram_alt_text(diagram: Diagram) -> str:
    """Return the text that screen readers read in place of the diagram: the titles of its lanes and of its steps."""
    lanes = "; ".join(lane.title for lane in diagram.lanes)
    steps = "; ".join(node.full_title for node in diagram.nodes if node.steps)
    return to_single_line_of_visible_text(translate("description", diagram.language, lanes=lanes, steps=steps))


def serialise_svg(svg: Element) -> str:
    return tostring(svg, encoding="unicode")


def draw_lanes(parent: Element, layout: Layout, height: float) -> None:
    for number, placed in enumerate(layout.lanes):
        group = add_element(parent, "g", data_lane=placed.lane.code)
        left, right = max(placed.bounds.x, 0.5), min(placed.bounds.right, layout.width - 0.5)
        fill = colours.ALTERNATE_LANE_COLOUR if number % 2 else colours.BACKGROUND_COLOUR
        for bottom, colour in ((height - 0.5, fill), (layout.header_height, colours.LANE_HEADER_COLOUR)):
            bounds = Rectangle(left, 0.5, right - left, bottom - 0.5)
            shapes.draw_rectangle(group, bounds, fill=colour, stroke=colours.LANE_BORDER_COLOUR, stroke_width=0.8)
        shapes.draw_text(group, placed.lines)


def draw_nodes_and_edges(parent: Element, layout: Layout) -> None:
    for edge in layout.edges:
        group = add_element(parent, "g", data_from=edge.edge.source, data_to=edge.edge.target)
        shapes.draw_arrow(group, edge.points, is_message=edge.edge.is_message)
        shapes.draw_text(group, [edge.label] if edge.label else [])
    for placed in layout.nodes:
        node, state = placed.node, placed.mark.state
        group = add_element(parent, "g", data_node=node.code, data_steps=" ".join(node.steps) or None, data_state=state)
        shapes.draw_node_shape(group, node.kind, placed.bounds, state)
        shapes.draw_text(group, placed.lines)
